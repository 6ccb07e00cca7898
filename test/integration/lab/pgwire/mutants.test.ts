import { afterAll, beforeAll, expect, test } from 'vitest'
import type { MutantName } from '../../../../src/mutants/mutants.js'
import { cancelUntil } from '../../../cancel-until.js'
import {
  bind,
  cellsOf,
  describeMessage,
  execute,
  message,
  parse,
  query,
  RawClient,
  startTestServer,
  summarised,
  sync,
  type TestServer,
} from '../../../unit/lab/pgwire/harness.js'

/** The mutants for new connections. Tests change this set, as the lab does. */
const mutations = new Set<MutantName>()
let server: TestServer

beforeAll(async () => {
  server = await startTestServer({}, mutations)
})
afterAll(() => server.close())

/** Summarizes the responses up to the next ReadyForQuery, including cell values. */
async function answer(client: RawClient): Promise<string> {
  const frames = await client.until('Z')
  return frames
    .map((frame) => {
      if (frame.type === 'D') return `D:${cellsOf(frame).map(String)}`
      if (frame.type === 'd') return `d:${JSON.stringify(frame.body.toString())}`
      if (frame.type === 'T') return `T:${frame.body.readUInt16BE(0)}`
      return summarised(frame)
    })
    .join(' ')
}

const HUNDRED = Buffer.from('0000000000000064', 'hex')

/** A COPY FROM STDIN into the table `copied` (a int, b varchar), and a query that reads it. */
function copied(options: string, ...data: readonly Buffer[]): Shown['sent'] {
  const messages = data.map((bytes) => message('d', (writer) => writer.bytes(bytes)))
  const done = message('c', () => undefined)
  return [
    [query('create or replace table copied (a int, b varchar)')],
    [query(`copy copied from stdin ${options}`), ...messages, done],
    [query('select a, b from copied order by a')],
  ]
}

/** Binary rows: the header, the row (NULL, NULL), the end. */
const TWO_NULLS = Buffer.from(
  `${Buffer.from('PGCOPY\n\xff\r\n\0', 'latin1').toString('hex')}0000000000000000` +
    '0002ffffffffffffffffffff',
  'hex',
)
const UMLAUT = Buffer.from('1\tä\n')
const ONE_ROW = 'C:SELECT 1 Z:I'

interface Shown {
  readonly mutant: MutantName
  /**
   * Requests to send in order, each a simple query or ending with a Sync. Only the last response is
   * checked.
   */
  readonly sent: readonly (readonly Uint8Array[])[]
  readonly right: string
  readonly wrong: string
}

const SHOWN: readonly Shown[] = [
  {
    mutant: 'described-unasked',
    sent: [
      [parse('select 1', 's'), sync],
      [bind({ statement: 's' }), execute(), sync],
    ],
    right: `2 D:1 ${ONE_ROW}`,
    wrong: `2 T:1 D:1 ${ONE_ROW}`,
  },
  {
    mutant: 'backslash-n-as-null',
    sent: [[query(String.raw`select '\N'`)]],
    right: String.raw`T:1 D:\N ${ONE_ROW}`,
    wrong: `T:1 D:null ${ONE_ROW}`,
  },
  {
    mutant: 'one-sqlstate',
    sent: [[query('select nope')]],
    right: 'E:42703 Z:I',
    wrong: 'E:P0001 Z:I',
  },
  {
    mutant: 'errors-as-not-supported',
    sent: [[query('select nope')]],
    right: 'E:42703 Z:I',
    wrong: 'E:0A000 Z:I',
  },
  {
    mutant: 'any-value-of-another-group',
    sent: [
      [query('select a, any_value(b) from (values (1, 5), (2, 6)) t(a, b) group by a order by a')],
    ],
    right: 'T:2 D:1,5 D:2,6 C:SELECT 2 Z:I',
    wrong: 'T:2 D:1,6 D:2,5 C:SELECT 2 Z:I',
  },
  {
    mutant: 'limit-row-from-another-tie',
    sent: [[query('select a, b from (values (1, 5), (2, 6), (2, 7)) t(a, b) order by a limit 2')]],
    right: 'T:2 D:1,5 D:2,6 C:SELECT 2 Z:I',
    wrong: 'T:2 D:1,5 D:2,5 C:SELECT 2 Z:I',
  },
  {
    mutant: 'duplicate-row-lost',
    sent: [[query('select 1 from range(3)')]],
    right: 'T:1 D:1 D:1 D:1 C:SELECT 3 Z:I',
    wrong: 'T:1 D:1 D:1 C:SELECT 2 Z:I',
  },
  {
    mutant: 'nulls-order-swapped',
    sent: [[query('select unnest([1, NULL]) a order by a')]],
    right: 'T:1 D:1 D:null C:SELECT 2 Z:I',
    wrong: 'T:1 D:null D:1 C:SELECT 2 Z:I',
  },
  {
    mutant: 'limit-row-from-another-tie',
    sent: [[query("select * from (values (1, 'a'), (2, 'b')) t(a, b) order by a limit 2")]],
    right: 'T:2 D:1,a D:2,b C:SELECT 2 Z:I',
    wrong: 'T:2 D:1,a D:2,a C:SELECT 2 Z:I',
  },
  {
    mutant: 'any-value-of-another-group',
    sent: [
      [query('select a, any_value(b) from (values (1, 3), (2, 4)) t(a, b) group by a order by a')],
    ],
    right: 'T:2 D:1,3 D:2,4 C:SELECT 2 Z:I',
    wrong: 'T:2 D:1,4 D:2,3 C:SELECT 2 Z:I',
  },
  {
    mutant: 'one-sqlstate',
    sent: [[query('selec')]],
    right: 'E:42601 Z:I',
    wrong: 'E:P0001 Z:I',
  },
  {
    mutant: 'errors-as-not-supported',
    sent: [[query('selec')]],
    right: 'E:42601 Z:I',
    wrong: 'E:0A000 Z:I',
  },
  {
    mutant: 'status-always-idle',
    sent: [[query('begin')], [query('select nope')]],
    right: 'E:42703 Z:T',
    wrong: 'E:42703 Z:I',
  },
  {
    mutant: 'status-after-bind-error',
    sent: [[query('begin')], [parse('select $1::int'), bind(), execute(), sync]],
    right: '1 E:08P01 Z:T',
    wrong: '1 E:08P01 Z:I',
  },
  {
    mutant: 'status-failed-after-compile-error',
    sent: [[query('begin')], [query('select nope')]],
    right: 'E:42703 Z:T',
    wrong: 'E:42703 Z:E',
  },
  {
    mutant: 'aborted-commit-says-commit',
    sent: [[query('begin')], [query("select 'x'::int")], [query('commit')]],
    right: 'C:ROLLBACK Z:I',
    wrong: 'C:COMMIT Z:I',
  },
  {
    mutant: 'tag-count-off',
    sent: [[parse('select 1'), bind(), execute(), sync]],
    right: '1 2 D:1 C:SELECT 1 Z:I',
    wrong: '1 2 D:1 C:SELECT 2 Z:I',
  },
  {
    mutant: 'returning-not-counted',
    sent: [[query('insert into t values (1) returning a')]],
    right: 'T:1 D:1 C:INSERT 0 1 Z:I',
    wrong: 'T:1 D:1 C:INSERT 0 0 Z:I',
  },
  {
    mutant: 'conflict-counts-all-rows',
    sent: [
      [query('create or replace table u (a int primary key); insert into u values (1)')],
      [query('insert into u values (1), (2) on conflict do nothing')],
    ],
    right: 'C:INSERT 0 1 Z:I',
    wrong: 'C:INSERT 0 2 Z:I',
  },
  {
    mutant: 'count-of-earlier-write',
    sent: [[query('insert into t values (1), (2)')], [query('insert into t values (3)')]],
    right: 'C:INSERT 0 1 Z:I',
    wrong: 'C:INSERT 0 2 Z:I',
  },
  {
    mutant: 'generated-column-not-updated',
    sent: [
      [query('create or replace table g (a int, b int generated always as (a * 2) virtual)')],
      [query('insert into g (a) values (1)')],
      [query('update g set a = 5')],
      [query('select b from g')],
    ],
    right: 'T:1 D:10 C:SELECT 1 Z:I',
    wrong: 'T:1 D:2 C:SELECT 1 Z:I',
  },
  {
    mutant: 'batch-goes-on-after-error',
    sent: [[query("insert into t values (1); select 'x'::int; insert into t values (2)")]],
    right: 'C:INSERT 0 1 E:22P02 Z:I',
    wrong: 'C:INSERT 0 1 E:22P02 C:INSERT 0 1 Z:I',
  },
  {
    mutant: 'error-skips-nothing',
    sent: [[parse('selec'), parse('select 1'), bind(), execute(), sync]],
    right: 'E:42601 Z:I',
    wrong: 'E:42601 1 2 D:1 C:SELECT 1 Z:I',
  },
  {
    mutant: 'pipelined-execute-lost',
    sent: [[parse('select 1'), bind(), execute(), bind(), execute(), sync]],
    right: '1 2 D:1 C:SELECT 1 2 D:1 C:SELECT 1 Z:I',
    wrong: '1 2 D:1 C:SELECT 1 2 Z:I',
  },
  {
    mutant: 'portal-page-complete',
    sent: [[parse('select * from range(3)'), bind(), execute('', 2), sync]],
    right: '1 2 D:0 D:1 s Z:I',
    wrong: '1 2 D:0 D:1 C:SELECT 2 Z:I',
  },
  {
    mutant: 'portal-page-repeats',
    sent: [[parse('select * from range(3)'), bind(), execute('', 2), execute('', 2), sync]],
    right: '1 2 D:0 D:1 s D:2 C:SELECT 1 Z:I',
    wrong: '1 2 D:0 D:1 s D:1 D:2 C:SELECT 2 Z:I',
  },
  {
    mutant: 'describe-executes',
    sent: [
      [parse('insert into t values ($1) returning a', '', [23]), describeMessage('S'), sync],
      [query('select count(*) from t')],
    ],
    right: 'T:1 D:0 C:SELECT 1 Z:I',
    wrong: 'T:1 D:1 C:SELECT 1 Z:I',
  },
  {
    mutant: 'explain-executes',
    sent: [[query('explain insert into t values (1)')], [query('select count(*) from t')]],
    right: 'T:1 D:0 C:SELECT 1 Z:I',
    wrong: 'T:1 D:1 C:SELECT 1 Z:I',
  },
  {
    mutant: 'deallocate-ignored',
    sent: [[query('prepare p as select 7')], [query('deallocate p')], [query('execute p')]],
    right: 'E:42000 Z:I',
    wrong: 'T:1 D:7 C:EXECUTE Z:I',
  },
  {
    mutant: 'variables-lost',
    sent: [[query('set variable v = 7')], [query("select getvariable('v')")]],
    right: 'T:1 D:7 C:SELECT 1 Z:I',
    wrong: 'T:1 D:null C:SELECT 1 Z:I',
  },
  {
    mutant: 'stale-plan-after-ddl',
    sent: [
      [parse('select * from t', 's'), sync],
      [query('alter table t add column b int default 2; insert into t values (1, 2)')],
      [bind({ statement: 's' }), describeMessage('P'), execute(), sync],
    ],
    right: '2 T:2 D:1,2 C:SELECT 1 Z:I',
    wrong: '2 T:1 D:1 C:SELECT 1 Z:I',
  },
  {
    mutant: 'copy-out-unescaped',
    sent: [[query("copy (select e'a\\tb\\\\') to stdout")]],
    right: 'H d:"a\\\\tb\\\\\\\\\\n" c C:COPY 1 Z:I',
    wrong: 'H d:"a\\tb\\\\\\n" c C:COPY 1 Z:I',
  },
  {
    mutant: 'copy-out-without-data',
    sent: [[query('copy (select 1) to stdout')]],
    right: 'H d:"1\\n" c C:COPY 1 Z:I',
    wrong: 'C:COPY 1 Z:I',
  },
  {
    mutant: 'copy-in-last-row-lost',
    sent: copied('', Buffer.from('1\ta\n2\tb\n')),
    right: 'T:2 D:1,a D:2,b C:SELECT 2 Z:I',
    wrong: `T:2 D:1,a ${ONE_ROW}`,
  },
  {
    mutant: 'copy-in-null-is-n',
    sent: copied('', Buffer.from('1\t\\N\n')),
    right: `T:2 D:1,null ${ONE_ROW}`,
    wrong: `T:2 D:1,N ${ONE_ROW}`,
  },
  {
    mutant: 'copy-in-binary-null-is-zero',
    sent: copied('(format binary)', TWO_NULLS),
    right: `T:2 D:null,null ${ONE_ROW}`,
    wrong: `T:2 D:0,null ${ONE_ROW}`,
  },
  {
    mutant: 'copy-in-empty-is-null',
    sent: copied('csv', Buffer.from('1,""\n')),
    right: `T:2 D:1, ${ONE_ROW}`,
    wrong: `T:2 D:1,null ${ONE_ROW}`,
  },
  {
    mutant: 'copy-in-keeps-rows-before-error',
    sent: copied('', Buffer.from('1\ta\nx\tb\n')),
    right: 'T:2 C:SELECT 0 Z:I',
    wrong: `T:2 D:1,a ${ONE_ROW}`,
  },
  {
    mutant: 'copy-in-splits-letters',
    sent: copied('', UMLAUT.subarray(0, 3), UMLAUT.subarray(3)),
    right: `T:2 D:1,ä ${ONE_ROW}`,
    wrong: `T:2 D:1,\ufffd\ufffd ${ONE_ROW}`,
  },
  {
    mutant: 'parameters-trimmed',
    sent: [[parse('select $1', '', [25]), bind({ parameters: [' a '] }), execute(), sync]],
    right: '1 2 D: a  C:SELECT 1 Z:I',
    wrong: '1 2 D:a C:SELECT 1 Z:I',
  },
  {
    mutant: 'int8-parameter-reversed',
    sent: [
      [
        parse('select $1', '', [20]),
        bind({ parameters: [HUNDRED], parameterFormats: [1] }),
        execute(),
        sync,
      ],
    ],
    right: '1 2 D:100 C:SELECT 1 Z:I',
    wrong: `1 2 D:${100n << 56n} C:SELECT 1 Z:I`,
  },
  {
    mutant: 'prepared-keeps-first-answer',
    sent: [
      [parse('select count(*) from t', 's'), bind({ statement: 's' }), execute(), sync],
      [query('insert into t values (1)')],
      [bind({ statement: 's' }), execute(), sync],
    ],
    right: '2 D:1 C:SELECT 1 Z:I',
    wrong: '2 D:0 C:SELECT 1 Z:I',
  },
  ...(['binary-unasked', 'binary-told-as-text'] as const).map((mutant) => ({
    mutant,
    sent: [[parse('select 65::int'), bind(), execute(), sync]],
    right: '1 2 D:65 C:SELECT 1 Z:I',
    wrong: '1 2 D:\0\0\0A C:SELECT 1 Z:I',
  })),
  {
    mutant: 'half-applied-statement',
    sent: [
      [query('create or replace table k (a int primary key)')],
      [query('insert into k values (2), (1), (2)')],
      [query('select a from k order by a')],
    ],
    right: 'T:1 C:SELECT 0 Z:I',
    wrong: 'T:1 D:1 D:2 C:SELECT 2 Z:I',
  },
  {
    mutant: 'aborted-commit-keeps',
    sent: [
      [query('begin')],
      [query('insert into t values (1)')],
      [query("select 'x'::int")],
      [query('commit')],
      [query('select a from t')],
    ],
    right: 'T:1 C:SELECT 0 Z:I',
    wrong: 'T:1 D:1 C:SELECT 1 Z:I',
  },
  {
    mutant: 'search-path-ignored',
    sent: [
      [query('create schema if not exists s')],
      [query("set search_path = 's'")],
      [query('select current_schema()')],
    ],
    right: 'T:1 D:s C:SELECT 1 Z:I',
    wrong: 'T:1 D:main C:SELECT 1 Z:I',
  },
  {
    mutant: 'use-ignored',
    sent: [
      [query('create schema if not exists s')],
      [query('use s')],
      [query('select current_schema()')],
    ],
    right: 'T:1 D:s C:SELECT 1 Z:I',
    wrong: 'T:1 D:main C:SELECT 1 Z:I',
  },
  {
    mutant: 'create-schema-ignored',
    sent: [
      [query('drop schema if exists made')],
      [query('create schema made')],
      [query("select count(*) from duckdb_schemas() where schema_name = 'made'")],
    ],
    right: 'T:1 D:1 C:SELECT 1 Z:I',
    wrong: 'T:1 D:0 C:SELECT 1 Z:I',
  },
  {
    mutant: 'rollback-ignored',
    sent: [
      [query('begin')],
      [query('insert into t values (1)')],
      [query('rollback')],
      [query('select count(*) from t')],
    ],
    right: 'T:1 D:0 C:SELECT 1 Z:I',
    wrong: 'T:1 D:1 C:SELECT 1 Z:I',
  },
]

/** Sends the requests on a new connection, with or without a mutant, and returns the last response. */
async function lastAnswer(mutant: MutantName | undefined, sent: Shown['sent']): Promise<string> {
  const client = await connectWith(mutant)
  client.send(query('create or replace table t (a int)'))
  await client.until('Z')
  let last = ''
  for (const messages of sent) {
    client.send(...messages)
    last = await answer(client)
  }
  client.close()
  return last
}

async function connectWith(mutant: MutantName | undefined): Promise<RawClient> {
  mutations.clear()
  if (mutant !== undefined) mutations.add(mutant)
  return RawClient.ready(server.port)
}

test.each(SHOWN)('$mutant', async ({ mutant, sent, right, wrong }) => {
  expect(await lastAnswer(undefined, sent)).toBe(right)
  expect(await lastAnswer(mutant, sent)).toBe(wrong)
})

test.each([undefined, 'date-told-as-timestamp'] as const)(
  'the type of a described DATE column with %s',
  async (mutant) => {
    const client = await connectWith(mutant)
    client.send(parse("select date '2000-01-01' d"), bind(), describeMessage('P'), execute(), sync)
    const frames = await client.until('Z')
    const told = frames.find(({ type }) => type === 'T')?.body
    expect(told?.readUInt32BE('d\0'.length + 2 + 6)).toBe(mutant ? 1114 : 1082)
    expect(frames.filter(({ type }) => type === 'D').map((row) => String(cellsOf(row)))).toEqual([
      '2000-01-01',
    ])
    client.close()
  },
)

test.each([undefined, 'precision-not-described'] as const)(
  'the precision of a described DECIMAL with %s',
  async (mutant) => {
    const client = await connectWith(mutant)
    client.send(parse('select 1.5::decimal(4,1) d'), describeMessage('S'), sync)
    const told = (await client.until('Z')).find(({ type }) => type === 'T')?.body
    const modifierAt = 2 + 'd\0'.length + 4 + 2 + 4 + 2
    expect(told?.readInt32BE(modifierAt)).toBe(mutant ? -1 : ((4 << 16) | 1) + 4)
    client.close()
  },
)

test.each([undefined, 'modifier-zero'] as const)(
  'the modifier of a type that has none, with %s',
  async (mutant) => {
    const client = await connectWith(mutant)
    client.send(query('select 1 d'))
    const told = (await client.until('Z')).find(({ type }) => type === 'T')?.body
    expect(told?.readInt32BE(2 + 'd\0'.length + 4 + 2 + 4 + 2)).toBe(mutant ? 0 : -1)
    client.close()
  },
)

test.each([undefined, 'names-cut'] as const)('a name of 70 bytes with %s', async (mutant) => {
  const client = await connectWith(mutant)
  client.send(query(`select 1 as ${'n'.repeat(70)}`))
  const told = (await client.until('Z')).find(({ type }) => type === 'T')?.body
  expect(told?.indexOf(0, 2)).toBe(2 + (mutant ? 63 : 70))
  client.close()
})

test.each([undefined, 'names-in-small-letters'] as const)(
  'a mixed-case column name with %s',
  async (mutant) => {
    const client = await connectWith(mutant)
    client.send(query('select 1 as "Two"'))
    const told = (await client.until('Z')).find(({ type }) => type === 'T')?.body
    expect(told?.toString('latin1', 2, 5)).toBe(mutant ? 'two' : 'Two')
    client.close()
  },
)

test.each([undefined, 'cancelled-as-complete'] as const)(
  'a canceled query with %s',
  async (mutant) => {
    mutations.clear()
    if (mutant) mutations.add(mutant)
    const { client, cancel } = await RawClient.cancellable(server.port)
    const cancelQuery = () => {
      client.send(query('select count(*) from range(10000000) a, range(10000000) b'))
      return cancelUntil(answer(client), cancel)
    }
    let reply = await cancelQuery()
    // A repeated cancel request can also hit the query with which the mutant describes the result.
    for (let left = 20; mutant && reply.startsWith('E:57014') && left > 0; left -= 1)
      reply = await cancelQuery()
    expect(reply).toBe(mutant ? 'T:1 C:SELECT 0 Z:I' : 'E:57014 Z:I')
    client.close()
  },
)

test.each([undefined, 'utf16-length'] as const)('the length of é with %s', async (mutant) => {
  const client = await connectWith(mutant)
  client.send(query("select 'é'"))
  const row = (await client.until('Z')).find(({ type }) => type === 'D')?.body
  expect(row?.readInt32BE(2)).toBe(mutant ? 1 : 2)
  expect(row?.length).toBe(2 + 4 + 2)
  client.close()
})

test.each([undefined, 'prepared-names-leak'] as const)(
  'named statements of two sessions with %s',
  async (mutant) => {
    const [a, b] = [await connectWith(mutant), await connectWith(mutant)]
    a.send(parse("select 'a'", 's'), parse("select 'own'"), sync)
    await a.until('Z')
    b.send(parse("select 'b'", 's'), parse("select 'other'"), sync)
    await b.until('Z')
    a.send(bind({ statement: 's' }), execute(), bind(), execute(), sync)
    expect(await answer(a)).toBe(`2 D:${mutant ? 'b' : 'a'} C:SELECT 1 2 D:own C:SELECT 1 Z:I`)
    a.close()
    b.close()
  },
)

test.each([undefined, 'cancel-hits-next-statement'] as const)(
  'a cancel request for an idle session with %s',
  async (mutant) => {
    mutations.clear()
    if (mutant) mutations.add(mutant)
    const { client, cancel } = await RawClient.cancellable(server.port)
    await cancel()
    client.send(query('select 1'), query('select 2'))
    expect(await answer(client)).toBe(mutant ? 'E:57014 Z:I' : 'T:1 D:1 C:SELECT 1 Z:I')
    expect(await answer(client)).toBe('T:1 D:2 C:SELECT 1 Z:I')
    client.close()
  },
)
