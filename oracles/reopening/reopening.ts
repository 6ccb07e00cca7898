import {
  defineOracle,
  describeOutcome,
  diffRows,
  distinctBy,
  type Evidence,
  isSuccess,
  listResetSessions,
  type Mismatch,
  type Outcome,
  type Rows,
  statementAt,
  summarizeSides,
  verdictOf,
} from '../../src/building-blocks.js'
import { DatabaseFiles } from './database-files.js'

export const reopening = defineOracle({
  name: 'reopening',
  summary: 'Table contents survive a checkpoint, reopening the database file, and WAL replay.',
  judgesSubjectAlone: true,
  reportsUpstream: true,
  mayMissCanary: true,
  appliesTo: (evidence) => listObservations(evidence).length > 0,
  judge: (evidence) => verdictOf(listMismatches(evidence)),
})

/** A damaged table or file stays damaged, so each statement reports each anomaly once. */
function listMismatches(evidence: Evidence): readonly Mismatch[] {
  return distinctBy(
    listObservations(evidence).flatMap(judgeObservation),
    ({ code, stepIndex }) => `${code} ${statementAt(evidence.plan, stepIndex)?.sql}`,
  )
}

/** The result of reopening a file or, with `before`, of reading a table again. */
interface Observation {
  readonly stepIndex: number
  readonly outcome: Outcome
  readonly before?: Rows
}

const READ = /^SELECT \* FROM \$\{db:\w+\}(?:\.(?:\w+|"(?:[^"]|"")[^"]*(?:""[^"]*)*"))+$/

function listObservations({ plan, subject, concurrent }: Evidence): readonly Observation[] {
  if (concurrent) return []
  const observations: Observation[] = []
  const files = new DatabaseFiles()
  const reads = new Map<string, Rows>()
  const busy = new Set<string>()
  // A view may return different rows each time.
  let views = ''
  let isDetached = false
  for (const {
    stepIndex,
    session,
    outcomes: [outcome],
    status,
  } of subject.records) {
    const { sql = '', delivery } = statementAt(plan, stepIndex) ?? {}
    const isQuiet = busy.size === 0
    if (/^CREATE\b[\w\s]*?\bVIEW\b/i.test(sql)) views += `${sql.split(/\sAS\s/i, 1)[0]} `
    const isRead =
      READ.test(sql) && delivery === 'simple' && !views.includes(`${sql.split('.').at(-1)} `)
    if (outcome && isQuiet && isRead && !isDetached) {
      const before = reads.get(`${session} ${sql}`)
      if (before) observations.push({ stepIndex, outcome, before })
      if (outcome.kind === 'rows') reads.set(`${session} ${sql}`, outcome)
      continue
    }
    if (outcome && isQuiet && files.isReopening(sql)) observations.push({ stepIndex, outcome })
    const isKept = isSuccess(outcome) && files.follow(sql)
    if (/^(?:AT|DE)TACH/.test(sql)) isDetached = sql.startsWith('DETACH')
    // Only the copies of a crash image run in a transaction. Any other may hide or commit writes.
    const isOwnTransaction = busy.size === 1 && busy.has(session) && /^(?:COPY|COMMIT)/.test(sql)
    if (!isKept || !(isQuiet || isOwnTransaction)) {
      files.forget()
      reads.clear()
      isDetached = false
    }
    if (status === 'T' || status === 'E') busy.add(session)
    else if (plan.steps[stepIndex]?.kind === 'statement') busy.delete(session)
    for (const name of listResetSessions(plan.steps[stepIndex], subject.records[stepIndex]))
      busy.delete(name)
  }
  return observations
}

function judgeObservation({ stepIndex, outcome, before }: Observation): readonly Mismatch[] {
  const common = { kind: 'mismatch', mismatch: 'invariant', stepIndex, ignored: [] } as const
  if (outcome.kind === 'error' && outcome.errorClass !== 'not-sent' && !outcome.isUnread) {
    const summary = before
      ? 'a table cannot be read after a checkpoint or reopening'
      : 'a database file cannot be reopened'
    const code = before ? 'stored-table-unreadable' : 'reopen-failed'
    const facts = { variant: outcome.errorClass, ...summarizeSides(undefined, outcome) }
    return [
      { ...common, code, facts, summary, reference: 'no error', subject: describeOutcome(outcome) },
    ]
  }
  if (!before || outcome.kind !== 'rows') return []
  const diff = diffRows(before.rows, outcome.rows, false)
  if (diff.kind === 'same' || diff.kind === 'order') return []
  return [
    {
      ...common,
      code: 'stored-rows-changed',
      summary: 'a table has different rows after a checkpoint or reopening',
      reference: describeOutcome({ ...before, rows: diff.onlyReference }),
      subject: describeOutcome({ ...outcome, rows: diff.onlySubject }),
    },
  ]
}
