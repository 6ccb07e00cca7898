import { randomBytes } from 'node:crypto'
import { type AnonymizedCase, anonymizeCase } from '../../../cases/anonymize/case.js'
import { isReadableCopy } from '../../../cases/anonymize/copied-rows.js'
import { createNumberReplacer } from '../../../cases/anonymize/swap.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import type { Case } from '../../../core/case.js'
import { UsageError } from '../../../core/errors.js'
import { statementsOf } from '../../../core/plan.js'

const KEY_BYTES = 32

export function checkAnonymise(flag: string | undefined): void {
  if (flag === undefined || flag === 'values' || flag === 'names') return
  throw new UsageError(
    `--anonymize=${flag} is not a valid mode`,
    'use --anonymize for values, or --anonymize=names for names too',
  )
}

/**
 * Replaces the case's values using a random key that is then discarded. Without the flag, returns
 * the case unchanged.
 */
export function applyAnonymiseFlag(whole: Case, flag: string | undefined): AnonymizedCase {
  checkAnonymise(flag)
  if (flag === undefined) return { case: whole, kept: [] }
  const unread = statementsOf(whole.plan).find((one) => one.copyData && !isReadableCopy(one))
  if (unread)
    throw new UsageError(
      `cannot anonymize the data of this COPY, because it is not in text or CSV format: ${unread.sql.trim()}`,
      'write the rows as INSERT statements (pg_dump --inserts), or copy them as text',
    )
  return anonymizeCase(whole, createNumberReplacer(randomBytes(KEY_BYTES)), {
    names: flag === 'names',
  })
}

export function anonymiseLoadedCase(loaded: LoadedCase, flag: string | undefined): LoadedCase {
  if (flag === undefined) return loaded
  // Reports quote a skipped statement that later ones need.
  const skipped = loaded.skipped.map((one) => ({
    ...one,
    lost: one.lost?.map((lost) => ({ ...lost, sql: '' })),
  }))
  const doubts = loaded.reading?.doubts?.map((doubt) => ({ ...doubt, sql: '' }))
  const reading = loaded.reading && { ...loaded.reading, doubts }
  // Each step of a test file has a source of its own. Its expected rows have the original values.
  const sources = loaded.sources?.map((one) =>
    one?.expected ? { ...one, expected: undefined } : one,
  )
  return { ...loaded, skipped, reading, sources, case: applyAnonymiseFlag(loaded.case, flag).case }
}

/**
 * Formats a line such as `not anonymized: type widths (2), settings (1)`. Returns undefined
 * if nothing was kept.
 */
export function formatKeptValues({ kept }: AnonymizedCase): string | undefined {
  if (kept.length === 0) return undefined
  return `not anonymized: ${kept.map(({ what, count }) => `${what} (${count})`).join(', ')}`
}
