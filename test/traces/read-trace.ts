import { readFileSync } from 'node:fs'

/** Reads one of the traces in this folder. */
export function readTrace(name: 'ducklake-catalog' | 'ducklake-postgres'): string {
  return readFileSync(new URL(`${name}.jsonl`, import.meta.url), 'utf8')
}
