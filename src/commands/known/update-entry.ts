import { readFileSync } from 'node:fs'
import { printMatch } from '../../cases/known-match-line.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import type { KnownMatch } from '../../core/known.js'
import type { Profile } from '../../core/profile.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { classifySqlstate } from '../../targets/postgres-protocol/sqlstate.js'
import { expandSpellings, type KnownCase } from '../../triage/excuse/known/known-case.js'
import type { CaseDifference } from '../../triage/group/case-difference.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import { collectFindingFacts } from '../../triage/key/finding-facts.js'
import { listIdStages } from '../../triage/key/id.js'
import { formatExactSymptom } from '../../triage/key/key.js'
import { hasNeeds } from '../../triage/key/needs.js'

/** What an entry would say today. Only the server's response to its case shows that. */
export interface EntryUpdate {
  readonly match?: KnownMatch
  readonly id?: string
}

/** Returns undefined if the entry is current, or if the trial of its case has a different mismatch. */
export function findEntryUpdate(
  entry: KnownCase,
  trial: Trial,
  profile: Profile,
): EntryUpdate | undefined {
  const { all } = listCaseDifferences(trial, profile)
  const covered = all.filter(({ key }) =>
    expandSpellings(entry).some(({ known }) => hasNeeds(known.match, key)),
  )
  const [match] =
    covered.length > 0
      ? narrowMatch(entry.known.match, covered)
      : all.flatMap((one) => reclassifyError(entry, one) ?? [])
  const [id] = covered.flatMap((one) => refineId(entry, one, profile) ?? [])
  return match || id ? { match, id } : undefined
}

/** An entry may lack the code, the class of the missing error or the extent of the loss that its case shows. */
function narrowMatch(match: KnownMatch, covered: readonly CaseDifference[]): readonly KnownMatch[] {
  const all = covered.map(({ key }) => {
    const isVague =
      match.shows && (key.code || (isUnanswered({ mismatch: key.kind }) && !match.lost))
    const shows = isVague ? formatExactSymptom(key) : match.shows
    const isOfStatement = !match.lost && key.lost === 'server'
    const skeleton = isOfStatement ? key.skeleton : match.skeleton
    return {
      ...match,
      skeleton,
      shows,
      lost: match.lost ?? key.lost,
      running: match.running ?? key.running,
    }
  })
  const lines = new Set(all.map(printMatch))
  return lines.size === 1 && !lines.has(printMatch(match)) ? all : []
}

/** An entry may name an error by its SQLSTATE, although the server's message wraps DuckDB's, which now gives the class. */
function reclassifyError(
  { known: { match } }: KnownCase,
  { key, mismatch, evidence }: CaseDifference,
): KnownMatch | undefined {
  const { outcomes = [] } = evidence.subject.records[mismatch.stepIndex ?? -1] ?? {}
  const error = outcomes.find((one) => one.kind === 'error')
  if (!error || classifyDuckDBError(error.message) !== 'other') return undefined
  const bySqlstate = `error ${classifySqlstate(error.sqlstate)}`
  const shows = key.shows.replace(`error ${error.errorClass}`, bySqlstate)
  return hasNeeds(match, { ...key, shows }) ? { ...match, shows: key.shows } : undefined
}

/** An entry for wrong data may have an id that ignores the effect or the form of its write. */
function refineId(
  { case: { header } }: KnownCase,
  { oracle, mismatch, evidence }: CaseDifference,
  { types }: Profile,
): string | undefined {
  const facts = collectFindingFacts(oracle, mismatch, { evidence, types })
  const [id, ...coarser] = listIdStages(facts, true)
  return id !== header.finding && coarser.includes(header.finding ?? '') ? id : undefined
}

/** Replaces only the lines that change, so that the user's comments stay. Returns whether the file changed. */
export function writeEntryUpdate({ file }: KnownCase, { match, id }: EntryUpdate): boolean {
  const before = readFileSync(file, 'utf8')
  const after = before
    .replace(/(?<=(?:^|\n)-- match: )[^\r\n]*/, (old) => (match ? printMatch(match) : old))
    .replace(/(?<=(?:^|\n)-- finding: )\S+/, (old) => id ?? old)
  if (after === before) return false
  writeOrThrowUsageError(file, 'make the file writable, and try again', () =>
    writeWholeFile(file, after, 'replace'),
  )
  return true
}
