import { readdirSync } from 'node:fs'

export const SLICE_COUNT = 6

/** Long searches and matrices of servers. Each of these files belongs to one slice. */
export function listRotatingFiles(): readonly string[] {
  return readdirSync(new URL('..', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.rotating.test.ts'))
    .map((name) => `test/${name}`)
    .sort()
}

/** Lists the files that a run of this slice omits. Any integer names a slice, and `all` or nothing omits no file. */
export function listOmittedFiles(slice: string | undefined): readonly string[] {
  if (!slice || slice === 'all') return []
  if (!/^\d+$/.test(slice)) throw new Error(`TEST_SLICE must be a number or "all", not "${slice}"`)
  return listRotatingFiles().filter((_, at) => at % SLICE_COUNT !== Number(slice) % SLICE_COUNT)
}
