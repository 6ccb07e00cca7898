import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import type { Evidence } from '../../../../src/core/history.js'
import type { Outcome, Row } from '../../../../src/core/outcome.js'
import { type Statement, statement } from '../../../../src/core/statement.js'
import type { Target } from '../../../../src/core/target.js'
import { executeOnTarget } from '../../../../src/execute/both-sides/one-side.js'
import { openDuckDBTarget } from '../../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'

const TABLE = `CREATE TABLE cars AS SELECT * FROM (VALUES
  ('red', 'Ada', 3, 1.5), ('red', 'Bob', 3, 2.5), ('red', 'Cid', 1, NULL),
  ('blue', 'Dot', 3, 0.5), ('blue', 'Eve', 2, 0.5), ('green', NULL, 7, 9.0)) AS v(colour, owner, doors, price)`

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-allowed-'))
let target: Target

beforeAll(async () => {
  target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
})

afterAll(async () => {
  await target.close()
  rmSync(directory, { recursive: true, force: true })
})

function run(steps: readonly Statement[]): Promise<Evidence> {
  const plan = {
    sessions: [{ name: 'a', node: 'any' as const }],
    steps: steps.map((one) => ({ kind: 'statement' as const, session: 'a', statement: one })),
    features: [],
  }
  const settings = {
    timeoutMs: 60_000,
    nowNs: () => 0n,
    nextScope: () => ({ schema: 'goldeneye_allowed_1' }),
  }
  const side = { scope: settings.nextScope(), settings, oracles: [differential], profile: duckdb }
  return executeOnTarget(plan, target, side).then((history) => ({
    plan,
    reference: history,
    subject: history,
  }))
}

/** Runs a query on the reference. `judge` returns the verdict for a subject that returns the given rows instead. */
async function ask(sql: string, more: Partial<Statement> = {}) {
  const evidence = await run([statement(TABLE), statement(sql, more)])
  const answer = evidence.reference.records[1]?.outcomes[0]
  expect(answer?.kind).toBe('rows')
  return {
    allowed: evidence.reference.records[1]?.allowed,
    rows: answer?.kind === 'rows' ? answer.rows : [],
    judge: (rows: readonly Row[]) => differential.judge(answeringWith(evidence, rows), duckdb),
  }
}

function answeringWith(evidence: Evidence, rows: readonly Row[]): Evidence {
  const records = evidence.subject.records.map((record, at) => {
    const outcomes = record.outcomes.map((one): Outcome => {
      return one.kind === 'rows' && at === 1 ? { ...one, rows } : one
    })
    return { ...record, outcomes }
  })
  return { ...evidence, subject: { ...evidence.subject, records } }
}

const CASES: readonly {
  readonly sql: string
  readonly right: readonly (readonly Row[])[]
  readonly wrong: readonly (readonly Row[])[]
}[] = [
  {
    sql: 'SELECT doors, owner FROM cars ORDER BY doors DESC LIMIT 2',
    right: [
      [
        ['7', null],
        ['3', 'Ada'],
      ],
      [
        ['7', null],
        ['3', 'Dot'],
      ],
    ],
    wrong: [
      [
        ['7', null],
        ['3', 'Eve'],
      ],
      [
        ['7', 'Ada'],
        ['3', 'Bob'],
      ],
    ],
  },
  {
    sql: 'SELECT doors, owner FROM cars ORDER BY doors DESC LIMIT 2 OFFSET 2',
    right: [
      [
        ['3', 'Ada'],
        ['3', 'Dot'],
      ],
      [
        ['3', 'Dot'],
        ['3', 'Bob'],
      ],
    ],
    wrong: [
      [
        ['3', 'Ada'],
        ['3', 'Ada'],
      ],
      [
        ['3', 'Ada'],
        ['3', 'Eve'],
      ],
    ],
  },
  {
    sql: 'SELECT owner FROM cars ORDER BY -doors OFFSET 1 ROWS FETCH FIRST 1 ROWS ONLY',
    right: [[['Ada']], [['Bob']], [['Dot']]],
    wrong: [[['Eve']], [[null]]],
  },
  {
    sql: 'SELECT colour, count(*) AS n FROM cars GROUP BY colour ORDER BY count(*) > 1 DESC LIMIT 1',
    right: [[['red', '3']], [['blue', '2']]],
    wrong: [[['blue', '3']], [['green', '1']]],
  },
  {
    sql: 'SELECT owner, doors FROM cars LIMIT 2;',
    right: [
      [
        ['Eve', '2'],
        ['Ada', '3'],
      ],
    ],
    wrong: [
      [
        ['Eve', '3'],
        ['Ada', '3'],
      ],
      [
        ['Ada', '3'],
        ['Ada', '3'],
      ],
    ],
  },
  {
    sql: 'SELECT DISTINCT ON (colour) colour, owner FROM cars ORDER BY colour, doors DESC',
    right: [
      [
        ['blue', 'Dot'],
        ['green', null],
        ['red', 'Ada'],
      ],
      [
        ['blue', 'Dot'],
        ['green', null],
        ['red', 'Bob'],
      ],
    ],
    wrong: [
      [
        ['blue', 'Dot'],
        ['green', null],
        ['red', 'Cid'],
      ],
      [
        ['blue', 'Eve'],
        ['green', null],
        ['red', 'Ada'],
      ],
    ],
  },
  {
    sql: 'SELECT colour, any_value(owner) AS x, max(doors) AS m FROM cars GROUP BY colour',
    right: [
      [
        ['red', 'Cid', '3'],
        ['green', null, '7'],
        ['blue', 'Eve', '3'],
      ],
    ],
    wrong: [
      [
        ['red', 'Eve', '3'],
        ['green', null, '7'],
        ['blue', 'Dot', '3'],
      ],
    ],
  },
  {
    sql: 'SELECT first(price) AS x, last(owner) FILTER (WHERE doors = 3) AS y FROM cars',
    right: [[[null, 'Dot']], [['9.0', 'Ada']]],
    wrong: [[['9.1', 'Dot']], [['1.5', 'Eve']]],
  },
  {
    sql: 'SELECT colour, arg_max(owner, doors) AS x FROM cars GROUP BY ALL ORDER BY colour',
    right: [
      [
        ['blue', 'Dot'],
        ['green', null],
        ['red', 'Bob'],
      ],
    ],
    wrong: [
      [
        ['blue', 'Eve'],
        ['green', null],
        ['red', 'Bob'],
      ],
      [
        ['blue', 'Dot'],
        ['green', null],
        ['red', 'Cid'],
      ],
    ],
  },
  {
    sql: 'SELECT mode(price) AS x, min_by(colour, price) AS y FROM cars',
    right: [[['0.5', 'blue']]],
    wrong: [[['2.5', 'blue']], [['0.5', 'red']]],
  },
  {
    sql: 'SELECT owner, row_number() OVER (ORDER BY doors) AS n FROM cars WHERE doors < 7',
    right: [
      [
        ['Cid', '1'],
        ['Eve', '2'],
        ['Bob', '3'],
        ['Ada', '4'],
        ['Dot', '5'],
      ],
    ],
    wrong: [
      [
        ['Cid', '2'],
        ['Eve', '1'],
        ['Bob', '3'],
        ['Ada', '4'],
        ['Dot', '5'],
      ],
      [
        ['Cid', '1'],
        ['Eve', '2'],
        ['Bob', '3'],
        ['Ada', '3'],
        ['Dot', '5'],
      ],
    ],
  },
]

test.each(CASES)('$sql', async ({ sql, right, wrong }) => {
  const { judge, rows } = await ask(sql)
  expect(judge(rows).kind).toBe('agree')
  expect(right.map((other) => judge(other))).toEqual(
    right.map(() => expect.objectContaining({ kind: 'agree' })),
  )
  expect(wrong.map((other) => judge(other).kind)).toEqual(wrong.map(() => 'mismatch'))
})

test.each([
  ['LIMIT 1', '(Zoe) is not the only row that can appear at this position'],
  ['LIMIT 1 OFFSET 1', '(Zoe) is none of the 3 rows that can appear at this position'],
])('%s: %s', async (cut, summary) => {
  const { judge } = await ask(`SELECT owner FROM cars ORDER BY doors DESC ${cut}`)
  expect(judge([['Zoe']])).toMatchObject({ summary })
})

test('a parameter is sent with the additional queries', async () => {
  const params = [{ type: 'INTEGER', text: '3' }]
  const sql = 'SELECT owner FROM cars WHERE doors = $1::INTEGER LIMIT 1'
  const { judge } = await ask(sql, { params, delivery: 'extended' })
  expect([judge([['Dot']]).kind, judge([['Eve']]).kind]).toEqual(['agree', 'mismatch'])
})

test('a tie with more rows than are read is compared by its keys, and the report says so', async () => {
  const { allowed, judge } = await ask(
    'SELECT 1 AS k, i AS v FROM range(20000) r(i) ORDER BY k LIMIT 1',
  )
  expect(allowed).toBeUndefined()
  const verdict = judge([['1', '99999']])
  expect(verdict.kind).toBe('agree')
  expect(verdict.ignored).toMatchObject([
    { extent: 'column', what: 'values of column v in the rows at the LIMIT or OFFSET boundary' },
  ])
  expect(judge([['2', '0']]).kind).toBe('mismatch')
})

test('additional queries draw no numbers from a sequence', async () => {
  const { reference } = await run([
    statement('CREATE SEQUENCE numbers'),
    statement("CREATE VIEW drawn AS SELECT nextval('numbers') AS n FROM range(3)"),
    statement('SELECT n FROM drawn LIMIT 1'),
    statement('SELECT n FROM drawn LIMIT 1'),
  ])
  expect(reference.records.map(({ allowed }) => allowed)).toEqual(Array(4).fill(undefined))
})

test.each([
  'sum(doors) OVER (PARTITION BY doors ROWS UNBOUNDED PRECEDING) AS x FROM cars',
  'sum(doors) OVER (ORDER BY doors DESC ROWS 1 PRECEDING) AS x, doors FROM cars ORDER BY x',
  'count(*) OVER (ROWS BETWEEN CURRENT ROW AND 2 FOLLOWING) AS x FROM cars',
  'max(doors) OVER (PARTITION BY colour ORDER BY doors ROWS 1 PRECEDING) AS x, colour FROM cars',
])('compares the values of a ROWS frame whose tied rows are equal: %s', async (query) => {
  const { rows, judge } = await ask(`SELECT ${query}`)
  expect(judge(query.endsWith('BY x') ? rows : rows.toReversed()).kind).toBe('agree')
  expect(judge(rows.map((row) => row.with(0, rows[0]?.[0] ?? null))).kind).toBe('mismatch')
})

test.each([
  'sum(doors) OVER (PARTITION BY colour ROWS UNBOUNDED PRECEDING) FROM cars',
  'sum(doors) OVER (ORDER BY doors ROWS UNBOUNDED PRECEDING), owner FROM cars',
  'count(*) OVER (ORDER BY colour ROWS doors PRECEDING) FROM cars',
  'count(*) FILTER (doors > 2) OVER (ORDER BY colour ROWS 1 PRECEDING) FROM cars',
])('does not fix the values of a ROWS frame whose tied rows differ: %s', async (query) => {
  expect((await ask(`SELECT ${query}`)).allowed?.parts).toBeUndefined()
})
