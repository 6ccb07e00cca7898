import { describe, expect, test } from 'vitest'
import { type Misbehavior, rewrite } from '../../../../bench/sensitivity/misbehavior.js'
import { useMisbehavingServer } from '../../bench/misbehaving.js'

const ACCOUNTS = `CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 200), (3, 300), (4, 400), (5, 500);
`
const QUERY = /^SELECT id, bal FROM/
const addOne: Misbehavior = { match: QUERY, act: rewrite('bal FROM', 'bal + 1 AS bal FROM') }

const inTransaction = (sql: string): string => `${ACCOUNTS}BEGIN;\n${sql};\nCOMMIT;\n`

function listValueGaps(server: Awaited<ReturnType<typeof useMisbehavingServer>>): string[] {
  return server.listGaps().flatMap(({ what }) => (/^values|contents/.test(what) ? what : []))
}

describe('a LIMIT inside a transaction', () => {
  test.each(['WHERE id = 2 LIMIT 1', 'ORDER BY id LIMIT 1'])(
    'does not hide the values: %s',
    async (tail) => {
      const text = inTransaction(`UPDATE acct SET bal = bal + 5;\nSELECT id, bal FROM acct ${tail}`)
      const server = await useMisbehavingServer({ text })
      await server.replay(0)
      expect(listValueGaps(server)).toEqual([])
      await server.replay(1, addOne)
      await server.stream(1, addOne)
    },
  )

  test('may return any valid row, and a wrong one is a regression', async () => {
    const text = inTransaction('SELECT id, bal FROM acct LIMIT 1')
    const server = await useMisbehavingServer({ text })
    const other: Misbehavior = { match: QUERY, act: rewrite('LIMIT', 'ORDER BY id DESC LIMIT') }
    await server.stream(0, other)
    await server.record(1)
    await server.run('check --strict', 0, other)
    await server.run('check --strict', 1, addOne)
  })

  test('may have its offset in a parameter', async () => {
    const text = inTransaction(
      'SELECT id, bal FROM acct LIMIT $1 OFFSET $2 \\bind 1 0 \\g\nSELECT 1',
    )
    const server = await useMisbehavingServer({ text })
    await server.replay(0)
    await server.replay(1, addOne)
  })

  const FAILS_LATER = "CASE WHEN id = 1 THEN '1' ELSE 'x' END::INT AS n FROM acct"

  test('that fails without its LIMIT is a gap, beside which a bug still fails', async () => {
    const text = inTransaction(
      `SELECT ${FAILS_LATER} LIMIT 1;\nUPDATE acct SET bal = 7;\nSELECT id, bal FROM acct LIMIT 1`,
    )
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(0)).toContain('100% executed on both')
    expect(listValueGaps(server)).toEqual(['row contents'])
    await server.replay(1, addOne)
    await server.stream(0)
    await server.stream(1, addOne)
  })

  test('over a view that fails without it accuses nobody', async () => {
    const text = inTransaction(`CREATE VIEW v AS SELECT ${FAILS_LATER};\nSELECT n FROM v LIMIT 1`)
    const server = await useMisbehavingServer({ text })
    await server.replay(0)
    expect((await server.stream(3)).conclusion).toContain('fails without its LIMIT')
  })
})

describe('a cursor', () => {
  const declare = (tail: string): string =>
    inTransaction(
      `DECLARE c CURSOR FOR SELECT id, bal FROM acct ${tail};\n${'FETCH 2 FROM c;\n'.repeat(3)}CLOSE c`,
    )
  /** Makes the server's cursor return the rows with these ids, in this order. */
  const returnIds = (...ids: number[]): Misbehavior => ({
    match: QUERY,
    act: ({ execute }) =>
      execute(`SELECT id, id * 100 AS bal FROM (VALUES (${ids.join('), (')})) AS v(id)`),
  })

  test('without an order may return its rows in any order, but each only once', async () => {
    const server = await useMisbehavingServer({ text: declare('') })
    expect(await server.replay(0, returnIds(5, 3, 1, 2, 4))).toContain('100% executed on both')
    expect(listValueGaps(server)).toEqual([])
    await server.replay(1, addOne)
    await server.stream(1, addOne)
    expect(await server.replay(1, returnIds(1, 2, 3, 4, 1))).toContain('in an earlier page')
  })

  test('with ties may order them freely, but not repeat a page', async () => {
    const server = await useMisbehavingServer({ text: declare('ORDER BY bal > 400') })
    await server.record(1)
    await server.run('check --strict', 0, returnIds(4, 2, 3, 1, 5))
    await server.run('check --strict', 1, returnIds(1, 2, 1, 2, 5))
    await server.replay(1, returnIds(5, 1, 2, 3, 4))
  })

  test('may return equal rows, and a row again after it has moved back', async () => {
    const text = inTransaction(`DECLARE c SCROLL CURSOR FOR SELECT id % 2 AS odd FROM acct;
FETCH 2 FROM c;\nFETCH 3 FROM c;\nFETCH ABSOLUTE 1 FROM c;\nFETCH ALL FROM c;\nCLOSE c;
DECLARE c CURSOR FOR SELECT id FROM acct;\nFETCH 1 FROM c;\nCLOSE c;
DECLARE c CURSOR FOR SELECT id FROM acct;\nMOVE 1 IN c;\nFETCH 1 FROM c`)
    const server = await useMisbehavingServer({ text })
    const last = /^SELECT id FROM \S+$/
    const swap = { match: last, nth: 2, act: rewrite(/$/, ' ORDER BY abs(id - 2), id') }
    expect(await server.replay(0, swap)).toContain('100% executed on both')
  })

  test('with a LIMIT of its own keeps its order, and may choose among ties', async () => {
    const server = await useMisbehavingServer({ text: declare('ORDER BY id > 1 LIMIT 3') })
    expect(await server.replay(0, returnIds(1, 5, 4))).toContain('100% executed on both')
    await server.replay(1, returnIds(5, 1, 4))
    await server.replay(1, returnIds(1, 5, 5))
  })

  test.each(['ORDER BY id', ''])('has every value compared in many pages: %s', async (order) => {
    const text = `CREATE TABLE acct AS SELECT i AS id, i AS bal FROM range(12000) AS r(i);
BEGIN;\nDECLARE c CURSOR FOR SELECT id, bal FROM acct ${order};\n${'FETCH 1000 FROM c;\n'.repeat(13)}COMMIT;\n`
    const server = await useMisbehavingServer({ text })
    await server.replay(0)
    expect(listValueGaps(server)).toEqual([])
    const atEdge = { match: QUERY, act: rewrite('bal FROM', 'nullif(bal, 11000) AS bal FROM') }
    await server.replay(1, atEdge)
    await server.stream(1, atEdge)
  })

  test('WITH HOLD outlasts a later ROLLBACK, and CLOSE ALL is sent', async () => {
    const held = 'DECLARE c CURSOR WITH HOLD FOR SELECT id, bal FROM acct;\n'
    const text = `${ACCOUNTS}${held}BEGIN;\nROLLBACK;\nFETCH 2 FROM c;\nCLOSE ALL;\n${held}`
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(0)).toContain('8 statements (100% executed on both)')
    await server.replay(1, addOne)
  })

  test.each([
    'BEGIN;\nDECLARE c CURSOR WITH HOLD FOR SELECT id FROM acct;\nROLLBACK;',
    'DECLARE c CURSOR FOR SELECT id FROM acct;',
    "DECLARE c CURSOR WITH HOLD FOR SELECT to_char(id, '9') FROM acct;",
  ])('whose FETCH is skipped is inconclusive: %s', async (before) => {
    const text = `${ACCOUNTS}SELECT id FROM acct FOR UPDATE;\n${before}\nFETCH 2 FROM c;\n`
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(3)).toMatch(/not tested[\s\S]*FETCH\s+2/)
    await server.stream(3)
  })

  test('FOR UPDATE is compared', async () => {
    const server = await useMisbehavingServer({ text: declare('FOR UPDATE') })
    expect(await server.replay(0)).toContain('9 statements (100% executed on both)')
    await server.replay(1, addOne)
    await server.stream(0)
  })

  test('whose DECLARE is translated has its FETCH translated too', async () => {
    const text = inTransaction(
      'DECLARE c CURSOR FOR SELECT id, bal FROM acct WHERE id > $1 \\bind 1 \\g\nFETCH 2 FROM c',
    )
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(0)).toContain('translated: 2 statements')
    await server.replay(1, addOne)
  })
})

describe('an untyped array parameter', () => {
  const trace = (...conditions: readonly (readonly [sql: string, text: string])[]) => ({
    extension: 'jsonl',
    text: [
      ...ACCOUNTS.split(';\n', 2).map((sql) => ({ sql })),
      ...conditions.map(([sql, text]) => ({
        sql: `SELECT id, bal FROM acct WHERE ${sql}`,
        delivery: 'extended',
        params: [{ text }],
      })),
    ]
      .map((one) => `${JSON.stringify({ kind: 'sql', session: 's', ...one })}\n`)
      .join(''),
  })

  test('is compared in = ANY and <> ALL', async () => {
    const server = await useMisbehavingServer(
      trace(['id = ANY($1)', '{"1","2"}'], ['id<>ALL($1)', '{1,NULL}'], ['id = ANY($1)', '{}']),
    )
    expect(await server.replay(0)).toContain('5 statements (100% executed on both)')
    await server.replay(1, { ...addOne, match: /= ANY\(\$1\)/ })
    await server.stream(1, addOne)
  })

  test('that only the translation cannot read is no finding, but a bug beside it is', async () => {
    const server = await useMisbehavingServer(trace(['id > ANY($1)', '{1,2}'], ['id = $1', '1']))
    expect(await server.replay(3)).toMatch(/only\s+its\s+translation\s+fails/)
    await server.replay(1, { ...addOne, match: /id = \$1/ })
  })
})

test('an error about the data is expected of the original too', async () => {
  const text = `${ACCOUNTS}INSERT INTO acct VALUES ($1, 1) \\bind 1 \\g\nSELECT id FROM acct;\n`
  const server = await useMisbehavingServer({ text })
  await server.replay(1, { match: /\(\$1, 1\)/, act: rewrite(/$/, ' ON CONFLICT DO NOTHING') })
})

test('DROP TABLE of several tables drops all or none', async () => {
  const text = `${ACCOUNTS}DROP TABLE acct, missing;\nSELECT id, bal FROM acct;\n`
  const server = await useMisbehavingServer({ text })
  await server.replay(0)
  await server.replay(1, addOne)
  await server.replay(1, { match: /^ROLLBACK$/, act: rewrite('ROLLBACK', 'COMMIT') })
})
