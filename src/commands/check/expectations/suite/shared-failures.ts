/** Stores a failure that many checks share once for the suite, so that a new or fixed bug is one block in a diff. */

import { clip } from '../../../../core/clip.js'
import { UsageError } from '../../../../core/errors.js'
import { appendAll } from '../../../../core/long-lists.js'
import { formatCheckId } from '../check-result.js'
import type { Expectation, Expectations } from '../expectation.js'
import { compareNames, parseFailure, printFailure } from './expectation-file.js'

export const SHARED_FAILURES = 'shared-failures.txt'
const HEADER = 'goldeneye shared failures 1'
const FOOTER = 'end'

/** A rarer failure is easier to review beside its statement. */
const CHECKS_MIN = 10

/** Failing checks, by the file that would otherwise list them. */
export type SharedFailures = ReadonlyMap<string, readonly Expectation[]>

/** Moves the common failures out of the expectations of each file, where they count as passing. `kept` are those of other files. */
export function splitSharedFailures(
  files: ReadonlyMap<string, Expectations>,
  kept: SharedFailures,
): { readonly own: ReadonlyMap<string, Expectations>; readonly text: string } {
  const listPlaces = (file: string, checks: Iterable<Expectation>) =>
    [...checks].flatMap((check) => (check.status === 'fail' ? { file, check } : []))
  const places = [
    ...[...kept].flatMap(([file, checks]) => listPlaces(file, checks)),
    ...[...files].flatMap(([file, checks]) => listPlaces(file, checks.values())),
  ]
  const blocks = [...Map.groupBy(places, ({ check }) => printFailure(check))]
    .filter(([, all]) => all.length >= CHECKS_MIN || all.some(({ file }) => kept.has(file)))
    .sort(([one], [other]) => compareNames(one, other))
  const shared = new Set(blocks.flatMap(([, all]) => all.map(({ check }) => check)))
  const omitShared = (checks: Expectations): Expectations =>
    new Map(
      [...checks].map(([id, one]) => [
        id,
        shared.has(one) ? { section: one.section, name: one.name, status: 'pass' } : one,
      ]),
    )
  const lines = blocks.flatMap(([line, all]) => [
    line,
    ...[...Map.groupBy(all, ({ file }) => file)]
      .map(
        ([file, own]) =>
          `  ${file}: ${own
            .map(({ check }) => check.section)
            .sort(compareNames)
            .join(', ')}`,
      )
      .sort(compareNames),
  ])
  return {
    own: new Map([...files].map(([file, checks]) => [file, omitShared(checks)])),
    text: `${[HEADER, ...lines, FOOTER].join('\n')}\n`,
  }
}

/** Throws UsageError with the file and line. */
export function parseSharedFailures(text: string, file: string): SharedFailures {
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
  const reject = (at: number, expected: string): never => {
    const hint =
      'restore the file from version control, or record the suite again with check --update'
    throw new UsageError(
      `${file}:${at + 1}: expected ${expected}, got "${clip(lines[at] ?? '', 40)}"`,
      hint,
    )
  }
  if (lines[0] !== HEADER) reject(0, `"${HEADER}"`)
  if (lines.at(-1) !== FOOTER) reject(lines.length - 1, `"${FOOTER}" as the last line`)
  const failures = new Map<string, Expectation[]>()
  let failureAt: number | undefined
  for (const [at, line] of [...lines.entries()].slice(1, -1)) {
    if (line === '' || line.startsWith('#')) continue
    if (line.startsWith('fail ')) {
      failureAt = at
      continue
    }
    const [, name, sections] = /^([\w./-]+): (.+)$/.exec(line) ?? []
    if (!name || !sections || failureAt === undefined)
      return reject(at, 'a fail line, or a file with its sections')
    const checks = parseFailure(lines[failureAt] ?? '', sections.split(', '), file, failureAt)
    appendAll(failures.getOrInsert(name, []), checks)
  }
  return failures
}

export function addSharedFailures(
  own: Expectations,
  shared: readonly Expectation[] = [],
): Expectations {
  return new Map([...own, ...shared.map((one) => [formatCheckId(one), one] as const)])
}
