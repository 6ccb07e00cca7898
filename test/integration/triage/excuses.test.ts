import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { compareResults } from '../../../src/commands/check/expectations/compare.js'
import { CaseRecorder } from '../../../src/commands/check/expectations/record-case.js'
import { runChecks } from '../../../src/commands/check/expectations/run-checks.js'
import type { ErrorClass } from '../../../src/core/error-class.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { isFatalMismatch } from '../../../src/core/severity.js'
import type { Target } from '../../../src/core/target.js'
import { listGaps } from '../../../src/core/verdict.js'
import { listPermittedRejections } from '../../../src/execute/both-sides/permitted-rejections.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { findRejection } from '../../../src/runner/refusals/rejection.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import { lyingTarget, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('excuses', 1)

const replacing = (from: string, to: string) =>
  mistakenTarget(two.honest, (sql) => sql.replace(from, to))
/** Gives this outcome for every statement that contains 77. */
const answering = (outcome: Outcome, target = two.honest) =>
  lyingTarget(target, (sql) => (sql.includes('77') ? outcome : undefined))
const error = (errorClass: ErrorClass, sqlstate: string, message: string): Outcome => ({
  kind: 'error',
  errorClass,
  sqlstate,
  message,
})

function createContext(subject: Target, variant?: Target) {
  return {
    sides: { reference: two.reference, subject, profile: duckdb },
    settings: two.settings,
    oracles: [differential, state],
    signal: new AbortController().signal,
    perturbed: async () =>
      variant
        ? [{ what: 'unoptimized', path: 'optimizer', open: async () => variant } as const]
        : [],
    nowMs: () => 0,
    confirm: 1,
    reduceBudgetMs: 0,
  }
}

async function triage(sql: string, subject: Target, variant?: Target, reduceBudgetMs = 0) {
  const { sides, ...context } = createContext(subject, variant)
  const asRun = await tryPlan(parseCase(sql, 'a.sql').plan, sides, context.oracles, two.settings)
  const record = new Recorded()
  const options = { ...context, reduceBudgetMs, known: new KnownDifferences([]) }
  const { trial } = await triageCase(asRun, FROM, { sides, options, record })
  const findings = record.findings.filter(({ status }) => status !== 'unconfirmed')
  return { trial, findings, kinds: findings.map(({ mismatch }) => mismatch.mismatch) }
}

const fill = (rows: number, note = "'n'") => `
CREATE TABLE o (key UUID DEFAULT gen_random_uuid(), id INT, amount INT, note TEXT, made TIMESTAMPTZ DEFAULT now());
INSERT INTO o (id, amount, note) SELECT range, 100, ${note} FROM range(${rows});
UPDATE o SET amount = 105 WHERE id = 1;`

test.each([
  ['a table', fill(3), '105', '106', 'state'],
  ['a table in which the wrong row was updated', fill(3), 'id = 1', 'id = 2', 'state'],
  ['a large table', fill(3000), '105', '106', 'state'],
  ['a large table that is dropped', `${fill(3000)} DROP TABLE o;`, '105', '106', 'state'],
  ['a table with long rows', fill(3, "repeat('n', 2000)"), '105', '106', 'state'],
  ['a copy', `${fill(3)} CREATE TABLE c AS FROM o; DROP TABLE o;`, '105', '106', 'state'],
  [
    'a view',
    `${fill(3)} CREATE VIEW v AS FROM o; FROM v ORDER BY key; DROP TABLE o;`,
    '105',
    '106',
    'value',
  ],
])('volatile defaults excuse only their columns in %s', async (_, sql, from, to, kind) => {
  const healthy = await triage(sql, two.honest)
  expect(healthy.kinds).toEqual([])
  const extents = healthy.trial.verdicts
    .flatMap(({ verdict }) => listGaps(verdict))
    .map(({ extent }) => extent)
  expect(new Set(extents.filter((extent) => extent !== 'cell'))).toEqual(new Set(['column']))
  expect((await triage(sql, replacing(from, to))).kinds).toContain(kind)
})

test.each(["INT DEFAULT nextval('s')", "UUID DEFAULT (md5(nextval('s')::text)::uuid)"])(
  'a column %s does not excuse the rows at a LIMIT',
  async (column) => {
    const sql = `CREATE SEQUENCE s; CREATE TABLE o (id ${column}, v TEXT);
INSERT INTO o (v) VALUES ('a'), ('b'), ('c'); SELECT id, v AS w FROM o LIMIT 2;`
    expect((await triage(sql, two.honest)).kinds).toEqual([])
    expect((await triage(sql, replacing('v AS w', "v || 'x' AS w"))).kinds).toEqual(['value'])
  },
)

const TWO_KEYS = 'CREATE TABLE t (a INT PRIMARY KEY, b INT UNIQUE, v INT);'
const COLLIDING = 'VALUES (1, 1, 0), (2, 1, 5), (3, 1, 0)'

test.each<[string, string, string, string, boolean]>([
  [
    'either colliding row',
    `${TWO_KEYS} INSERT OR IGNORE INTO t ${COLLIDING};`,
    '(1, 1, 0), ',
    '',
    false,
  ],
  [
    'either colliding row of a query',
    `CREATE TABLE t (a INT PRIMARY KEY, b INT, v INT); CREATE UNIQUE INDEX i ON t (b);
    INSERT INTO t SELECT * FROM (${COLLIDING}) ON CONFLICT DO NOTHING RETURNING v;`,
    '(1, 1, 0), ',
    '',
    false,
  ],
  [
    'no colliding row',
    `${TWO_KEYS} INSERT OR IGNORE INTO t ${COLLIDING};`,
    COLLIDING,
    'FROM t',
    true,
  ],
  [
    'a wrong row without a collision',
    `${TWO_KEYS} INSERT OR IGNORE INTO t VALUES (1, 1, 0), (2, 2, 5);`,
    '(2, 2, 5)',
    '(2, 2, 6)',
    true,
  ],
  [
    'the later row on a single key',
    `CREATE TABLE t (a INT, b INT UNIQUE, v INT); INSERT OR IGNORE INTO t ${COLLIDING};`,
    '(1, 1, 0), ',
    '',
    true,
  ],
])('whether an upsert that keeps %s is a finding', async (_, sql, from, to, isFinding) => {
  expect((await triage(sql, replacing(from, to))).kinds.length > 0).toBe(isFinding)
})

const CONVERSION = error('conversion', '22P02', 'Conversion Error: no')
const INTERNAL = error('internal', 'XX000', 'INTERNAL Error: index out of range')

test.each<[string, Outcome, Outcome | undefined, boolean]>([
  ['a wrong value', CONVERSION, undefined, true],
  ['an error of a different class', CONVERSION, error('catalog', '42P01', 'no table'), true],
  ['an internal error', CONVERSION, INTERNAL, true],
  ['the same internal error', INTERNAL, INTERNAL, true],
  ['the same ordinary error', CONVERSION, CONVERSION, false],
])(
  'if a rerun with other settings fails, is %s a finding?',
  async (_, ofVariant, ofSubject, isFinding) => {
    const subject = ofSubject ? answering(ofSubject) : replacing('77', '78')
    const { findings } = await triage('SELECT 77 AS i;', subject, answering(ofVariant), 1)
    expect(findings.map(({ attribution }) => attribution?.blame)).toEqual(
      isFinding ? ['genuine'] : [],
    )
  },
)

const INTERNAL_AS = (sqlstate: string) =>
  error('internal', sqlstate, 'INTERNAL Error: this is not supported')
const CLOSED: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }
const MAY_REJECT = 'CREATE TABLE t (i INT);\n-- @may-reject\nINSERT INTO t VALUES (77);'
const MASKED = 'CREATE TABLE t (i INT); INSERT INTO t VALUES (55); SELECT i + 77 FROM t;'

test.each<[string, string, Outcome]>([
  ['a volatile statement', 'SELECT random() + 77;', INTERNAL],
  ['a statement that fails on both sides', "SELECT 'x77'::INT;", INTERNAL_AS('22P02')],
  ['an unsupported statement', 'SELECT 77;', INTERNAL_AS('0A000')],
  ['a statement that only PostgreSQL has', 'SET statement_timeout = 77;', INTERNAL_AS('42704')],
  ['a statement that may be rejected', MAY_REJECT, INTERNAL_AS('0A000')],
  ['a read after an unsupported write', MASKED, INTERNAL],
  ['a read after an unsupported write', MASKED, CLOSED],
])('%s does not excuse a fatal failure', async (_, sql, outcome) => {
  const unsupported = error('not-implemented', '0A000', 'not supported')
  const old = lyingTarget(two.honest, (text) => (text.includes('55') ? unsupported : undefined))
  const { findings, trial } = await triage(sql, answering(outcome, old))
  expect(findings.map(({ mismatch }) => isFatalMismatch(mismatch))).toEqual([true])
  expect(findRejection(trial.evidence, trial.evidence.plan.steps.length - 1)).toBeUndefined()
})

test.each<[Outcome, boolean, boolean]>([
  [error('other', 'XX000', 'volatile functions are disabled'), true, true],
  [error('not-implemented', '0A000', 'SET is not supported'), true, true],
  [error('permission', '42501', 'settings are locked'), true, true],
  [error('other', 'XX000', 'unsupported type in the result encoder'), false, true],
  [error('not-implemented', '0A000', 'Catalog Error: no such variable'), false, true],
  [error('other', 'XX000', 'lost the session'), false, false],
])(
  '@may-reject permits $message on a single server, and on a cluster',
  async (outcome, ...permits) => {
    const { plan } = parseCase(MAY_REJECT, 'a.sql')
    const { sides, oracles } = createContext(answering(outcome))
    const { evidence, verdicts } = await tryPlan(plan, sides, oracles, two.settings)
    expect(verdicts[0]?.verdict.kind === 'mismatch').toBe(!permits[0])
    const target = { ...evidence.subject.target, nodes: ['a', 'b'] }
    const ofCluster = listPermittedRejections({
      plan,
      reference: { ...evidence.reference, records: [] },
      subject: { ...evidence.subject, target },
    })
    expect(ofCluster.length > 0).toBe(permits[1])
  },
)

test.each([INTERNAL, CLOSED])(
  'a fatal failure that does not recur is a finding: $kind',
  async (outcome) => {
    let count = 0
    const subject = lyingTarget(two.honest, () => (++count === 1 ? outcome : undefined))
    expect((await triage('SELECT 77;', subject)).findings).toMatchObject([{ status: 'flaky' }])
  },
)

test('an internal error while the final state is read is a finding', async () => {
  const unreadable = { kind: 'unavailable', node: 'n', reason: 'no', outcome: INTERNAL } as const
  const subject = { ...replacing('', ''), state: async () => [unreadable] }
  const { findings } = await triage('CREATE TABLE t (i INT);', subject)
  expect(findings).toMatchObject([{ mismatch: { code: 'internal-error' } }])
})

test('a recorded error does not excuse an internal one', async () => {
  const { plan } = parseCase("SELECT 'x77'::INT;", 'a.sql')
  const before = createContext(answering(error('internal', 'XX000', 'failed')))
  const expectations = await new CaseRecorder(plan, before).finish(1)
  const { results } = await runChecks(plan, createContext(answering(INTERNAL)))
  expect(compareResults(expectations, results)).toMatchObject([{ kind: 'regression' }])
})

const rejecting = (outcome: Outcome) =>
  answering(outcome, replacing('VALUES (77)', 'SELECT 1 WHERE false'))
const SYNTAX = error('parser', '42601', 'Parser Error: syntax error at or near "2024"')

test.each<[Outcome, boolean]>([
  [error('not-implemented', '0A000', 'now() would differ between nodes'), true],
  [error('internal', 'XX000', 'non-deterministic function'), true],
  [error('internal', 'XX000', 'index out of bounds'), false],
  [error('internal', 'XX000', 'replication failed'), false],
  [error('io', '58030', 'write failed'), false],
  [SYNTAX, false],
])('%o is a permitted rejection: %s', async (outcome, isPermitted) => {
  const { kinds, trial } = await triage(MAY_REJECT, rejecting(outcome))
  expect(kinds).toEqual(isPermitted ? [] : ['outcome'])
  expect(findRejection(trial.evidence, 1)).toBeUndefined()
})
