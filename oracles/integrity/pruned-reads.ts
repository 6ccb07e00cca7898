import {
  buildGap,
  buildInconclusive,
  buildInternalError,
  CHECKED_WRITES,
  type Check,
  type CheckRecord,
  type ColumnReads,
  comparableRows,
  defineOracle,
  diceOf,
  distinctBy,
  type Evidence,
  type Gap,
  type History,
  isInternalError,
  type Mismatch,
  MODELLED_READS,
  PRUNED_READS_ORACLE as ORACLE,
  type Outcome,
  type Plan,
  type Profile,
  printComparison,
  type Rows,
  SCRATCH_DATABASE,
  statement,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { sampleEvenly } from '../contradictions/contradiction-oracle.js'
import { hasCollations } from './catalog.js'
import { endWithCheck, listCheckRecords, listInPlan } from './in-plan.js'
import { drawColumnReads, findScannedColumn } from './pruned-queries.js'
import { listWritePoints } from './write-points.js'

const CHECKS_MAX = 40
/** Every scan of a lake table also queries its catalog. */
const LAKE_CHECKS_MAX = 4
const SAMPLE_ROWS = 12

export const prunedReads = defineOracle({
  name: ORACLE,
  summary: 'After a write, queries that use statistics, indexes or pruning agree with a full scan.',
  judgesSubjectAlone: true,
  reportsUpstream: true,
  mayMissCanary: true,
  checks: listChecks,
  askInPlan,
  appliesTo: ({ plan, subject }) => listAttempts(plan, subject).some(({ outcome }) => outcome),
  judge,
})

/** Each check first samples the table, because only the database knows which DDL has taken effect. */
function listChecks(plan: Plan): readonly Check[] {
  if (!plan.features.includes(CHECKED_WRITES) || plan.clients || isShown(plan)) return []
  const most = plan.features.includes(MODELLED_READS) ? LAKE_CHECKS_MAX : CHECKS_MAX
  const points = sampleEvenly(listWritePoints(plan).toReversed(), most).toReversed()
  return points.map(({ table, ...point }) => {
    const sql = `SELECT * FROM ${table} LIMIT ${SAMPLE_ROWS}`
    const check = {
      ...point,
      oracle: ORACLE,
      label: 'sample',
      about: table,
      statement: statement(sql),
    }
    const followUps = (outcome: Outcome): readonly Check[] => {
      const reads = chooseReads(plan, { check, outcome })
      return reads
        ? [{ ...check, label: 'scan', statement: statement(printComparison(reads)) }]
        : []
    }
    return { ...check, followUps }
  })
}

/** The choice depends only on the plan and the sample, so that it can be repeated for a finding. */
function chooseReads(plan: Plan, { check, outcome }: CheckRecord): ColumnReads | undefined {
  if (outcome?.kind !== 'rows') return undefined
  const limits = { canSort: controlsCheckpoints(plan), skipsText: hasCollations(plan) }
  return drawColumnReads(
    { table: check.about, sample: outcome, ...limits },
    diceOf(check.after * SAMPLE_ROWS + outcome.rows.length),
  )
}

/**
 * DuckDB answers ORDER BY with LIMIT wrongly after some checkpoints (docs/appendix/upstream-bugs.md).
 * If the server or a restart chose their time, the reference could not show that the bug is DuckDB's.
 */
function controlsCheckpoints({ features, steps }: Plan): boolean {
  const isOwnDatabase = features.includes(SCRATCH_DATABASE) || features.includes(MODELLED_READS)
  return isOwnDatabase && steps.every(({ kind }) => kind !== 'fault')
}

function isShown(plan: Plan): boolean {
  return listInPlan(ORACLE, plan).length > 0
}

function listComparisons(plan: Plan, history: History): readonly CheckRecord[] {
  return listCheckRecords(ORACLE, plan, history).filter(({ check }) => check.label === 'scan')
}

/** The comparisons, and the samples whose failure prevented one. */
function listAttempts(plan: Plan, history: History): readonly CheckRecord[] {
  return listCheckRecords(ORACLE, plan, history).filter(
    ({ check, outcome }) => check.label === 'scan' || outcome?.kind === 'error',
  )
}

/** Some servers send an error message as a row with one column. */
function isAnswer(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'rows' && outcome.columns.length > 1
}

/** A query whose result differs from that of the scan. */
interface Disagreement {
  readonly check: Check
  readonly name: string
  readonly pruned: string
  readonly scanned: string
  /** Both values, with their types. */
  readonly values: Rows
}

function listDisagreements(plan: Plan, history: History): readonly Disagreement[] {
  return listComparisons(plan, history).flatMap(({ check, outcome }) => {
    if (outcome?.kind !== 'rows' || !isAnswer(outcome)) return []
    const [row = []] = outcome.rows
    return outcome.columns.flatMap(({ name }, at) => {
      if (at % 2 === 1 || row[at] === row[at + 1]) return []
      const columns = outcome.columns.slice(at, at + 2)
      const values = { ...outcome, columns, rows: [row.slice(at, at + 2)] }
      return { check, name, pruned: row[at] ?? 'NULL', scanned: row[at + 1] ?? 'NULL', values }
    })
  })
}

/** Omits the queries that the reference gets wrong in the same way. Those are reported as upstream bugs. */
function listOwnDisagreements(
  { plan, reference, subject }: Evidence,
  profile?: Profile,
): readonly Disagreement[] {
  const identify = ({ check, name }: Disagreement): string =>
    `${check.after} ${check.about} ${name}`
  const upstream = new Map(listDisagreements(plan, reference).map((one) => [identify(one), one]))
  return listDisagreements(plan, subject).filter((one) => {
    const shared = upstream.get(identify(one))
    if (!shared) return true
    const rows = comparableRows(shared.values, one.values, profile?.types)
    const isSame = (at: number): boolean => rows.reference[0]?.[at] === rows.subject[0]?.[at]
    // If the scans differ because of volatile values, the same bug gives each side another result.
    return isSame(1) ? !isSame(0) : !readsVolatileColumn(plan, one.check)
  })
}

function readsVolatileColumn(plan: Plan, { statement: { sql } }: Check): boolean {
  const column = findScannedColumn(sql)?.toLowerCase()
  return (plan.volatileColumns ?? []).some((name) => name === column)
}

function judge(evidence: Evidence, profile: Profile): Verdict {
  const { plan, subject } = evidence
  // The step before a check is not the one at fault.
  const locate = ({ after }: Check): number | undefined => (isShown(plan) ? after : undefined)
  const own = listOwnDisagreements(evidence, profile)
  const mismatches = distinctBy(own, ({ check }) => check.about).map(
    ({ check, name, pruned, scanned }): Mismatch => ({
      kind: 'mismatch',
      mismatch: 'invariant',
      code: 'pruned-differs-from-scan',
      facts: { variant: name },
      stepIndex: locate(check),
      summary: 'a query and a full scan of its table give different results',
      reference: `${name}: ${scanned}`,
      subject: `${name}: ${pruned}`,
      ignored: [],
    }),
  )
  const internal = findInternalError(evidence)
  if (internal?.outcome)
    mismatches.push(buildInternalError(internal.outcome, locate(internal.check)))
  const attempts = listAttempts(plan, subject)
  const failed = attempts.filter(({ outcome }) => !isAnswer(outcome))
  const sharedCount = listDisagreements(plan, subject).length - own.length
  const gaps = [...failed.map(() => FAILED), ...Array<Gap>(sharedCount).fill(SHARED)]
  if (mismatches.length > 0 || failed.length < attempts.length) return verdictOf(mismatches, gaps)
  return { ...buildInconclusive('none of its queries gave a result', gaps), isOutOfScope: true }
}

const WHAT = 'a table check after a write'
const FAILED = buildGap('other', 'statement', WHAT, 'its query gave no result')
const SHARED = buildGap('known', 'statement', WHAT, 'it hits an upstream bug')

/** Finds an internal error that only a check got. If a step got one too, `differential` reports it. */
function findInternalError({ plan, reference, subject }: Evidence): CheckRecord | undefined {
  const find = (history: History): CheckRecord | undefined =>
    listComparisons(plan, history).find(({ outcome }) => outcome && isInternalError(outcome))
  const isReported =
    !isShown(plan) && subject.records.some((one) => one.outcomes.some(isInternalError))
  return isReported || find(reference) ? undefined : find(subject)
}

/** Offers the wrong query alone, and then the whole check. */
function askInPlan(evidence: Evidence): readonly Plan[] {
  const { plan, reference, subject } = evidence
  const [wrong] = listOwnDisagreements(evidence)
  const check = (wrong ?? findInternalError(evidence))?.check
  if (!check || isShown(plan)) return []
  const sample = [reference, subject]
    .flatMap((history) => listCheckRecords(ORACLE, plan, history))
    .filter(({ outcome }) => outcome?.kind === 'rows')
    .find((one) => one.check.after === check.after && one.check.about === check.about)
  const reads = sample && chooseReads(plan, sample)
  const pairs = reads?.pairs.filter(({ name }) => name === wrong?.name) ?? []
  const alone = reads && pairs.length > 0 ? [statement(printComparison({ ...reads, pairs }))] : []
  return [...alone, check.statement].map((one) => endWithCheck(plan, { ...check, statement: one }))
}
