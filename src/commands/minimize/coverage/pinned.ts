import { resolve, sep } from 'node:path'

/** Files in a folder with one of these names, at any depth, are always kept. */
const PINNED_FOLDERS: readonly string[] = ['regressions', 'known']

const HEADER_LINE = /^(?:--|#)[^\n]*$/
const PIN = /^(?:--|#!?)[ \t]*pin[ \t]*(?::.*)?$/
const KNOWN = /^(?:--|#!?)[ \t]*known:/

/**
 * Explains why a file is pinned, if it is: it is under a `regressions` or `known` folder, is a
 * known difference, or has a `-- pin` line before its first statement.
 */
export function findPinReason(path: string, text: string): string | undefined {
  const folders = resolve(path).toLowerCase().split(sep).slice(0, -1)
  const folder = folders.findLast((name) => PINNED_FOLDERS.includes(name))
  if (folder !== undefined) return `below ${folder}/`
  const header = readHeaderLines(text)
  if (header.some((line) => KNOWN.test(line))) return 'a known difference'
  return header.some((line) => PIN.test(line)) ? 'says -- pin' : undefined
}

function readHeaderLines(text: string): readonly string[] {
  const lines = text.split(/\r?\n/)
  const end = lines.findIndex((line) => line.trim() !== '' && !HEADER_LINE.test(line))
  return (end < 0 ? lines : lines.slice(0, end)).map((line) => line.trimEnd())
}
