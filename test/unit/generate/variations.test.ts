import { describe, expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { UsageError } from '../../../src/core/errors.js'
import {
  listCombinations,
  type Plan,
  planOfStatements,
  statementAt,
  statementsOf,
} from '../../../src/core/plan.js'
import { type Spelling, type Statement, statement } from '../../../src/core/statement.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { diceOf } from '../../../src/generate/dice.js'
import { planOfCase, planOfRunCase } from '../../../src/generate/sample.js'
import { chooseAtRandom } from '../../../src/generate/variations/choose.js'
import { listCoveredPairs } from '../../../src/generate/variations/covering.js'
import { listVariations, removeVariations } from '../../../src/generate/variations/remove.js'
import { VARIATION_GROUPS, VARIATIONS } from '../../../src/generate/variations/table.js'
import { classifyStatement } from '../../../src/generate/variations/variation.js'
import { varyPlan } from '../../../src/generate/variations/vary.js'
import { selectWorkloads } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { applySpelling, respellSql } from '../../../src/sql/spelling.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { DRIVERS, loadRecording } from '../../../workloads/drivers/recordings.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { EVERYTHING, listSql } from '../workloads/samples.js'

const SUITE = typedMutations.suitePlans?.(EVERYTHING) ?? []

describe('a default suite', () => {
  const covered = new Set(SUITE.flatMap(listCoveredPairs))
  const lacks = (one: string, other: string) => !covered.has([one, other].sort().join(' + '))

  test('has each pair of values from different axes', () => {
    const all = VARIATION_GROUPS.flatMap(({ axis, values }) =>
      values.map(({ name }) => ({ axis, name })),
    )
    const missing = all.flatMap((one) =>
      all.flatMap(({ axis, name }) =>
        axis > one.axis && lacks(one.name, name) ? `${one.name} + ${name}` : [],
      ),
    )
    expect(missing).toEqual([])
  })

  test('has each value with each class of statement that can have it', () => {
    const impossible: Readonly<Record<string, RegExp>> = {
      query: /PBE|left-out|rollback/,
      write: /row-limit|rollback/,
      'schema change': /rollback|literals|parameters|results|row-limit/,
      transaction:
        /left-out|twice|literals|parameters|results|row-limit|catalog|function|names|^(?:block|line)-comment/,
      session:
        /left-out|rollback|literals|parameters|results|row-limit|catalog|function|names|synonyms/,
    }
    const missing = Object.entries(impossible).flatMap(([kind, excused]) =>
      VARIATIONS.flatMap(({ name }) =>
        lacks(name, kind) && !excused.test(name) ? `${name} + ${kind}` : [],
      ),
    )
    expect(missing).toEqual([])
  })

  test('keeps the variations in its case files', () => {
    for (const plan of SUITE)
      expect(parseCase(printCase({ header: {}, plan }), 'a.sql').plan).toEqual(plan)
  })
})

test.each(['', '"SQL"', 'twice "\\q"', 'twice SQL;'])('@varied %s is an error', (value) => {
  const text = `-- goldeneye case 1\n-- @varied ${value}\nSELECT 1;`
  expect(() => parseCase(text, 'bad.sql')).toThrow(UsageError)
})

test('the table has each message sequence with which a recorded driver parses a statement', () => {
  const recorded = DRIVERS.map(loadRecording)
    .flatMap(({ greeting, actions }) => [greeting, ...actions.values()].flat())
    .flatMap(({ wire }) => (wire?.messages?.includes('P') ? `messages-${wire.messages}` : []))
  expect(VARIATIONS.map(({ name }) => name)).toEqual(expect.arrayContaining(recorded))
})

describe('the basics of a run', () => {
  const listCases = (seed: bigint) =>
    selectWorkloads(MAIN_WORKLOADS).flatMap((workload) =>
      getCaseList(workload, EVERYTHING).basics.flatMap(({ clients }, index) =>
        clients ? [] : planOfRunCase(workload, EVERYTHING, { seed, index }),
      ),
    )
  const runs = [7n, 8n, 9n].map(listCases)

  test('differ from seed to seed, and are the plain basics without their variations', () => {
    expect(runs[0]).not.toEqual(runs[1])
    expect(listCases(7n)).toEqual(runs[0])
    for (const { plan, plain = plan } of runs.flat())
      expect(statementsOf(removeVariations(plan)).map(({ varied, ...one }) => one)).toEqual(
        statementsOf(plain),
      )
  })

  test.each<readonly [string, (plan: Plan, node: unknown) => boolean]>([
    ['linearizable reads', (_: Plan, node: unknown) => node !== 'leader'],
    ...[0, 1, 2].map(
      (leader) =>
        [
          `node ${leader} as the leader of three that rotate`,
          ({ via = 0 }: Plan, node: unknown) => (via + Number(node === 'peer')) % 3 !== leader,
        ] as const,
    ),
  ])(
    'over three seeds, go through a follower, and each kind through the leader, with %s',
    (_, isFollower) => {
      const writes = runs.map((cases) =>
        cases.flatMap(({ plan, plain = plan }) =>
          plain.steps.flatMap(({ session }, at) => {
            const { sql = '' } = statementAt(plain, at) ?? {}
            if (!/write|schema/.test(classifyStatement(sql) ?? '')) return []
            const { node } = plain.sessions.find(({ name }) => name === session) ?? {}
            return { kind: statementKind(sql), isForwarded: isFollower(plain, node) }
          }),
        ),
      )
      const [first = []] = writes
      expect(first.filter((_, at) => !writes.some((run) => run[at]?.isForwarded))).toEqual([])
      const led = writes.flat().filter(({ isForwarded }) => !isForwarded)
      expect(new Set(led.map(({ kind }) => kind))).toEqual(new Set(first.map(({ kind }) => kind)))
      expect(led.length).toBeLessThan(writes.flat().length / 2)
    },
  )

  test('return in later rounds, where they may have another sequence and are no basics', () => {
    const { basics } = getCaseList(typedMutations, EVERYTHING)
    const listNames = (plan: Plan) => [...listCombinations(plan).keys()].map(({ name }) => name)
    const first = new Set(listNames(basics[0] as Plan))
    const again = Array.from({ length: 12 }, (_, at) =>
      planOfCase(typedMutations, EVERYTHING, { seed: 1n, index: basics.length + at }),
    ).filter((plan) => listNames(plan).filter((name) => first.has(name)).length === first.size)
    expect(again).toHaveLength(1)
    expect(again.flatMap(statementsOf).filter((one) => one.combination?.isBasic)).toEqual([])
    expect(again.flatMap(listVariations)).not.toEqual([])
  })
})

/** The rarest combination of options has a chance of about 1 in 100. */
const MANY = 2000
const params = [{ type: 'INTEGER', text: '1' }]

function varyMany(one: Statement, { supports = EVERYTHING.supports, isCustom = false } = {}) {
  const plan = planOfStatements(Array.from({ length: MANY }, () => one))
  return varyPlan(plan, {
    workload: { requires: [], ...(isCustom && { isCustom }) },
    context: { ...EVERYTHING, supports },
    depth: isCustom ? 'effect' : 'sql',
    chooser: chooseAtRandom(diceOf(1)),
  })
}

const describeMode = ({ delivery, wire }: Statement) => JSON.stringify([delivery, wire ?? {}])

test('a query is sent in every protocol mode, and keeps its own about half of the time', () => {
  const all = statementsOf(varyMany(statement('SELECT 1 AS one')))
  expect(new Set(all.map(({ delivery }) => delivery))).toEqual(
    new Set(['simple', 'extended', 'prepared', 'pipeline']),
  )
  expect(all.some(({ wire }) => wire?.results && wire.fetchRows)).toBe(true)
  const simple = all.filter(({ delivery }) => delivery === 'simple')
  expect(simple.length).toBeGreaterThan(MANY / 3)
  expect(simple.length).toBeLessThan((MANY * 3) / 4)
})

test.each<[string, Statement, RegExp]>([
  ['a write with rows', statement('DELETE FROM t RETURNING i'), /^((?!fetchRows|PBE).)*$/],
  ['BEGIN', statement('BEGIN'), /^\["\w+",\{("messages":"\w+")?\}\]$/],
  ['several statements', statement('SELECT 1; SELECT 2'), /^\["(simple|pipeline)",\{\}\]$/],
  ['no statement', statement('-- nothing'), /^\["simple",\{\}\]$/],
  [
    'a statement with parameters',
    statement('SELECT $1::INTEGER', { params, delivery: 'extended' }),
    /^\["(extended|prepared)"/,
  ],
])('%s keeps its meaning', (_, one, allowed) => {
  expect(statementsOf(varyMany(one)).filter((form) => !allowed.test(describeMode(form)))).toEqual(
    [],
  )
})

test('only protocol options that the server supports are used', () => {
  const asked = statement('SELECT $1::INTEGER', { params, delivery: 'extended' })
  const all = statementsOf(varyMany(asked, { supports: (one) => one === 'portals' }))
  expect(all.some(({ wire }) => wire?.fetchRows !== undefined)).toBe(true)
  expect(all.some(({ wire }) => wire?.results ?? wire?.parameters)).toBe(false)
})

test.each<[string, Partial<Statement>]>([
  ['protocol options', { delivery: 'extended', wire: { describeOnly: true } }],
  ['an @same label', { same: 'q1' }],
  ['a pipeline', { delivery: 'pipeline' }],
  ['a copy', { delivery: 'copy' }],
  ['a prepared statement that is reused', { delivery: 'prepared' }],
])('a statement with %s keeps its protocol mode', (_, more) => {
  const one = statement('SELECT 1 AS one', more)
  expect(new Set(statementsOf(varyMany(one)).map(describeMode))).toEqual(
    new Set([describeMode(one)]),
  )
})

test("a custom workload's oracle reads the SQL that the workload generated", () => {
  const sql = 'UPDATE t SET n = 1 WHERE k = 2'
  const plan = varyMany(statement(sql), { isCustom: true })
  expect(listSql(plan)).toEqual(Array(MANY).fill(sql))
  expect(statementsOf(plan).some((one) => applySpelling(one).sql !== sql)).toBe(true)
})

test('no variation leaves out an ATTACH or USE, or gives an unqualified table a well-known name', () => {
  const texts = [
    "ATTACH ':memory:' AS ${db:a}",
    'CREATE TABLE ${db:a}.main.t (k INTEGER)',
    'USE ${db:a}',
    'DROP TABLE t',
    'SELECT 1',
  ]
  const plain = planOfStatements(texts.map((sql) => statement(sql)))
  for (let seed = 0; seed < 300; seed += 1) {
    const chooser = chooseAtRandom(diceOf(seed))
    const how = { workload: { requires: [] }, context: EVERYTHING, chooser }
    const sql = listSql(varyPlan(plain, { ...how, depth: 'effect' })).join('\n')
    expect(sql).toMatch(/ATTACH.*USE/s)
    expect(sql).not.toContain('pg_type')
  }
})

test('a cursor keeps its sequence, because each FETCH is translated for its own position', () => {
  const fetch = statement('SELECT 1 LIMIT 1 OFFSET 0', { postgres: 'FETCH c', isOriginal: true })
  const plain = planOfStatements([fetch, statement('COMMIT')])
  for (let seed = 0; seed < 50; seed += 1) {
    const how = {
      workload: { requires: [] },
      context: EVERYTHING,
      chooser: chooseAtRandom(diceOf(seed)),
    }
    expect(varyPlan(plain, { ...how, depth: 'effect' }).steps).toHaveLength(2)
  }
})

test.each<[Spelling, string, string?]>([
  ['final-semicolon', 'SELECT 1', 'SELECT 1;'],
  ['final-semicolon', 'SELECT 1;'],
  ['synonyms', 'SELECT 1; COMMIT', 'SELECT 1; END'],
  [
    'synonyms',
    "SELECT a <> 1, '<>' FROM t WHERE b <> 2",
    "SELECT a <> 1, '<>' FROM t WHERE b != 2",
  ],
  ['optional-keywords', 'ALTER TABLE t DROP COLUMN a', 'ALTER TABLE t DROP a'],
  ['optional-keywords', 'SELECT DISTINCT a FROM t'],
  ['catalog-alias', 'DELETE FROM s.t WHERE k = 1', 'DELETE FROM s.t AS pg_class WHERE k = 1'],
  ['catalog-alias', 'SELECT t.k FROM t'],
  ['catalog-alias', 'SELECT a IS DISTINCT FROM b'],
  ['function-beside', 'CREATE VIEW v AS SELECT 1'],
])('%s rewrites %s', (spelling, sql, expected = sql) => {
  expect(respellSql(sql, spelling)).toBe(expected)
})
