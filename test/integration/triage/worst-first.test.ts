import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isReplica, loseWrite, type Misbehavior } from '../../../bench/sensitivity/misbehavior.js'
import { isCounted } from '../../../src/report/findings.js'
import { groupByHarm } from '../../../src/report/harm-sections.js'
import { buildTitle } from '../../../src/report/headline/headline.js'
import { readRun } from '../../../src/report/render.js'
import { eventsOf, goldeneye, newPlace } from '../../e2e/cli.js'
import { writeFixedWorkloads } from '../../e2e/fixed-workloads.js'
import { useMisbehavingServer } from '../bench/misbehaving.js'

const TABLE = 'CREATE TABLE t (k INTEGER, v VARCHAR);\n'
const PADDING = `CREATE TABLE other (i INTEGER);\n${'INSERT INTO other VALUES (1);\n'.repeat(12)}`
const batch = (sql: string) => `-- @batch\n${sql}\n-- @end\n`
const store = (set: string, value: string) =>
  `${TABLE}${set};\nINSERT INTO t VALUES (1, CAST(${value} AS VARCHAR));\nSELECT k, v FROM t;`

/** The mild symptoms come first, and their cases are the smaller ones. */
const CASES = [
  batch('SELECT 1; SELECT 2'),
  "SELECT 'nan'::DOUBLE;",
  store('SET integer_division = true', '7 / 2'),
  store('SET VARIABLE x = 5', "getvariable('x')"),
  'SET order_by_non_integer_literal = true;\nSELECT 1 ORDER BY $$text$$;',
  `${PADDING}${TABLE}BEGIN;\nSELECT 'x'::INTEGER;\nINSERT INTO t VALUES (1, 'a');\nROLLBACK;`,
  `${PADDING}${TABLE}${batch("BEGIN; INSERT INTO t VALUES (1, 'a'); COMMIT")}`,
]
const SUBJECT =
  'lab:nodes=1,mutant=batch-answered-once+error-ends-transaction+settings-ignored+nan-as-null'

test('each of four bugs is one finding, and all are confirmed alone before any is reduced', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { fixed: CASES })
  const limits = ['--cases', `${CASES.length}`, '--duration', '10h', '--reduce-budget', '10m']
  const { code } = await goldeneye(place, [
    'run',
    '--subject',
    SUBJECT,
    '--workers',
    '1',
    ...limits,
  ])
  expect(code).toBe(1)

  const events = eventsOf(place)
  const firstReduction = events.findIndex(({ type }) => type === 'finding-reduced')
  const confirmed = events.slice(0, firstReduction).filter(({ type }) => type === 'finding-closed')
  const texts = confirmed.map((one) => String(one.case))
  expect(confirmed.map(({ status }) => status)).toEqual(confirmed.map(() => 'confirmed'))
  for (const part of ['BEGIN; INSERT', 'ROLLBACK', 'integer_division', 'nan'])
    expect(texts).toContainEqual(expect.stringContaining(part))
  // The lost write looks like the harmless batch, but its case ended without the row.
  expect(texts.slice(0, 3).join()).toMatch(/CREATE TABLE t .*BEGIN; INSERT/s)
  expect(texts.join()).not.toContain('other')

  const { findings } = readRun(`${place.folder}/reports/latest`)
  const findExample = (part: string) =>
    findings.filter(isCounted).find((one) => one.case.includes(part))
  for (const part of ['BEGIN; INSERT', 'nan'])
    expect(findExample(part)?.reduced?.minimal).toBe(true)
  expect(findExample("'x'::INTEGER")?.case).toContain('ROLLBACK')
  // Its minimal case is a query, which would not show that wrong rows are stored.
  expect(findExample('SET ')).toMatchObject({
    diagnosis: 'an earlier SET has no effect',
    write: { kind: 'INSERT' },
  })
  const sections = groupByHarm(findings).map(({ name, findings: own }) => [name, own.length])
  expect(sections).toEqual([
    ['Lost or corrupted data', 3],
    ['Wrong results', 1],
  ])
})

test('accepting a CREATE TABLE that is not replicated does not accept CREATE TABLE AS', async () => {
  const server = await useMisbehavingServer({
    text: 'CREATE TABLE kept (i BIGINT);\nCREATE TABLE t (c INTEGER);\n',
    nodes: 2,
  })
  const lose = (match: RegExp) => ({ match, on: isReplica, act: loseWrite })
  const [losesPlain, losesFilled] = [
    lose(/^CREATE TABLE \S+ \(\w+ INTEGER/),
    lose(/^CREATE TABLE \S+ AS /),
  ]
  const replay = `replay ${server.file} --reduce-budget 10m`
  const findOnly = async (bug: Misbehavior) => {
    await server.run(replay, 1, bug)
    const all = readRun(`${server.place.folder}/reports/latest`).findings
    expect(all).toHaveLength(1)
    return all[0]
  }
  const plain = await findOnly(losesPlain)
  const added = await server.runAsIs(
    `known add ${plain?.id} --issue https://example.org/1 --reason x`,
    0,
  )
  await server.run(replay, 0, losesPlain)

  server.write(server.file, 'CREATE TABLE kept (i BIGINT);\nCREATE TABLE c AS SELECT 1 AS id;\n')
  const filled = await findOnly(losesFilled)
  expect(filled?.id).not.toBe(plain?.id)

  // 0.3 gave both findings this id. `known check` replaces it with that of the entry's own case.
  const file = join(server.place.folder, /\S+\.sql/.exec(added)?.[0] ?? '')
  const current = readFileSync(file, 'utf8')
  writeFileSync(file, current.replace(plain?.id ?? '', 'GE-8031efb0'))
  const checked = await server.during([losesPlain], () => server.runAsIs('known check', 0))
  expect(checked).toContain('updated its finding id')
  expect(readFileSync(file, 'utf8')).toBe(current)
})

test('a wrong state is confirmed although a wrong response masks other ones before it', async () => {
  const place = newPlace()
  const steps = "BEGIN;\nINSERT INTO t VALUES (1, 'a');\nFROM no_such_table;\nCOMMIT;\nFROM t;"
  writeFileSync(join(place.folder, 'a.sql'), TABLE + steps)
  const subject = 'lab:nodes=1,mutant=status-failed-after-compile-error'
  await goldeneye(place, ['replay', 'a.sql', '--subject', subject, '--reduce-budget', '0s'])
  const { findings } = readRun(`${place.folder}/reports/latest`)
  expect(findings.map(({ mismatch, status }) => `${mismatch.code} ${status}`)).toEqual([
    'wrong-final-state confirmed',
    'wrong-status confirmed',
  ])
})

test.each([
  [
    'status-failed-after-compile-error',
    "BEGIN;\nINSERT INTO t VALUES (1, 'a');\nFROM no_such_table;\nCOMMIT;",
    'A transaction is reported as failed, but its writes are committed',
  ],
  [
    'failed-parse-repeats-write',
    ['t', 'no_such_table']
      .map((name) => `-- @delivery extended\nINSERT INTO ${name} (k) VALUES (1);\n`)
      .join(''),
    'A failed INSERT leaves 2 rows in the table instead of 1',
  ],
])(
  'the rows that %s leaves are the first finding, and damaged data',
  { tags: 'slow' },
  async (mutant, steps, title) => {
    const place = newPlace()
    writeFileSync(join(place.folder, 'a.sql'), `-- goldeneye case 1\n${TABLE}${steps}`)
    const subject = `lab:nodes=1,mutant=${mutant}`
    await goldeneye(place, ['replay', 'a.sql', '--subject', subject, '--reduce-budget', '10m'])
    const [first] = groupByHarm(readRun(`${place.folder}/reports/latest`).findings)
    expect([first?.name, first?.findings.map(buildTitle)]).toEqual([
      'Lost or corrupted data',
      [title],
    ])
  },
)

test('a wrong value that a short case has stored is damaged data, even if the budget is spent', async () => {
  const place = newPlace()
  const insert = "-- @delivery extended\n-- @params VARCHAR '007'\nINSERT INTO t VALUES (1, $1);\n"
  writeFileSync(join(place.folder, 'a.sql'), `${TABLE}${insert}SELECT v FROM t;`)
  const subject = 'lab:nodes=1,mutant=digits-as-number'
  await goldeneye(place, ['replay', 'a.sql', '--subject', subject, '--reduce-budget', '1ms'])
  const sections = groupByHarm(readRun(`${place.folder}/reports/latest`).findings)
  expect(sections.map(({ name }) => name)).toEqual(['Lost or corrupted data'])
})
