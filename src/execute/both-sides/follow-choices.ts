import {
  type DataDifference,
  listDataDifferences,
  SUCCESS,
  WHOLE,
} from '../../compare/choices/differences.js'
import { listOrderSites } from '../../compare/choices/order-sites.js'
import { hasUnreachableValue } from '../../compare/choices/reachable-rows.js'
import { BLIND_KEYS, listSubjectKeys } from '../../compare/choices/sort-keys.js'
import { compareWithoutAsking } from '../../compare/determined/whole-nondeterminism.js'
import { Excuse } from '../../compare/excuse.js'
import { PAIRING, ROW_COUNT } from '../../compare/table-columns.js'
import { findNondeterministicResults, mergeNondeterministic } from '../../compare/unrepeated.js'
import { buildGap, type Gap } from '../../core/gap.js'
import {
  type Evidence,
  type History,
  isUnfinished,
  NO_CHOICES,
  type Unrepeated,
} from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { mapStatements, type Plan, type Step, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { shortHash } from '../../core/short-hash.js'
import { type Statement, statement } from '../../core/statement.js'
import { type Oracle, STATE_ORACLE } from '../../core/verdict.js'
import { changesNothing, readEffects } from '../../sql/effects.js'
import { dropOriginal } from '../../sql/original.js'
import { takeRequiredParameters } from '../../sql/parameters.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import { applyTextEdits } from '../../sql/text-edits.js'
import { type Attempt, type Experiments, OrderSearch, type Site } from './order-search.js'
import { executeWithRejections } from './permitted-rejections.js'
import { isStandalone } from './reference-crash.js'

interface Reference {
  readonly profile: Profile
  readonly oracles: readonly Oracle[]
  readonly run: (plan: Plan, oracles?: readonly Oracle[]) => Promise<History>
}

/** The runs of one search may have this many steps together, within the next two limits. */
const STEPS_MAX = 8000
const RUNS_MIN = 30
const RUNS_MAX = 300
/** This many rows of results count as one more step. */
const ROWS_PER_STEP = 100

/**
 * SQL may leave open which rows a statement takes, and in which order. If the sides differ after such
 * a statement, the reference runs with other orders and follows the one that gives the subject's data.
 * A difference remains a mismatch unless an order removes it or changes every part of it.
 */
export async function followChoices(given: Evidence, reference: Reference): Promise<Evidence> {
  if (given.concurrent || !isStandalone(given.reference) || !isComplete(given.reference))
    return given
  const { plan } = given
  const { profile } = reference
  const evidence = { ...given, choices: given.choices ?? NO_CHOICES }
  const oracles = reference.oracles.filter((one) => one.judgeEachStep || one.name === STATE_ORACLE)
  if (!oracles.some((one) => one.judge(evidence, profile).kind === 'mismatch')) return evidence
  const findSites = createSiteFinder(evidence, profile)
  const differences = listDataDifferences(evidence, profile)
  if (!differences.some((one) => findSites(one).length > 0)) return evidence

  const runLightly = (one: Plan) => reference.run(one, oracles)
  const results = SEARCHED.getOrInsertComputed(plan.steps, () => new Map())
  const key = hashResults(evidence, differences)
  const searched =
    results.get(key) ?? (await searchOrders(evidence, { profile, findSites, run: runLightly }))
  results.set(key, searched)
  const { keys, open, noise } = searched
  // A workload declares what may vary in its tables.
  const write = plan.features.length === 0 && open.find((one) => one.writes[0])?.writes.at(-1)
  const unverified = write ? [describeUnverified(write)] : []
  const followed = {
    ...evidence,
    choices: { reordered: printOrders(evidence, keys), unverified },
  }
  const parts = open.map(({ part }) => part)
  return {
    ...followed,
    ...(keys.size > 0 && { reference: await executeWithRejections(followed, reference.run) }),
    ...(open.length > 0 && { unrepeated: mergeNondeterministic([noise, ...parts]) }),
  }
}

/** Triage runs a case many times, and a search has the same result as long as the subject has. */
const SEARCHED = new WeakMap<Plan['steps'], Map<string, Awaited<ReturnType<typeof searchOrders>>>>()

function hashResults(
  { reference, subject, rejected = [] }: Evidence,
  differences: readonly DataDifference[],
): string {
  const data = differences.map(({ id, at, answer = -1, rows }) => [
    id,
    rows?.actual.rows ?? subject.records[at]?.outcomes[answer],
    subject.state.map((one) => one.kind === 'state' && one.objects.get(id)),
  ])
  const steps = rejected.map(({ stepIndex }) => stepIndex)
  const text = JSON.stringify([reference.target.version, steps, data], (_, value) =>
    typeof value === 'bigint' ? `${value}` : value,
  )
  return shortHash(text, 32)
}

interface Search {
  readonly profile: Profile
  readonly findSites: (difference: DataDifference) => readonly Site[]
  readonly run: (plan: Plan) => Promise<History>
}

/** Takes the differences in the order of the plan. Returns the keys of the closest run, and what it leaves open. */
async function searchOrders(evidence: Evidence, { profile, findSites, run }: Search) {
  const { plan } = evidence
  const again = await executeWithRejections(evidence, run)
  const noise = findNondeterministicResults(plan, { first: evidence.reference, again }, profile)
  const steady = { ...evidence, unrepeated: noise }
  const experiments = createExperiments(steady, profile, run)
  let best: Attempt = { keys: new Map(), differences: listDataDifferences(steady, profile) }
  const open = new Map<string, { readonly part: Unrepeated; readonly writes: readonly Site[] }>()
  const listOpen = () => best.differences.flatMap(({ id }) => open.get(id) ?? [])
  const done = new Set<string>()
  // In a generated case, a difference is wrong if reversing and shuffling the rows leave it unchanged.
  const blind = plan.features.length > 0 ? await sortAllBlindly(best, findSites, experiments) : []
  const isFixed = ({ id, parts }: DataDifference): boolean =>
    blind.length > 0 &&
    blind.every(
      (one) =>
        one?.differences.find((same) => same.id === id)?.parts.get(WHOLE) === parts.get(WHOLE),
    )
  const findNext = () => best.differences.find(({ id }) => !done.has(id))
  for (let target = findNext(); target; target = findNext()) {
    done.add(target.id)
    const sites = findSites(target)
    if (sites.length === 0) continue
    const search = new OrderSearch(best, target, experiments, open)
    const query = target.answer === undefined ? undefined : statementAt(plan, target.at)?.sql
    const conclusion =
      sites.some((one) => one.sortBy) && isFixed(target)
        ? 'wrong'
        : await search.conclude(sites, listSubjectKeys(target, query))
    best = search.best
    if (!best.differences.some(({ id }) => id === target?.id)) continue
    const isOpen =
      conclusion === 'open' ||
      // The reference does not follow the order in a view, because its definition would change.
      conclusion === 'valid' ||
      (conclusion === 'unasked' && sites.some((one) => compareWithoutAsking(getSql(plan, one)))) ||
      // No experiment shows which row of a table draws which number.
      (target.parts.has(PAIRING) && target.parts.size === 2 && sites.some((one) => !one.sortBy)) ||
      // The subject's rows are unknown since an earlier write.
      listOpen().some(({ writes }) => writes.some((one) => sites.includes(one)))
    const writes = sites.filter((one) => !one.isStored && !isRead(getSql(plan, one)))
    if (isOpen) open.set(target.id, { part: describeOpenPart(target, search.seen), writes })
  }
  return { keys: best.keys, open: listOpen(), noise }
}

/** Runs the reference once for each blind order, with that order at every site that a difference has. */
async function sortAllBlindly(
  { differences }: Attempt,
  findSites: Search['findSites'],
  { run }: Experiments,
): Promise<readonly (Attempt | undefined)[]> {
  const sites = differences.flatMap((one) => findSites(one)).filter((one) => one.sortBy)
  return Array.fromAsync(BLIND_KEYS, (key) => run(new Map(sites.map((site) => [site, key]))))
}

function isComplete({ records }: History): boolean {
  return !records.some(isUnfinished)
}

function getSql(plan: Plan, { stepIndex }: Site): string {
  return statementAt(plan, stepIndex)?.sql ?? ''
}

/** Returns a function that lists the sites whose order can reach a difference. */
function createSiteFinder(evidence: Evidence, profile: Profile) {
  const { plan, reference } = evidence
  const listWritten = (sql: string) => readEffects(sql).writes.map(({ name }) => name)
  const numbered = new Set<string>()
  const steps = reference.records.flatMap(({ stepIndex, outcomes }) => {
    const { sql = '', compare } = statementAt(plan, stepIndex) ?? {}
    const drawsNumbers = /nextval/i.test(sql) || listWritten(sql).some((one) => numbered.has(one))
    // A renamed table keeps its defaults.
    for (const name of drawsNumbers ? listWritten(sql) : []) numbered.add(name)
    if (compare || !outcomes.some(isSuccess)) return []
    const isStored = /^(?:PREPARE|CREATE (?:VIEW|MACRO|FUNCTION))$/.test(statementKind(sql))
    const sites = listOrderSites(sql, drawsNumbers).map((one) => ({ ...one, stepIndex, isStored }))
    if (sites.length === 0) return []
    const reach = isRead(sql) ? undefined : new Excuse(evidence, profile, { steps: [stepIndex] })
    return { stepIndex, sites, reach }
  })
  return ({ id, at, answer }: DataDifference): readonly Site[] =>
    steps.flatMap(({ stepIndex, sites, reach }) => {
      if (answer === undefined) return stepIndex < at && reach?.coversObject(id) ? sites : []
      return stepIndex === at || reach?.coversStep(at) ? sites : []
    })
}

function printOrders(
  { plan, choices }: Evidence,
  keys: Attempt['keys'],
): ReadonlyMap<Step, string> {
  const reordered = new Map(choices?.reordered)
  for (const [at, own] of Map.groupBy(keys, ([site]) => site.stepIndex)) {
    const edits = own.flatMap(([site, key]) => site.sortBy?.(key) ?? [])
    reordered.set(plan.steps[at] as Step, applyTextEdits(statementAt(plan, at)?.sql ?? '', edits))
  }
  return reordered
}

function createExperiments(
  evidence: Evidence,
  profile: Profile,
  runReference: (plan: Plan) => Promise<History>,
): Experiments {
  const size = evidence.reference.records
    .flatMap(({ outcomes }) => outcomes)
    .reduce((sum, one) => sum + 1 + (one.kind === 'rows' ? one.rows.length / ROWS_PER_STEP : 0), 0)
  let runsLeft = Math.min(RUNS_MAX, Math.max(RUNS_MIN, STEPS_MAX / size))
  const execute = (keys: Attempt['keys'], run = runReference) => {
    const choices = { reordered: printOrders(evidence, keys), unverified: [] }
    return executeWithRejections({ ...evidence, choices }, run)
  }
  const countSuccesses = ({ records }: History, { stepIndex }: Site) =>
    records[stepIndex]?.outcomes.filter(isSuccess).length
  const attempt: Experiments['run'] = async (keys) => {
    if (--runsLeft < 0) return undefined
    const reference = await execute(keys)
    const works = (site: Site): boolean =>
      countSuccesses(reference, site) === countSuccesses(evidence.reference, site)
    if (!isComplete(reference) || !keys.keys().every(works)) return undefined
    return { keys, differences: listDataDifferences({ ...evidence, reference }, profile) }
  }
  const askAt = async (stepIndex: number, keys: Attempt['keys'], query: Statement) => {
    // With its own rule, the query gets no lookups of its valid rows.
    const asked = { ...query, compare: { rows: 'none', because: 'an experiment' } } as const
    const { records } = await execute(keys, (plan) => {
      const start = { ...plan, steps: plan.steps.slice(0, stepIndex + 1) }
      return runReference(mapStatements(start, (_, at) => at === stepIndex && asked))
    })
    return records[stepIndex]?.outcomes[0]
  }
  // Several differences often have the same sites.
  const attempts = new Map<string, Promise<Attempt | undefined>>()
  const identify = (keys: Attempt['keys']) => [...printOrders(evidence, keys).values()].join(';')
  return {
    isUsedUp: () => runsLeft < 0,
    run: (keys) => attempts.getOrInsertComputed(identify(keys), () => attempt(keys)),
    count: async ({ stepIndex, limit }, keys) => {
      const result = await askAt(stepIndex, keys, statement(limit?.countSql ?? ''))
      return result?.kind === 'rows' ? Number(result.rows[0]?.[0]) : undefined
    },
    isUnreachable: async (sites, keys, seen) => {
      const { at, rows, readRows } = seen[0] as DataDifference
      const query = statementAt(evidence.plan, at)
      if (!query || !rows || !readRows || !changesNothing(query.sql)) return false
      const ask = async (sql: string) => {
        const params = takeRequiredParameters(sql, dropOriginal(query).params)
        const delivery = params.length > 0 ? 'extended' : 'simple'
        const result = await askAt(at, keys, { sql, params, delivery })
        if (result?.kind === 'rows') return readRows(result).rows
        return result?.kind === 'error' ? result.message : ''
      }
      const valid = seen.flatMap((one) => one.rows?.expected.rows ?? [])
      return hasUnreachableValue({ sql: query.sql, sites, ask }, rows.actual, valid)
    },
  }
}

function describeOpenPart(target: DataDifference, seen: readonly DataDifference[]): Unrepeated {
  const { id, at: stepIndex, answer } = target
  if (answer === undefined) return { answers: [], objects: [id] }
  const differs = (part: string): boolean => seen.some(({ parts }) => parts.has(part))
  const beyond = differs(SUCCESS) ? 'success' : differs(ROW_COUNT) ? 'number' : 'contents'
  return { answers: [{ stepIndex, answer, columns: [], beyond }], objects: [] }
}

function describeUnverified({ stepIndex }: Site): Gap {
  const because = `step ${stepIndex + 1} may choose its rows, and the server's choice could not be verified. Give it a total ORDER BY`
  return buildGap('unchecked', 'statement', 'the rows that a write has chosen', because)
}
