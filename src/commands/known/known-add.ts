import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { printVerifiedCase } from '../../cases/case-file.js'
import { buildCaseSlug, slugify } from '../../cases/case-name.js'
import { getCaseDisplayName } from '../../cases/import/load.js'
import { readConditions } from '../../cases/known-conditions.js'
import { isDay } from '../../cases/known-header.js'
import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import { loadConfig } from '../../config/config.js'
import { resolveReportsFolder } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { statementsOf } from '../../core/plan.js'
import { buildTitle } from '../../report/headline/headline.js'
import type { RunSummary } from '../../report/summary.js'
import { printLine, printStderrLine } from '../../report/terminal/lines.js'
import { expandSpellings } from '../../triage/excuse/known/known-case.js'
import { mayDependOnEarlierSteps } from '../../triage/excuse/known/known-differences.js'
import { isExpired } from '../../triage/excuse/known/known-events.js'
import { loadKnown } from '../../triage/excuse/known/load.js'
import { coversByEntry, showsIgnored } from '../../triage/excuse/known/own-case.js'
import { listPrograms } from '../../triage/key/key.js'
import { writeCase } from '../corpus/corpus-folder.js'
import {
  loadOnlyCase,
  readConfirmedMismatch,
  readFindingRecord,
} from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'
import { findNeeds } from './find-needs.js'
import {
  buildKnownCase,
  type KnownMetadata,
  type ObservedDifference,
  readRecordedDifference,
} from './known-case.js'
import { getTodayIsoDate, resolveKnownFolder } from './known-folder.js'
import { observeNewDifference } from './observe-difference.js'

export type KnownAddFlags = CommandOptions<'known add'>

/** Marks several differences as known with the same reason. Returns the highest exit code. */
export async function addKnownDifferences(
  words: readonly string[],
  flags: KnownAddFlags,
): Promise<number> {
  if (words.length > 1 && flags.name !== undefined)
    throw new UsageError(
      '--name applies to a single difference',
      'omit --name, or add the differences one at a time',
    )
  // Validate all arguments first, so that a mistyped id does not leave half of them accepted.
  const files: string[] = []
  for (const word of words)
    files.push((await loadOnlyCase(word, { reports: resolveReportsFolder(flags) })).file)
  const runs = new Map<string, RunSummary>()
  const records = files.map((file) => readCountedFinding(file, runs))
  parseKnownMetadata(flags)
  const recorded = records.flatMap((record, at) => {
    const found = record && readRecordedDifference(record)
    const hasCrash = record?.run.findings.some(
      ({ hasDied, sighting }) => hasDied || sighting?.lost === 'server',
    )
    const mayRerun = !hasCrash && record?.run.started.config.reduceBudgetMs !== 0
    return found ? { file: files[at] ?? '', found, mayRerun } : []
  })
  const differences = new Map(recorded.map(({ file, found }) => [file, found] as const))
  // Each run may have had other targets.
  for (const ofRun of Map.groupBy(recorded, ({ file }) => dirname(dirname(file))).values())
    for (const [file, found] of await findNeeds(ofRun, flags)) differences.set(file, found)
  let exitCode: number = EXIT.agree
  for (const [at, word] of words.entries())
    exitCode = Math.max(
      exitCode,
      await addKnownDifference(word, flags, differences.get(files[at] ?? '')),
    )
  const named = new Set(records.map((record) => record?.finding.id))
  for (const { finding, run } of records.filter((one) => one !== undefined))
    for (const one of run.findings) {
      if ((one.cause ?? one.id) !== (finding.cause ?? finding.id) || named.has(one.id)) continue
      named.add(one.id)
      printStderrLine(
        `${one.id} is grouped with ${finding.id}, but is not accepted unless you name it: ${buildTitle(one)}`,
      )
    }
  return exitCode
}

/** Marks one difference as known. A case without a record is run first. */
async function addKnownDifference(
  word: string,
  flags: KnownAddFlags,
  recorded: ObservedDifference | undefined,
): Promise<number> {
  const metadata = parseKnownMetadata(flags)
  const folder = resolveKnownFolder(flags, loadConfig(flags.config).knownDifferences)
  const accepted = existsSync(folder) ? await loadKnown(folder) : []
  const { loaded } = await loadOnlyCase(word, { reports: resolveReportsFolder(flags) })
  const found = recorded ?? (await observeNewDifference(loaded.case, flags, accepted))
  if (typeof found === 'string') {
    printStderrLine(`${getCaseDisplayName(word)}: ${found}`)
    return EXIT.inconclusive
  }
  const known = buildKnownCase(found, metadata, flags)
  const { change, skeleton, shows, after, edge, effect, request } = known.header.known.match
  const key = {
    ...found.sighting,
    request: found.request ?? found.sighting.request,
    programs: listPrograms(found.case.plan),
  }
  const there = accepted.flatMap(expandSpellings).find((one) => {
    const { match } = one.known
    return (
      coversByEntry(one, key) &&
      (match.after ?? after) === after &&
      (match.effect ?? effect) === effect &&
      match.cause === found.cause &&
      (match.alike !== undefined || found.alike === undefined) &&
      (!found.cause ||
        showsIgnored(
          one,
          statementsOf(found.case.plan).map(({ sql }) => sql),
        ))
    )
  })
  if (there) {
    printLine(`this is already a known difference: ${there.file}`)
    const { issue, reason } = there.known
    if (issue !== metadata.issue || reason !== metadata.reason)
      printStderrLine('its issue and reason are unchanged; to change them, edit that file')
    return EXIT.agree
  }
  const cause =
    found.cause ??
    change ??
    (skeleton === ANY_STATEMENT ? `${request ?? ''} ${shows}`.trim() : undefined)
  const otherwise =
    (cause && slugify(cause)) ||
    buildCaseSlug(known, { kind: found.sighting.kind, stepIndex: found.stepIndex })
  const names = { name: flags.name, otherwise, flag: '--known' } as const
  printLine(writeCase(folder, printVerifiedCase(known), names))
  if (after !== undefined)
    printStderrLine(
      `this known difference accepts ${effect ?? 'wrong'} rows after every write like ${after}`,
    )
  if (edge !== undefined)
    printStderrLine(`this known difference accepts only values of this class: ${edge}`)
  const isOfQuery = !after && !cause && !known.plan.clients && found.stepIndex !== undefined
  if (isOfQuery && mayDependOnEarlierSteps(known.header.known.match, known.plan))
    printStderrLine(
      `this known difference accepts "${shows ?? 'wrong rows'}" at every ${skeleton} after writes like its own, even if a different bug causes it`,
    )
  if (found.alike)
    printStderrLine(
      `this known difference accepts the same failure with: ${found.alike.join(', ')}`,
    )
  else if (skeleton === ANY_STATEMENT && !found.cause)
    printStderrLine(
      `this known difference accepts "${change ?? shows}" in every statement${request ? ` that is sent as ${request}` : ''}`,
    )
  if (isOfQuery && known.header.repeat)
    printStderrLine(
      `this difference may be flaky; at any statement other than ${skeleton} it is reported as a new finding`,
    )
  if (metadata.issue === 'URL' || metadata.reason === '...')
    printStderrLine('URL and ... are placeholders: write the issue and the reason into that file')
  if (isExpired(metadata.expires, getTodayIsoDate()))
    printStderrLine(
      `--expires ${metadata.expires} is in the past; known check will report it as expired`,
    )
  return EXIT.agree
}

/** Whatever fails a command can be accepted, even if it was not rerun. Throws UsageError for any other unconfirmed finding. */
function readCountedFinding(
  file: string,
  runs: Map<string, RunSummary>,
): ReturnType<typeof readFindingRecord> {
  const record = readFindingRecord(file, runs)
  if (record?.finding.observed === undefined) readConfirmedMismatch(file)
  return record
}

function parseKnownMetadata({
  issue,
  reason,
  owner,
  expires,
  applies,
}: KnownAddFlags): KnownMetadata {
  const conditions = applies === undefined ? undefined : readConditions(applies.trim())
  if (expires !== undefined && !isDay(expires))
    throw new UsageError(`--expires "${expires}" is not a valid date`, 'write it as 2027-02-01')
  if (applies !== undefined && !conditions)
    throw new UsageError(
      `--applies "${applies}" is not a valid condition`,
      'write it as "profile=duckgres version<0.32 oracle=wire"',
    )
  return {
    issue: requireKnownField(issue, 'issue', '--issue <url>: the issue that tracks it'),
    reason: requireKnownField(reason, 'reason', '--reason "...": why it is accepted'),
    ...(owner?.trim() && { owner }),
    ...(expires !== undefined && { expires }),
    applies: conditions,
  }
}

function requireKnownField(text: string | undefined, what: string, next: string): string {
  if (text?.trim()) return text.trim()
  throw new UsageError(`a known difference needs an ${what}`.replace('an r', 'a r'), `add ${next}`)
}
