import { expect, test } from 'vitest'
import { formatStandIn } from '../../../src/core/catalog-query.js'
import type { Outcome, Reply, Row } from '../../../src/core/outcome.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import { sendWithCatalogLookup } from '../../../src/execute/catalog-queries.js'
import { maskOtherNames } from '../../../src/execute/other-names.js'

const buildReply = (outcome: Outcome): Reply => ({ outcomes: [outcome], status: 'I' })
const buildRows = (...rows: readonly Row[]) => buildReply({ kind: 'rows', columns: [], rows })

function buildQuery(name: string, postgres: string, table = 't'): Statement {
  return statement(formatStandIn({ call: 'psql \\d', name, table }, 0), { postgres })
}

const LOOKUP = buildQuery('oid', 'SELECT oid')
const COLUMNS = buildQuery('columns', "SELECT '${oid}'")

/** Returns the last statement as it is sent, if every earlier one returned this cell. */
async function sendLast(statements: readonly Statement[], cell: string | null) {
  const stepIndex = statements.length - 1
  const records = statements.slice(0, -1).map((_, at) => ({
    stepIndex: at,
    session: 'a',
    invokedNs: 0n,
    completedNs: 0n,
    ...buildRows([cell]),
  }))
  let sent: Statement | undefined
  await sendWithCatalogLookup(
    { plan: planOfStatements(statements), stepIndex, records },
    async (step) => {
      sent = step?.kind === 'statement' ? step.statement : undefined
      return buildRows()
    },
  )
  return sent
}

test('a query gets the OID that its call looked up', async () => {
  expect((await sendLast([LOOKUP, COLUMNS], '16384'))?.postgres).toBe("SELECT '16384'")
  const bound = { ...COLUMNS, params: [{ type: 'SMALLINT', text: '${oid}' }] }
  expect((await sendLast([LOOKUP, bound], '4000000000'))?.params).toEqual([
    { type: 'BIGINT', text: '4000000000' },
  ])
})

test.each([
  ['no lookup', [COLUMNS], '1'],
  ['a lookup of another table', [buildQuery('oid', 'SELECT oid', 'u'), COLUMNS], '1'],
  ['DDL after the lookup', [LOOKUP, statement('DROP TABLE t'), COLUMNS], '1'],
  ['a NULL OID', [LOOKUP, COLUMNS], null],
  ['an OID that is not a number', [LOOKUP, COLUMNS], "1' OR '1"],
])('a query is not sent with %s', async (_, statements, cell) => {
  expect(await sendLast(statements, cell)).toBeUndefined()
})

const PLAN = planOfStatements([statement('CREATE TABLE "Größe 1" (k2 INTEGER)'), LOOKUP])

test("rows keep the case's names and lose all others", () => {
  const own = ['${schema}', 'Größe 1_pkey', 'PRIMARY KEY (k2)', 'character varying(20)', 't', null]
  expect(
    maskOtherNames(buildRows(own, ['payroll', 'payroll_pkey', '名簿', 'salary_2024']), PLAN),
  ).toEqual(buildRows(own, ['other1', 'other1_pkey', 'other2', 'other3_2024']))
})

test.each(['\n', ' '])('an error loses the names that DuckDB suggests after %j', (separator) => {
  const first = 'Table with name pg_policy does not exist!'
  const buildError = (message: string) =>
    buildReply({ kind: 'error', errorClass: 'catalog', message })
  expect(maskOtherNames(buildError(`${first}${separator}Did you mean "payroll"?`), PLAN)).toEqual(
    buildError(first),
  )
})
