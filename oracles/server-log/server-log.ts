import {
  buildGap,
  defineOracle,
  type Evidence,
  type Gap,
  isSuccess,
  type Mismatch,
  type ServerReport,
  type StepRecord,
  statementsOf,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'

/**
 * Runs before all other oracles, because the server's own report may explain a lost connection or a
 * wrong result.
 */
export const serverLog = defineOracle({
  name: 'server-log',
  summary: 'The server log contains no sanitizer report, panic or failed assertion.',
  judgesSubjectAlone: true,
  readsLog: true,
  mayMissCanary: true,
  appliesTo: ({ subject }) => subject.records.some(({ reports }) => reports !== undefined),
  judge: judgeServerLog,
})

function judgeServerLog({ plan, subject }: Evidence): Verdict {
  const texts = statementsOf(plan).map(({ sql }) => sql)
  const ignored: Gap[] = []
  const mismatches = subject.records.flatMap((record) =>
    (record.reports ?? []).flatMap((report): readonly Mismatch[] => {
      const because = explainIgnoredReport(report, record, texts)
      if (because === undefined) return [buildServerLogMismatch(report, record)]
      ignored.push(buildGap('tolerated', 'cell', `a line of the server's log`, because))
      return []
    }),
  )
  return verdictOf(mismatches, ignored)
}

function buildServerLogMismatch({ name, text }: ServerReport, { stepIndex }: StepRecord): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: 'server-report',
    stepIndex,
    code: 'server-report',
    facts: { variant: name },
    summary: name,
    reference: 'nothing in the log',
    subject: text,
    ignored: [],
  }
}

/**
 * Explains why a log line that looks like a report should be ignored. Returns undefined for a real
 * report.
 */
function explainIgnoredReport(
  { line }: ServerReport,
  { outcomes }: StepRecord,
  texts: readonly string[],
): string | undefined {
  if (texts.some((sql) => sql.includes(line))) return 'it is part of a logged statement'
  // Standalone DuckDB raises internal errors too. Other oracles compare the errors that reach the client.
  const isTold = line.startsWith('INTERNAL Error') && outcomes.some((one) => !isSuccess(one))
  return isTold ? 'the client received the same message' : undefined
}
