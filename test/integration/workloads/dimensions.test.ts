import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Statement } from '../../../src/core/statement.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { rewriteStatements } from '../../unit/runner/rewriting-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { sampleOf } from '../../unit/workloads/samples.js'

/** One thread, as in a run. With more, an upsert on several keys keeps either of two colliding rows. */
const duckdbs = twoDuckDBs('dimensions', 1)

async function findMismatch(plan: Plan, subject: Target) {
  const sides = { reference: duckdbs.reference, subject, profile: duckdb }
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  return findFirstMismatch(await tryPlan(plan, sides, [differential, state], settings))?.mismatch
}

const TABLE = 'CREATE TABLE t (w VARCHAR);'
const DIGEST = 'SELECT md5(w) FROM t;'
const NUMBERS = Array.from({ length: 1100 }, (_, at) => at + 1)
const PARAMETERS = NUMBERS.slice(0, 130)
const UPDATES = Array(33).fill("UPDATE t SET w = md5(coalesce(w, ''))").join('; ')

/**
 * For each feature, a case and a server bug that only such a case can show.
 */
const BUGS: readonly (readonly [string, string, () => (sent: Statement) => string])[] = [
  [
    'long-literal',
    `INSERT INTO t VALUES ('${NUMBERS.join(' ')}'); ${DIGEST}`,
    () =>
      ({ sql }) =>
        sql.replace(/'([\d ]{4000})[\d ]+'/, "'$1'"),
  ],
  [
    'parameter-list',
    `-- @delivery extended
-- @params ${PARAMETERS.map((n) => `VARCHAR '${n}'`).join(', ')}
INSERT INTO t VALUES ${PARAMETERS.map((n) => `($${n}::VARCHAR)`).join(', ')};`,
    () =>
      ({ sql }) =>
        sql.replace('$128::', () => '$1::'),
  ],
  [
    'long-batch',
    `INSERT INTO t VALUES ('');\n-- @batch\n${UPDATES}\n-- @end\n${DIGEST}`,
    () =>
      ({ sql }) =>
        sql.split('; ').slice(0, 32).join('; '),
  ],
  [
    'repeated-write',
    "INSERT INTO t VALUES ('a'); INSERT INTO t VALUES ('a');",
    () => {
      let last = ''
      return ({ sql }) => {
        const isRetry = sql === last && sql.startsWith('INSERT')
        last = sql
        return isRetry ? 'SELECT 1' : sql
      }
    },
  ],
  [
    'volatile-write',
    'CREATE TABLE u (v VARCHAR); INSERT INTO u VALUES (CAST(random() AS VARCHAR)); SELECT v IS NULL FROM u;',
    () =>
      ({ sql }) =>
        sql.replace(/CAST\((?:now|random)\(\) AS/, 'CAST(NULL AS'),
  ],
]

test.each(BUGS)('a case with %s finds its bug, and passes without it', async (_, text, bug) => {
  const plan = { ...parseCase(`${TABLE}\n${text}`, 'a.sql').plan, volatileColumns: ['v'] }
  expect(await findMismatch(plan, rewriteStatements(duckdbs.honest, bug))).toBeDefined()
  expect(await findMismatch(plan, duckdbs.honest)).toBeUndefined()
})

const RECONNECT = `CREATE TEMPORARY TABLE own1 AS SELECT 1 AS x;
-- @close a
-- @open a
SELECT x FROM own1;`

test('a reconnect finds a server that hands a used connection to the next client', async () => {
  const { plan } = parseCase(RECONNECT, 'a.sql')
  const pool: Awaited<ReturnType<Target['open']>>[] = []
  const subject = wrapWithOverrides(duckdbs.honest, {
    open: async (node, scope) => {
      const session = pool.pop() ?? (await duckdbs.honest.open(node, scope))
      return wrapWithOverrides(session, { close: async () => void pool.push(session) })
    },
  })
  expect(await findMismatch(plan, duckdbs.honest)).toBeUndefined()
  expect(await findMismatch(plan, subject)).toBeDefined()
  for (const session of pool) await session.close()
})

test.each(['repeated-write', 'volatile-write', 'reconnect'])(
  'a generated case with %s passes on a correct server',
  async (feature) => {
    const plan = sampleOf(typedMutations).withFeatures(feature).at(0)
    expect(await findMismatch(plan, duckdbs.honest)).toBeUndefined()
  },
)

test('no result depends on a volatile value', async () => {
  const plans = sampleOf(typedMutations).withFeatures('volatile-write', 'scratch-database')
  for (const plan of plans.take(2)) expect(await findMismatch(plan, duckdbs.honest)).toBeUndefined()
})
