import { isUnspecificChange, type Symptom } from '../core/symptom.js'
import { formatValueSymptom, type ValueSymptom } from '../core/value-format.js'
import { isSingleValueSelect, type StatementForm } from '../sql/one-value.js'
import { splitStatements } from '../sql/split.js'
import { statementKind } from '../sql/statement-kind.js'
import { PROBE_WORKLOAD } from './case-tables.js'
import { type DisplayGroupOptions, getFindingGroup } from './display-group.js'
import { type EventOf, type FactsOf, type RunEvent, stripEventEnvelope } from './events.js'
import { createFatalCaseFilter } from './fatal-cases.js'
import { rankHarm, rankWithinHarm } from './harm.js'
import { classifyCell } from './headline/behavior.js'
import { shortenTypeName } from './headline/change-format.js'
import type { HeadlineInput } from './headline/headline-input.js'

export interface Occurrence {
  readonly workload: string
  readonly index: number
  /** If the workload is a file: the line of the statement with the mismatch. */
  readonly line?: number
  /** The file of that line, if it is a migration or an included file. Without a line, the corpus file that was mutated. */
  readonly file?: string
}

/**
 * Everything known about one finding id. It is represented by its best confirmed case, and then by
 * the smallest.
 */
export interface FindingSummary
  extends Occurrence,
    Omit<FactsOf<'finding-closed'>, 'finding' | 'answers'> {
  readonly oracle: string
  readonly openedMs: number
  readonly confirmed: Omit<FactsOf<'finding-confirmed'>, 'finding'> | undefined
  readonly reduced: Omit<FactsOf<'finding-reduced'>, 'finding'> | undefined
  /** Every case in which it occurred, oldest first. */
  readonly seen: readonly Occurrence[]
  /** The SQL of further occurrences. Absent in older logs. */
  readonly statements?: readonly (Occurrence & { readonly sql: string })[]
  readonly shows: readonly string[]
  /** The typed form of `shows`, without repetitions. */
  readonly symptoms: readonly Symptom[]
  /** The kinds of statement that had the same symptom as the minimal case. */
  readonly seenAt: readonly string[]
  /** Digests of the mismatching results, by which a later run recognizes them. Empty in older logs. */
  readonly answers: readonly string[]
  /** Set if the server had to be restarted after it closed the connection. */
  readonly hasDied?: boolean
  readonly scope?: HeadlineInput['scope']
}

/** `observed` of a finding that the run had no time to confirm and reduce. The event log stores this text. */
export const NOT_TRIAGED = 'not reduced yet'

/**
 * Labels, by `blame`, for findings that do not fail a run because another engine or endpoint has
 * them too.
 */
const EXTERNAL_BLAME_LABELS: Readonly<Record<string, string>> = {
  version: 'a difference between versions of DuckDB',
  baseline: 'also in the baseline',
  upstream: 'an upstream bug',
}

export function describeExternalBlame({
  blame = '',
}: Pick<FindingSummary, 'blame'>): string | undefined {
  return EXTERNAL_BLAME_LABELS[blame]
}

/** Why a finding does not make a run fail. */
export function explainUncountedFinding(finding: FindingSummary): string {
  const { cause } = finding
  return describeExternalBlame(finding) ?? (cause ? `grouped with ${cause}` : 'not reproduced')
}

/** Whether a finding is the example of a group that makes a run fail. */
export function isCounted(
  finding: Pick<FindingSummary, 'status' | 'observed' | 'blame' | 'cause'>,
): boolean {
  const { status, observed, cause } = finding
  const isSure = status !== 'unconfirmed' || observed !== undefined
  return isSure && cause === undefined && describeExternalBlame(finding) === undefined
}

/** Returns the findings that fail a run, and their duplicates. */
export function listFailingWithDuplicates(
  findings: readonly FindingSummary[],
): readonly FindingSummary[] {
  const causes = new Set(findings.filter(isCounted).map(({ id }) => id))
  return findings.filter(({ id, cause }) => causes.has(cause ?? id))
}

/**
 * Lists the aliases by which another run may know this finding. These are the ids of its
 * duplicates, since any of them may lead the group there, and the result digests, since an id
 * depends on how far the case was reduced.
 */
export function listAliases(
  { id }: FindingSummary,
  all: readonly FindingSummary[],
): readonly string[] {
  const names = all
    .filter((one) => (one.cause ?? one.id) === id)
    .flatMap((one) => [one.id, ...one.answers, one.replaces ?? []].flat())
  return [...new Set(names)].filter((name) => name !== id)
}

/** Joins the events of each finding by its provisional name, merges findings with the same id, and groups them for display. */
export function groupFindings(events: readonly RunEvent[]) {
  const eventGroups = groupEventsByFinding(events)
  const byId = new Map<string, FindingSummary>()
  const newerIds = new Map<string, string>()
  for (const group of eventGroups) {
    const next = buildFindingSummary(group)
    if (!next) continue
    if (next.replaces !== undefined) {
      newerIds.set(next.replaces, next.id)
      byId.delete(next.replaces)
    }
    byId.set(next.id, mergeOccurrences(byId.get(next.id), next))
  }
  const open = eventGroups.filter((group) => !group.closed).flatMap((group) => group.opened ?? [])
  for (const event of events) {
    if (event.type !== 'finding-seen') continue
    const finding = byId.get(newerIds.get(event.id) ?? event.id)
    if (!finding) continue
    const { workload, index, answers = [], statement: sql } = event
    const isSeen = finding.seen.some((one) => one.workload === workload && one.index === index)
    const seen = isSeen ? finding.seen : [...finding.seen, { workload, index }]
    byId.set(finding.id, {
      ...addSymptom(finding, event),
      ...joinCombinations(finding, event),
      seen,
      ...(sql && { statements: [...(finding.statements ?? []), { workload, index, sql }] }),
      answers: [...new Set(finding.answers.concat(answers))],
    })
  }
  const isFatal = createFatalCaseFilter(events)
  // A crash that has its own finding says nothing about the closed connections that resemble it.
  const lost = [...byId.values()].filter(({ isServerLost }) => isServerLost)
  const isCrash = (seen: Occurrence): boolean =>
    isFatal(seen) && !lost.some((one) => one.workload === seen.workload && one.index === seen.index)
  for (const one of byId.values())
    if (one.mismatch.code === 'connection-closed' && (one.seen.some(isCrash) || one.isServerLost))
      byId.set(one.id, { ...one, hasDied: true })
  const isRegression = events.some((one) => one.type === 'checks-started' && one.mode !== 'update')
  for (const one of assignGroups([...byId.values()], { isRegression })) byId.set(one.id, one)
  for (const { cause, sighting, status, mismatch, steps } of byId.values()) {
    const first = byId.get(cause ?? '')
    // An unconfirmed duplicate only resembles the finding, so it is no evidence of the bug's scope.
    if (!first || !sighting || status === 'unconfirmed') continue
    const step = steps[mismatch.stepIndex ?? -1]
    const at = step?.driver ? undefined : getSingleStatementKind(step?.text)
    byId.set(first.id, addSymptom(first, { ...describeOccurrence(sighting), at }))
  }
  for (const one of byId.values()) {
    const first = byId.get(one.cause ?? '')
    if (first) byId.set(first.id, { ...first, ...joinCombinations(first, one) })
  }
  const bySeverity = sortByHarm([...byId.values()])
  const all = [...new Set(bySeverity.flatMap((one) => [byId.get(one.cause ?? '') ?? one, one]))]
  // Findings that fail the run come first, in order of severity.
  const findings = [...all.filter(isCounted), ...all.filter((one) => !isCounted(one))]
  return { groups: groupFindingsByCause(findings), findings, open }
}

/** Among findings of equal harm, the confirmed ones come first, then short cases, then the groups that occur most often. */
function sortByHarm(findings: readonly FindingSummary[]): readonly FindingSummary[] {
  const groups = Map.groupBy(findings, ({ id, cause }) => cause ?? id)
  const countCases = ({ id, cause }: FindingSummary) =>
    (groups.get(cause ?? id) ?? []).reduce((sum, { seen }) => sum + seen.length, 0)
  // The startup probe has met its findings once already.
  const isWaiting = ({ observed, seen }: FindingSummary) =>
    Number(observed === NOT_TRIAGED && !seen.some(({ workload }) => workload === PROBE_WORKLOAD))
  // It is why the others could not be confirmed.
  const isStop = ({ mismatch }: FindingSummary) => Number(mismatch.code === 'node-stopped')
  const isLong = ({ steps }: FindingSummary) =>
    Number(steps.length === 0 || steps.length > SHORT_CASE_STEPS)
  return findings.toSorted(
    (one, other) =>
      rankHarm(one) - rankHarm(other) ||
      isStop(other) - isStop(one) ||
      isWaiting(one) - isWaiting(other) ||
      isLong(one) - isLong(other) ||
      rankWithinHarm(one) - rankWithinHarm(other) ||
      countCases(other) - countCases(one),
  )
}

/** A longer case that is not reduced often shows only a consequence of another finding. */
const SHORT_CASE_STEPS = 5

/** The display group of a finding. One that does not fail the run never shares it with one that does. */
export function getGroupKey(
  finding: Omit<FactsOf<'finding-closed'>, 'finding' | 'answers'>,
  options: DisplayGroupOptions,
): string {
  const group = getFindingGroup(finding, options)
  // Regressions were grouped before triage, when their whole cases were known.
  if (isCounted({ ...finding, cause: undefined })) return options.isRegression ? finding.id : group
  return `${group} | ${describeExternalBlame(finding) ?? 'not reproduced'}`
}

/** Sets each member's `cause` to the id of its group's example. A `cause` from an older log keeps its finding in that group. */
function assignGroups(
  findings: readonly FindingSummary[],
  options: DisplayGroupOptions,
): readonly FindingSummary[] {
  const own = findings.filter(({ cause }) => cause === undefined)
  const examples = new Map<string, string | undefined>()
  const scopes = new Map<string | undefined, FindingSummary['scope']>()
  for (const members of Map.groupBy(own, (one) => getGroupKey(one, options)).values()) {
    const [example] = members.toSorted(compareAsExamples)
    for (const { id } of members) examples.set(id, example?.id)
    if (members.length > 1)
      scopes.set(example?.id, collectScope(members.toSorted(compareAsExamples)))
  }
  return findings.map((one) => {
    const cause = examples.get(one.cause ?? one.id) ?? one.cause
    return cause === one.id ? { ...one, scope: scopes.get(cause) } : { ...one, cause }
  })
}

function collectScope(members: readonly FindingSummary[]): FindingSummary['scope'] {
  const types = members.flatMap(({ mismatch }) => mismatch.facts?.type ?? []).map(shortenTypeName)
  const statements = members.flatMap(
    ({ mismatch, steps }) => getSingleStatementKind(steps[mismatch.stepIndex ?? -1]?.text) || [],
  )
  return { types: [...new Set(types)], statements: [...new Set(statements)] }
}

/** The best confirmed finding comes first, then the most severe, then the smallest. The id makes the choice independent of the order of events. */
function compareAsExamples(one: FindingSummary, other: FindingSummary): number {
  const measure = ({ steps }: FindingSummary) =>
    steps.reduce((sum, { text }) => sum + text.length, 0)
  return (
    rankFindingConfidence(other) - rankFindingConfidence(one) ||
    rankHarm(one) - rankHarm(other) ||
    Number(one.steps.length === 0) - Number(other.steps.length === 0) ||
    one.steps.length - other.steps.length ||
    Number(isVague(one)) - Number(isVague(other)) ||
    Number(hasEdgeValue(one)) - Number(hasEdgeValue(other)) ||
    measure(one) - measure(other) ||
    one.id.localeCompare(other.id)
  )
}

/** Whether the title cannot name what the server did to the value. */
function isVague({ mismatch }: FindingSummary): boolean {
  return isUnspecificChange(classifyCell(mismatch.facts ?? {})?.change)
}

/** An example with an empty string or a boundary value would suggest that ordinary values work. */
function hasEdgeValue({ sighting, mismatch }: FindingSummary): boolean {
  return sighting?.edge !== undefined || mismatch.facts?.cell?.expected === ''
}

type WithCombinations = Pick<FindingSummary, 'combinations'>

function joinCombinations(...all: readonly WithCombinations[]): WithCombinations {
  const combinations = [...new Set(all.flatMap((one) => one.combinations ?? []))]
  return combinations.length > 0 ? { combinations } : {}
}

function addSymptom(
  finding: FindingSummary,
  { shows, symptom, at }: Pick<EventOf<'finding-seen'>, 'shows' | 'symptom' | 'at'>,
): FindingSummary {
  if (shows === undefined || !symptom) return finding
  const { sighting, seenAt, symptoms } = finding
  const isNew =
    at && sighting && shows === describeOccurrence(sighting).shows && !seenAt.includes(at)
  return {
    ...finding,
    shows: [...finding.shows, shows],
    symptoms: finding.shows.includes(shows) ? symptoms : [...symptoms, symptom],
    seenAt: isNew ? [...seenAt, at] : seenAt,
  }
}

/** Returns the statement kind, or undefined for a batch, in which any statement could have the mismatch. */
export function getSingleStatementKind(sql = ''): string | undefined {
  return splitStatements(sql).length === 1 ? statementKind(sql) : undefined
}

/**
 * Returns the symptom of one occurrence, and its text. For a single-value query, both get the type unless the symptom names it:
 * `DATE: unknown timeout where rows was right`.
 */
export function describeOccurrence(
  seen: StatementForm & ValueSymptom & { readonly symptom: Symptom },
): { readonly shows: string; readonly symptom: Symptom } {
  const { type, replacement, description } = seen.symptom
  const added = type === undefined && !replacement && isSingleValueSelect(seen) && seen.types.join()
  return {
    shows: `${added ? `${added}: ` : ''}${formatValueSymptom(seen)}`,
    symptom: { type: added || type, format: seen.format, description },
  }
}

function deduplicateOccurrences(all: readonly Occurrence[]): readonly Occurrence[] {
  return [...new Map(all.map((one) => [`${one.workload} ${one.index} ${one.line}`, one])).values()]
}

interface FindingEvents {
  opened?: EventOf<'finding-opened'>
  confirmed?: EventOf<'finding-confirmed'>
  reduced?: EventOf<'finding-reduced'>
  closed?: EventOf<'finding-closed'>
}

function groupEventsByFinding(events: readonly RunEvent[]): readonly FindingEvents[] {
  const eventGroups = new Map<string, FindingEvents>()
  for (const event of events) {
    if (!('finding' in event)) continue
    const group = eventGroups.getOrInsert(event.finding, {})
    if (event.type === 'finding-opened') group.opened = event
    if (event.type === 'finding-confirmed') group.confirmed = event
    if (event.type === 'finding-reduced') group.reduced = event
    if (event.type === 'finding-closed') group.closed = event
  }
  return [...eventGroups.values()]
}

function buildFindingSummary(events: FindingEvents): FindingSummary | undefined {
  const { opened, closed, confirmed, reduced } = events
  if (!opened || !closed) return undefined
  const { workload, index, line, file, oracle } = opened
  const { answers, ...facts } = dropProvisionalName(closed)
  return {
    ...facts,
    oracle,
    workload,
    index,
    line,
    file,
    openedMs: opened.t,
    confirmed: confirmed && dropProvisionalName(confirmed),
    reduced: reduced && dropProvisionalName(reduced),
    seen: [{ workload, index, line, file }],
    shows: [],
    symptoms: [],
    seenAt: [],
    answers: answers === undefined ? [] : [answers],
  }
}

type FindingEvent = 'finding-closed' | 'finding-confirmed' | 'finding-reduced'

/** Drops the finding's provisional name, which is not needed once its events are joined. */
function dropProvisionalName<T extends FindingEvent>(
  event: EventOf<T>,
): Omit<FactsOf<T>, 'finding'> {
  const { finding: _, ...facts } = stripEventEnvelope(event) as FactsOf<T> & {
    readonly finding: string
  }
  return facts
}

const CONFIDENCE = { confirmed: 3, flaky: 2, unconfirmed: 0 } as const

function rankFindingConfidence(finding: FindingSummary): number {
  return finding.observed === undefined ? CONFIDENCE[finding.status] : 1
}

/** Chooses between two cases with the same fingerprint: the better confirmed one, then the one with an ordinary value, then the smaller, then the older. */
function mergeOccurrences(
  older: FindingSummary | undefined,
  newer: FindingSummary,
): FindingSummary {
  if (!older) return newer
  // A case that fails the run must not be hidden by one with the same id that does not.
  const counts = (one: FindingSummary) => Number(isCounted({ ...one, cause: undefined }))
  const isOrdinary = (one: FindingSummary) => Number(one.sighting?.edge === undefined)
  const trust =
    counts(newer) - counts(older) ||
    rankFindingConfidence(newer) - rankFindingConfidence(older) ||
    isOrdinary(newer) - isOrdinary(older)
  const better = trust > 0 || (trust === 0 && newer.case.length < older.case.length)
  return {
    ...(better ? newer : older),
    ...joinCombinations(better ? newer : older, better ? older : newer),
    cause: counts(newer) > counts(older) ? newer.cause : older.cause,
    seen: deduplicateOccurrences([...older.seen, ...newer.seen]),
    answers: [...new Set([...older.answers, ...newer.answers])],
  }
}

export type FindingGroup = ReturnType<typeof groupFindingsByCause>[number]

export function groupFindingsByCause(findings: readonly Pick<FindingSummary, 'id' | 'cause'>[]) {
  return findings.flatMap(({ id }) => {
    const others = findings.filter(({ cause }) => cause === id)
    return others.length === 0 ? [] : [{ id, members: [id, ...others.map((one) => one.id)] }]
  })
}
