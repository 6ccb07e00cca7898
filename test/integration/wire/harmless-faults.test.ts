import { describe, expect, onTestFinished, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { wire } from '../../../oracles/wire/wire.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { checkTrial } from '../../../src/commands/check/expectations/check-trial.js'
import { compareResults, isRegression } from '../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../src/commands/check/expectations/expectation.js'
import type { Profile } from '../../../src/core/profile.js'
import { listGaps, mismatchesIn } from '../../../src/core/verdict.js'
import { type Trial, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../../src/mutants/mutants.js'
import type { MutantStack } from '../../../src/mutants/stack.js'
import { findRejection } from '../../../src/runner/refusals/rejection.js'
import { startFaultProxies } from '../../../src/targets/postgres-protocol/faulty-endpoints.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { createProject } from '../../cluster/project.js'
import { type React, useAnsweringRelay } from '../../harness/answering-relay.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('harmless')

/** Starts a server that stops with the test. Returns a function that runs a case on it, with or without mutants. */
async function useServer(react: React = () => undefined) {
  const upstream = parsePgUrl((await useAnsweringRelay(react)).url, { environment: {} })
  return async (text: string, mutant?: MutantStack): Promise<Trial & { probed: Profile }> => {
    const proxies = mutant ? await startFaultProxies(upstream, mutant) : undefined
    onTestFinished(() => proxies?.stop())
    const subject = await openPgTarget({
      name: 'subject',
      endpoints: (proxies?.endpoints ?? upstream) as typeof upstream,
      files: undefined,
      profile: 'generic',
      check: { unprotected: undefined },
      skipsCancelProbe: true,
    })
    const { plan } = parseCase(`-- goldeneye case 1\n${text}`, 'a.sql')
    const sides = { reference: two.reference, subject, profile: generic }
    const settings = { ...two.settings, timeoutMs: 300_000 }
    const trial = await tryPlan(plan, sides, [differential, state, wire], settings).finally(() =>
      subject.close(),
    )
    return { ...trial, probed: subject.profile }
  }
}

function listKinds({ verdicts }: Trial): readonly string[] {
  const all = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
  return [...new Set(all.map(({ mismatch }) => mismatch))].sort()
}

function listRegressions(recorded: Trial, now: Trial): readonly string[] {
  const before = checkTrial(recorded, generic)
  return compareResults(recordExpectations([before, before]), checkTrial(now, generic))
    .filter(isRegression)
    .map(({ section, name }) => `${section} ${name}`)
}

/** Meets each fault before the wrong value, and in the same response. */
const MEETS_EVERY_FAULT = `CREATE TABLE t (i INTEGER PRIMARY KEY, d DOUBLE);
-- @batch
;
-- @end
-- @protocol close-portal
SELECT 1 AS v;
-- @delivery extended messages=PDHBE
-- @params INTEGER '1'
INSERT INTO t VALUES ($1, 'nan');
-- @delivery prepared messages=PBDHE
INSERT INTO t VALUES (2, 2);
-- @delivery extended
SELECT d FROM t ORDER BY i;`

describe('a harmless protocol fault', () => {
  const expectHidesNothing = async (fault: MutantName): Promise<void> => {
    const run = await useServer()
    const faulty = await run(MEETS_EVERY_FAULT, fault)
    const both = await run(MEETS_EVERY_FAULT, `${fault}+nan-as-null`)
    const fixed = await run(MEETS_EVERY_FAULT, 'nan-as-null')
    expect(listKinds(faulty)).toEqual(['protocol'])
    expect(listKinds(both)).toEqual([...listKinds(fixed), 'protocol'].sort())
    expect(listRegressions(faulty, both)).toContain('step 6 value:1')
    expect(listRegressions(both, fixed)).toEqual([])
    expect(listRegressions(fixed, both)).not.toEqual([])
  }

  test('bind-unconfirmed hides no wrong value, and its fix is no regression', () =>
    expectHidesNothing('bind-unconfirmed'))

  test.each<MutantName>([
    'parse-unconfirmed',
    'close-unconfirmed',
    'no-data-missing',
    'parameters-undescribed',
    'empty-query-unconfirmed',
    'select-uncompleted',
    'bind-confirmed-twice',
    'tag-count-off',
    'login-unconfirmed',
  ])('nor does %s', { tags: 'slow' }, expectHidesNothing)

  test.each<MutantName>(['bind-unconfirmed', 'parameters-undescribed', 'no-data-missing'])(
    '%s is one finding, whichever message shows it',
    { tags: 'slow', timeout: 600_000 },
    async (mutant) => {
      const project = createProject((await useAnsweringRelay(() => undefined)).url)
      const steps = ['CREATE TABLE t (i INTEGER)', 'INSERT INTO t VALUES (1)', 'SELECT i FROM t']
      const modes = ['extended', 'extended messages=PDHBE', 'prepared messages=PDSBE']
      const text = `-- goldeneye case 1\n${steps.map((sql, at) => `-- @delivery ${modes[at]}\n${sql};\n`).join('')}`
      const flags = `--reduce-budget 0 --mutant ${mutant}`
      const ids = new Set((await project.replay(text, 1, `${flags} --verbose`)).match(/GE-\w+/g))
      expect(ids.size).toBe(1)
      await project.run(`known add ${[...ids][0]} --issue https://example.org/1 --reason old`, 0)
      await project.replay(text, 0, flags)
      await project.replay(text, 1, `${flags}+bind-confirmed-twice+tag-count-off`)
    },
  )

  test('hides no second fault in the same response', { tags: 'slow' }, async () => {
    const run = await useServer()
    const text = '-- @delivery extended\nSELECT 1 AS v;'
    const both = await run(text, 'bind-unconfirmed+tag-count-off')
    expect(listRegressions(await run(text, 'bind-unconfirmed'), both)).not.toEqual([])
    expect(listRegressions(both, await run(text, 'tag-count-off'))).toEqual([])
  })
})

describe('a rejected protocol mode', () => {
  const REJECTION = { sqlstate: '0A000', message: 'named statements are not supported' }
  const COMMITS = `CREATE TABLE t (d DOUBLE);
BEGIN;
-- @delivery prepared
-- @params DOUBLE 'nan'
INSERT INTO t VALUES ($1);
-- @delivery prepared
COMMIT;
SELECT d FROM t;`

  test('is replaced by one that works, and is a regression if it worked before', async () => {
    let rejects = true
    const run = await useServer((_, __, isNamed) => (rejects && isNamed ? REJECTION : undefined))
    const rejected = await run(COMMITS)
    expect(rejected.verdicts.map(({ verdict }) => verdict.kind)).toEqual([
      'agree',
      'agree',
      'agree',
    ])
    expect(rejected.verdicts.flatMap(({ verdict }) => listGaps(verdict))).toContainEqual(
      expect.objectContaining({ reason: 'unsupported', what: 'protocol mode prepared' }),
    )
    const wrong = await run(COMMITS, 'nan-as-null')
    expect(listKinds(wrong)).toContain('value')
    expect(listRegressions(rejected, wrong)).toContain('step 5 value:1')
    rejects = false
    const working = await run(COMMITS)
    expect(listRegressions(rejected, working)).toEqual([])
    expect(listRegressions(working, rejected)).toEqual(['step 3 succeeds', 'step 4 succeeds'])
  })

  const BATCH = `-- @batch
INSERT INTO t VALUES ('nan'); INSERT INTO t VALUES (2); SELECT count(*) AS n FROM t;
-- @end
SELECT d FROM t ORDER BY d;`

  test.for(['pipeline', 'pipeline sync=each', 'simple'])(
    'is replaced for a batch in the mode %s',
    { tags: 'slow' },
    async (mode) => {
      let rejects = false
      const run = await useServer((sql, isSimple) => {
        const isRejected = mode === 'simple' ? /^(?:INSERT|SELECT 1).*; \w/.test(sql) : !isSimple
        return rejects && isRejected ? REJECTION : undefined
      })
      const text = `CREATE TABLE t (d DOUBLE);\n-- @delivery ${mode}\n${BATCH}`
      const working = await run(text)
      rejects = true
      const rejected = await run(text)
      expect(listKinds(rejected)).toEqual([])
      expect(rejected.evidence.subject.records[1]).toMatchObject({
        modeRejection: REJECTION,
        outcomes: [{ kind: 'done' }, { kind: 'done' }, { rows: [['2']] }],
      })
      expect(listKinds(await run(text, 'nan-as-null'))).toContain('value')
      expect(listRegressions(rejected, working)).toEqual([])
      expect(listRegressions(working, rejected)).not.toEqual([])
    },
  )

  test('is not assumed for a batch that may have had an effect', { tags: 'slow' }, async () => {
    const run = await useServer((sql) => (sql.includes('(2); ') ? REJECTION : undefined))
    const { evidence } = await run(`CREATE TABLE t (d DOUBLE);\n${BATCH}`)
    expect(evidence.subject.records[1]?.outcomes).toMatchObject([REJECTION])
  })

  test('is not blamed for a statement that every mode rejects', { tags: 'slow' }, async () => {
    const run = await useServer((sql) => (sql.includes('77') ? REJECTION : undefined))
    const { evidence } = await run('-- @delivery prepared\nSELECT 77 AS v;')
    expect(evidence.subject.records[0]?.modeRejection).toBeUndefined()
    expect(findRejection(evidence, 0)).toMatchObject(REJECTION)
  })
})

test("a syntax error of the server's own DuckDB is no missing feature", async () => {
  const run = await useServer((sql) => {
    if (sql.includes('QUALIFY')) return { sqlstate: '42601', message: 'syntax error at QUALIFY' }
    return sql.includes('RETURNING') ? { sql: sql.replace('RETURNING', 'RETURNIGN') } : undefined
  })
  const { evidence, probed } = await run(`CREATE TABLE t (i INTEGER);
SELECT i FROM t QUALIFY row_number() OVER () = 1;
INSERT INTO t VALUES (1) RETURNING i;`)
  expect([1, 2].map((at) => findRejection(evidence, at) !== undefined)).toEqual([true, false])
  expect(probed.capabilities).toContain('returning')
})

test('a result with an unreadable column must succeed, and its other columns must match', async () => {
  const query = 'SELECT 7 AS id, get_type(1) AS ty'
  let answer: ReturnType<React>
  const run = await useServer((sql) => (sql.includes('get_type') ? answer : undefined))
  answer = { sql: "SELECT 7 AS id, 'INTEGER' AS ty" }
  const right = await run(`${query};`)
  expect(listKinds(right)).toEqual([])
  answer = { sql: "SELECT 8 AS id, 'INTEGER' AS ty" }
  expect(listKinds(await run(`${query};`))).toEqual(['value'])
  answer = { sqlstate: 'XX001', message: 'Corrupt database file' }
  const failed = await run(`${query};`)
  expect(listKinds(failed)).toEqual(['outcome'])
  expect(listRegressions(right, failed)).toContain('step 1 succeeds')
  expect(listKinds(await run(`-- @batch\n${query}; SELECT 1;\n-- @end`))).toEqual(['outcome'])
})
