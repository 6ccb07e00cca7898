import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'

// Long searches and matrices of servers rotate: each belongs to one slice, and TEST_SLICE says which
// slice runs. A single test rotates if it has this tag, and a whole file if its name ends in
// `.rotating.test.ts`. Without TEST_SLICE, or with `all`, every test runs.

export const ROTATING = 'rotating'

/** The reason with which a test of another slice is skipped. */
export const OTHER_SLICE = 'it belongs to another slice'

/** As in .ci/run. */
const SLICE_COUNT = 12

function isInSlice(position: number): boolean {
  const slice = process.env.TEST_SLICE || 'all'
  if (slice === 'all') return true
  if (!/^\d+$/.test(slice) || Number(slice) >= SLICE_COUNT)
    throw new Error(`TEST_SLICE must be "all" or a number below ${SLICE_COUNT}, not "${slice}"`)
  return position % SLICE_COUNT === Number(slice)
}

/** Returns this slice's share of a list that one test goes through. */
export function keepSlice<T>(all: readonly T[]): readonly T[] {
  return all.filter((_, at) => isInSlice(at))
}

/** The files take the slices in turn, because they are too few and too large for a hash to balance. */
export function listOmittedFiles(): readonly string[] {
  return readdirSync(new URL('..', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(`.${ROTATING}.test.ts`))
    .map((name) => `test/${name}`)
    .sort()
    .filter((_, at) => !isInSlice(at))
}

export function isOmittedTest(name: string): boolean {
  return !isInSlice(createHash('sha256').update(name).digest().readUInt32BE())
}
