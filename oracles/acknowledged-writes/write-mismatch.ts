import {
  type AnsweredWrite,
  type Described,
  type Mismatch,
  splitStatements,
} from '../../src/building-blocks.js'

interface BothSides {
  readonly right: string
  readonly found: string
  readonly write?: AnsweredWrite
}

/** Builds a mismatch for a write. `right` is the expected result and `found` the actual one. */
export function buildWriteMismatch(
  mismatch: Mismatch['mismatch'],
  described: Described,
  { right, found, write }: BothSides,
): Mismatch {
  const reference = write ? `${right}\n${write.session} sent ${formatSentWrite(write)}` : right
  const about = { mismatch, stepIndex: undefined, ...described }
  return { kind: 'mismatch', ...about, reference, subject: found, ignored: [] }
}

function formatSentWrite({ request: { statement }, at }: AnsweredWrite): string {
  const sql = splitStatements(statement.sql)[at]?.text ?? statement.sql
  const values = statement.params.map(({ text }) => text ?? 'NULL')
  return values.length === 0 ? sql : `${sql} with ${values.join(', ')}`
}
