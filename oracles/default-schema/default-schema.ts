import {
  type Check,
  type CheckRecord,
  defineOracle,
  type Evidence,
  type History,
  isSuccess,
  type Mismatch,
  type Plan,
  splitStatements,
  statement,
  statementKind,
  verdictOf,
} from '../../src/building-blocks.js'

const ORACLE = 'default-schema'
const FUNCTIONS = ['current_database()', 'current_schema()']
const QUERY = statement(`SELECT ${FUNCTIONS.join(', ')}`)
const ASKS_ITSELF = /\bcurrent_(?:database|schema)\b/i

/**
 * The guard qualifies names to protect the user's tables, so a script's own statements succeed even if
 * the server ignores its USE. This oracle asks the session where it is instead.
 */
export const defaultSchema = defineOracle({
  name: ORACLE,
  summary: 'After USE or SET search_path, the session is in that database and schema.',
  mayMissCanary: true,
  hasFixedChecks: true,
  checks: (plan) => (plan.clients ? [] : listChecks(plan)),
  appliesTo: (evidence) => listComparisons(evidence).length > 0,
  judge: (evidence) => {
    const wrong = listComparisons(evidence).find(({ expected, actual }) => expected !== actual)
    return verdictOf(wrong ? [buildMismatch(wrong)] : [])
  },
})

/** A check is skipped inside a transaction, so the session is also asked after its last statement. */
function listChecks({ steps }: Plan): readonly Check[] {
  const sent = steps.flatMap((step, after) =>
    step.kind === 'statement' ? { after, session: step.session, sql: step.statement.sql } : [],
  )
  if (sent.some(({ sql }) => ASKS_ITSELF.test(sql))) return []
  const changes = sent.filter(({ sql }) => changesDefaultSchema(sql))
  const lastOfSession = new Map(sent.map((one) => [one.session, one]))
  const ends = changes.flatMap(({ session }) => lastOfSession.get(session) ?? [])
  return [...new Set([...changes, ...ends])]
    .sort((one, other) => one.after - other.after)
    .map(({ after, session }) => ({
      oracle: ORACLE,
      label: 'default schema',
      about: '',
      after,
      session,
      statement: QUERY,
    }))
}

function changesDefaultSchema(sql: string): boolean {
  if (!/\b(?:use|search_path|schema)\b/i.test(sql)) return false
  return splitStatements(sql).some(({ text }) => {
    const kind = statementKind(text)
    return kind === 'USE' || (kind.startsWith('SET') && /\b(?:search_path|schema)\b/i.test(text))
  })
}

interface Comparison {
  readonly check: Check
  readonly call: string
  readonly expected: string
  readonly actual: string | null | undefined
}

/** Only the case's own databases and schemas have the same names on both sides. */
function listComparisons(evidence: Evidence): readonly Comparison[] {
  const { reference, subject } = evidence
  const expectedRows = new Map(listResults(reference).map((one) => [one.check.after, one.row]))
  const differsFrom = findDifferentOutcome(reference, subject)
  return listResults(subject)
    .filter(({ check }) => check.after < differsFrom && followsChange(check, evidence))
    .flatMap(({ check, row }) =>
      FUNCTIONS.flatMap((call, at) => {
        const expected = expectedRows.get(check.after)?.[at]
        return expected?.includes('${') ? { check, call, expected, actual: row[at] } : []
      }),
    )
}

/** If every change failed or was not sent, the session is where it started, which need not be the case's schema. */
function followsChange({ after, session }: Check, { plan, subject }: Evidence): boolean {
  return subject.records.some(({ stepIndex, outcomes }) => {
    const step = plan.steps[stepIndex]
    if (stepIndex > after || step?.kind !== 'statement' || step.session !== session) return false
    return outcomes.some(isSuccess) && changesDefaultSchema(step.statement.sql)
  })
}

function listResults({ checks = [] }: History) {
  return checks.flatMap(({ check, outcome }: CheckRecord) =>
    check.oracle === ORACLE && outcome?.kind === 'rows'
      ? { check, row: outcome.rows[0] ?? [] }
      : [],
  )
}

/** After a statement that succeeded on only one side, the sessions may differ for that reason. */
function findDifferentOutcome(reference: History, subject: History): number {
  const record = subject.records.find(
    ({ outcomes, stepIndex }) =>
      outcomes.every(isSuccess) !== reference.records[stepIndex]?.outcomes.every(isSuccess),
  )
  return record?.stepIndex ?? Infinity
}

function buildMismatch({ check, call, expected, actual }: Comparison): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: 'leak',
    code: 'session-state-lost',
    facts: { variant: 'new default schema' },
    stepIndex: check.after,
    summary: 'a session does not see its new default schema',
    reference: `${call} is ${expected}`,
    subject: `${call} is ${actual ?? 'NULL'}`,
    ignored: [],
  }
}
