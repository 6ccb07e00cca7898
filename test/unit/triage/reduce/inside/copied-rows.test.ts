import { expect, test } from 'vitest'
import type { Case } from '../../../../../src/core/case.js'
import { type CopyData, statement } from '../../../../../src/core/statement.js'
import { copyBytes } from '../../../../../src/sql/copy-data.js'
import { copyRows } from '../../../../../src/wire/client/copy-writer.js'
import { reduceWhile } from '../reduce-while.js'

const ROWS = Array.from({ length: 20 }, (_, at) => [
  { type: 'INTEGER', text: String(at) },
  { type: 'VARCHAR', text: at === 7 ? 'the\n"one", \\ it\tis' : at % 3 === 0 ? null : '' },
  { type: 'BIGINT', text: '5' },
])

const COPY = 'COPY t (a, b, c) FROM STDIN'

/** Returns the COPY data of the case's first step. */
function dataIn({ plan }: Case): CopyData | undefined {
  const [step] = plan.steps
  return step?.kind === 'statement' ? step.statement.copyData : undefined
}

test.each([
  ['text', `${String.raw`the\n"one", \\ it\tis`}\n`],
  ['csv', '"the\n""one"", \\ it\tis"\n'],
  ['binary', undefined],
] as const)('reduces a COPY in %s format to one row and one column', async (format, left) => {
  const copyData = copyRows(format, ROWS)
  const sql = `${COPY} (FORMAT ${format})`
  const steps = [
    { kind: 'statement' as const, session: 'a', statement: statement(sql, { copyData }) },
  ]
  const original: Case = {
    header: { oracle: 'differential' },
    plan: { sessions: [{ name: 'a', node: 'any' }], steps, features: [] },
  }
  const holds = async (one: Case) => copyBytes(dataIn(one)).includes('one')
  const result = await reduceWhile(original, holds, {
    maxExecutions: 10_000,
    shouldStop: () => false,
  })
  const [, wanted] = ROWS[7] ?? []
  const expected =
    left === undefined ? copyRows('binary', [wanted ? [wanted] : []]) : { text: left }
  expect(dataIn(result.case)).toEqual(expected)
  expect(result.minimal).toBe(true)
})
