import { convertSqlLogicTest } from '../../../../../src/cases/import/sqllogictest/convert.js'

/** Returns a file's statements with their lines and sessions, and the skipped ones. */
export function parseTestFile(text: string, fileName: string) {
  const { case: found, lines, skipped } = convertSqlLogicTest(text, fileName)
  const steps = found.plan.steps.flatMap((step, at) =>
    step.kind === 'statement'
      ? [{ line: lines[at], session: step.session, sql: step.statement.sql }]
      : [],
  )
  return { steps, skipped }
}
