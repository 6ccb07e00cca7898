import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { findFirstMismatch } from '../../../src/execute/both-sides/trial.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { SupportedTrials } from '../../../src/runner/refusals/supported-trials.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { type Lie, lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('accepted', 1)
const differential = ORACLES.filter(({ name }) => name === 'differential')

const NO_FUNCTION: Outcome = {
  kind: 'error',
  errorClass: 'catalog',
  message: 'Catalog Error: Scalar Function with name list_sum does not exist!',
}

/** A server that returns this error for matching statements, and records the texts that it receives. */
function createRejectingRunner(what: RegExp, answer: Outcome, profile = generic) {
  return createRunner((sql) => (what.test(sql) ? answer : undefined), profile)
}

function createRunner(lie: Lie, profile = generic) {
  const sent: string[] = []
  const subject = lyingTarget(two.honest, (sql, outcome, statement) => {
    sent.push(sql)
    return lie(sql, outcome, statement)
  })
  const trials = new SupportedTrials({
    sides: { reference: two.reference, subject, profile: { ...profile, types: duckdb.types } },
    oracles: differential,
    settings: two.settings,
    refusals: profile.isComplete ? undefined : new Refusals(),
    grammar: duckdbGrammar,
    signal: new AbortController().signal,
  })
  const run = async (sql: string) => {
    sent.length = 0
    const { trial, refused, simplified } = await trials.run(parseCase(sql, 'x.sql').plan)
    const reasons = refused.map(({ because, count }) => `${count} ${because}`)
    const found = findFirstMismatch(trial)?.mismatch.mismatch
    return { found, reasons, simplified, sent: [...sent] }
  }
  return run
}

const REASON = `the server rejects the function list_sum: ${NO_FUNCTION.message}`

describe('a statement that an unknown server rejects', () => {
  test('is skipped in its case, and not sent again', async () => {
    const run = createRejectingRunner(/list_sum/, NO_FUNCTION)
    const first = await run('SELECT 1; SELECT list_sum([1, 2]); SELECT [3];')
    expect(first).toMatchObject({ found: undefined, reasons: [`1 ${REASON}`] })
    const second = await run('SELECT 2; SELECT list_sum([4]) + 1; SELECT [5];')
    expect(second).toMatchObject({ found: undefined, reasons: [`1 ${REASON}`] })
    expect(second.sent.filter((sql) => sql.includes('list_sum'))).toEqual([])
  })

  test('is sent as a simple query if only its protocol mode is rejected', async () => {
    const message = 'no binary results'
    const answer: Outcome = { kind: 'error', errorClass: 'not-implemented', message }
    const run = createRunner((_sql, _outcome, sent) => (sent?.wire?.results ? answer : undefined))
    const sql = `-- @delivery extended results=binary\nSELECT DATE '2020-01-01';\nSELECT 2;`
    const first = await run(sql)
    expect(first).toMatchObject({ found: undefined, reasons: [], simplified: [{ count: 1 }] })
    // The case runs twice. Four probes narrow the rejection down to binary results.
    expect(first.sent.filter((one) => one === 'SELECT 2')).toHaveLength(2)
    expect(first.sent.filter((one) => one.includes('DATE'))).toHaveLength(2 + 4)
    const second = await run(sql)
    expect(second.sent.filter((one) => one.includes('DATE'))).toHaveLength(1)
  })

  test('is recognized by its result type, which its text does not show', async () => {
    const answer: Outcome = { kind: 'error', errorClass: 'not-implemented', message: 'no decimals' }
    const run = createRejectingRunner(/\.5/, answer)
    await run('SELECT 1; SELECT 1.5;')
    expect((await run('SELECT 2.5; SELECT 2;')).sent).toEqual(['SELECT 2'])
  })

  test('loses a column whose type the server cannot store', async () => {
    const answer: Outcome = { kind: 'error', errorClass: 'not-implemented', message: 'no maps' }
    const run = createRejectingRunner(/MAP\(/, answer)
    const sql = `CREATE TABLE t (a INTEGER, m MAP(VARCHAR, INTEGER));
INSERT INTO t VALUES (1, MAP {'x': 1});
SELECT a FROM t;`
    const { found, reasons, sent } = await run(sql)
    expect({ found, reasons, last: sent.slice(-3) }).toEqual({
      found: undefined,
      reasons: ['1 the server cannot store the type MAP(VARCHAR, INTEGER)'],
      last: ['CREATE TABLE t (a INTEGER)', 'INSERT INTO t VALUES (1)', 'SELECT a FROM t'],
    })
    expect((await run(sql)).sent).toHaveLength(3)
  })

  test.each([
    ['a constraint', /PRIMARY KEY/, 'CREATE TABLE t (a INTEGER PRIMARY KEY, b DATE);'],
    [
      'a statement that the reference rejects with a different column',
      /^INSERT/,
      `CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE t (a INTEGER, b mood);
      INSERT INTO t VALUES (1, 'ok');`,
    ],
  ])('is not blamed on a type if the cause is %s', async (_, refused, sql) => {
    const answer: Outcome = { kind: 'error', errorClass: 'not-implemented', message: 'not yet' }
    const { reasons } = await createRejectingRunner(refused, answer)(sql)
    expect(reasons).not.toEqual([])
    expect(reasons.join()).not.toContain('cannot store')
  })

  const lost: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: '' }
  const losingAt = (text: string) =>
    createRunner((sql, _outcome, { delivery } = statement('')) =>
      delivery === 'prepared' && sql.includes(text) ? lost : undefined,
    )
  const prepared = (text: string) => `-- @delivery prepared\nSELECT ${text};\n`

  test.each([
    ['the rest of three cases', '2', 'BEGIN;\n'],
    ['three connections and has never worked', 'SELECT', ''],
  ])('disables its whole protocol mode once that mode has cost %s', async (_, at, before) => {
    const run = losingAt(at)
    for (const text of ['1', '2', '32', '42']) await run(before + prepared(text))
    const { found, simplified } = await run(prepared('1'))
    const because = '3 statements got no valid response in protocol mode prepared'
    expect({ found, simplified }).toEqual({
      found: undefined,
      simplified: [{ what: 'statement', because, count: 1 }],
    })
  })

  test.each([
    ['a statement that fails', 'prepared', 'nothing'],
    ['a row limit', 'prepared fetch=2', '2'],
    ['driver-specific messages and a statement that fails', 'prepared messages=PDHBE', 'nothing'],
  ])(
    'disables its protocol mode only with %s, if only that loses connections',
    async (how, delivery, text) => {
      const run = losingAt(text)
      const lossy = `BEGIN;\n-- @delivery ${delivery}\nSELECT ${text};`
      for (const one of [prepared('1'), lossy, lossy, lossy]) await run(one)
      const because = `3 statements got no valid response in protocol mode prepared with ${how}`
      expect((await run(lossy)).simplified).toEqual([{ what: 'statement', because, count: 1 }])
      expect((await run(prepared('1'))).simplified).toEqual([])
    },
  )

  test('avoids the new features of a statement after one hang, and keeps the others', async () => {
    const hung: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'no answer' }
    const run = createRunner((sql) => (sql.includes('upper') ? hung : undefined))
    await run("SELECT lower('a') AS v;")
    expect((await run("SELECT upper('a') AS v;")).found).toBeDefined()
    const { found, reasons } = await run("SELECT upper('b') AS v;\nSELECT lower('b') AS v;")
    expect(found).toBeUndefined()
    expect(reasons).toEqual([
      expect.stringContaining('a statement with the function upper has hung'),
    ])
  })

  test('disables a protocol mode that has never worked, whichever variants failed', async () => {
    const run = losingAt('SELECT')
    for (const form of ['fetch=2', 'results=binary', 'messages=PDHBE'])
      await run(`-- @delivery prepared ${form}\nSELECT 1;`)
    expect((await run(prepared('1'))).simplified).toHaveLength(1)
  })

  test.each([
    ['single queries lose their connections', ''],
    ['several statements come after one lost connection', 'BEGIN;\n'],
  ])('does not disable its protocol mode if %s', async (_, before) => {
    const run = losingAt('2')
    await run(before + ['1', '2', '32', '42'].map(prepared).join(''))
    expect(await run(prepared('1'))).toMatchObject({ simplified: [] })
  })

  test("is a finding if the server lost an argument's type", async () => {
    const message = 'Binder Error: Could not choose a best candidate function for the function call'
    const run = createRejectingRunner(/\+/, { kind: 'error', errorClass: 'binder', message })
    expect(await run('SELECT 1 + 1;')).toMatchObject({ found: 'outcome', reasons: [] })
  })

  test('is a finding if the profile is complete', async () => {
    const run = createRejectingRunner(/list_sum/, NO_FUNCTION, duckdb)
    expect(await run('SELECT list_sum([1, 2]);')).toMatchObject({ found: 'outcome', reasons: [] })
  })

  test('is a finding if the error is about a table that the case created', async () => {
    const message = 'Catalog Error: Table with name t does not exist!'
    const run = createRejectingRunner(/FROM t/, { kind: 'error', errorClass: 'catalog', message })
    const found = await run('CREATE TABLE t (i INTEGER); SELECT i FROM t;')
    expect(found).toMatchObject({ found: 'outcome', reasons: [] })
  })

  test('is a finding if all its features have worked before', async () => {
    const run = createRejectingRunner(/99/, {
      ...NO_FUNCTION,
      message: 'Parser Error: no',
    } as Outcome)
    const found = await run('SELECT 1 + 2; SELECT 99 + 2;')
    expect(found).toMatchObject({ found: 'outcome', reasons: [] })
  })
})

describe('learning from isolated statements', () => {
  const unsupported: Outcome = { kind: 'error', errorClass: 'not-implemented', message: 'not yet' }
  const countRuns = (sent: readonly string[]) => sent.filter((sql) => sql === 'SELECT 7').length

  test('blames a clause, not the type of the column that it names', async () => {
    const { reasons } = await createRejectingRunner(
      /RETURNING/,
      unsupported,
    )(
      `CREATE TABLE t (n INTEGER, v VARCHAR); INSERT INTO t (n, v) VALUES (1, 'a') RETURNING n; SELECT v FROM t;`,
    )
    expect(reasons).toEqual(['1 the server rejects RETURNING in INSERT: not yet'])
  })

  test('blames only the unsupported one of several new functions', async () => {
    const run = createRejectingRunner(/reverse/, unsupported)
    const { reasons } = await run("SELECT upper('a'), lower(reverse('b')), abs(1);")
    expect(reasons).toEqual(['1 the server rejects the function reverse: not yet'])
    expect((await run("SELECT reverse('c'); SELECT upper('d');")).sent).toEqual([
      "SELECT upper('d')",
    ])
  })

  test('does not let a new function excuse an unrelated error', async () => {
    const result = await createRejectingRunner(/99/, unsupported)('SELECT 1; SELECT abs(1), 99;')
    expect(result).toMatchObject({ found: 'outcome', reasons: [] })
  })

  test('learns nothing from a rejection that does not reproduce', async () => {
    const errors = [unsupported]
    const run = createRunner((sql) => (sql.includes('abs') ? errors.pop() : undefined))
    expect(await run('SELECT abs(1);')).toMatchObject({ found: 'outcome', reasons: [] })
    expect((await run('SELECT abs(2);')).sent).toEqual(['SELECT abs(2)'])
  })

  test('does not blame the result type of a rejected query', async () => {
    const result = await createRejectingRunner(/99/, unsupported)('SELECT 1; SELECT 1.5, 99;')
    expect(result).toMatchObject({ found: 'outcome', reasons: [] })
  })

  test('skips only the statement if no edit isolates a feature', async () => {
    const run = createRejectingRunner(/99/, unsupported)
    const { reasons } = await run('SELECT 1; SELECT abs(1), abs(2), abs(3), 99;')
    expect(reasons).toEqual(['1 the server rejects a statement: not yet'])
    expect((await run('SELECT abs(4);')).sent).toEqual(['SELECT abs(4)'])
  })

  test('treats a missing extension as unsupported', async () => {
    const message =
      'Catalog Error: Type with name "JSON" is not in the catalog, but it exists in the json extension.'
    const run = createRejectingRunner(/JSON/, { kind: 'error', errorClass: 'catalog', message })
    const { reasons } = await run('CREATE TABLE t (a INTEGER, j JSON); SELECT a FROM t;')
    expect(reasons).toEqual(['1 the server cannot store the type JSON'])
  })

  const functions = ['abs', 'sign', 'floor', 'ceil', 'sqrt']
  const inserts = functions.map((name) => `INSERT INTO t VALUES (${name}(1));`).join(' ')
  const anyFunction = new RegExp(functions.join('|'))

  test('reruns a case once for several rejected writes', async () => {
    const run = createRejectingRunner(anyFunction, unsupported)
    const { found, reasons, sent } = await run(`SELECT 7; CREATE TABLE t (a INTEGER); ${inserts}`)
    expect([found, reasons.length, countRuns(sent)]).toEqual([undefined, 5, 2])
  })

  test('truncates a case in which each rejection masks the next', async () => {
    let isAborted = false
    const run = createRunner((sql) => {
      if (!sql.startsWith('INSERT')) isAborted = false
      if (isAborted) return { kind: 'error', errorClass: 'transaction', message: 'aborted' }
      isAborted = anyFunction.test(sql)
      return isAborted ? unsupported : undefined
    })
    const { found, reasons, sent } = await run(`SELECT 7; CREATE TABLE t (a INTEGER); ${inserts}`)
    expect([found, countRuns(sent)]).toEqual([undefined, 4])
    expect(reasons.at(-1)).toBe('3 the case still had unsupported statements after 3 attempts')
  })
})

test('clients start at the same point when an earlier step is split into several', () => {
  const refusals = new Refusals([{ needs: ['delivery:pipeline'], because: 'it refuses %' }])
  const created = 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1)'
  const plan: Plan = {
    sessions: ['a', 'w1'].map((name) => ({ name, node: 'any' })),
    steps: [
      { kind: 'statement', session: 'a', statement: statement(created, { delivery: 'pipeline' }) },
      { kind: 'statement', session: 'a', statement: statement('SELECT 1') },
    ],
    clients: [{ session: 'w1', program: 'reader', args: {}, at: 1 }],
    features: [],
  }
  const supported = refusals.supportedPart(plan, []).plan
  expect(supported.steps).toHaveLength(3)
  expect(supported.clients).toMatchObject([{ at: 2 }])
})

test('without a reference, an expected failure is not a rejection', async () => {
  const refusals = new Refusals()
  const trials = new SupportedTrials({
    sides: { reference: absentTarget, subject: two.honest, profile: generic },
    oracles: [],
    settings: two.settings,
    refusals,
    signal: new AbortController().signal,
  })
  const meant = parseCase('-- @expect parser\nSELEC 1;\nSELECT 1;\n', 'x.sql').plan
  expect((await trials.run(meant)).refused).toEqual([])
  expect(refusals.all).toEqual([])
  expect((await trials.run(parseCase('SELEC 2;\n', 'y.sql').plan)).refused).toHaveLength(1)
})

test('a locked setting is skipped, but the rejection of one that has worked is a mismatch', async () => {
  const message = 'the configuration has been locked'
  const run = createRejectingRunner(/default_order|nulls_last/, {
    kind: 'error',
    errorClass: 'invalid-input',
    message,
  })
  await run("SET default_null_order = 'nulls_first';")
  const locked = await run("SET default_order = 'asc'; SELECT 1;")
  expect(locked).toMatchObject({ found: undefined, reasons: [expect.stringContaining(message)] })
  expect((await run("SET default_null_order = 'nulls_last';")).found).toBe('outcome')
})
