import { afterAll, describe, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { state } from '../../oracles/state/state.js'
import type { Outcome } from '../../src/core/outcome.js'
import { statement } from '../../src/core/statement.js'
import type { Target } from '../../src/core/target.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'
import { findExtensions } from './extensions.js'
import {
  buildLakePlan,
  listDisagreements,
  RACES,
  TIMEOUT_MS,
  TRAVELS,
  tryLakePlan,
  WRITES_FILES,
} from './lake-cases.js'
import { openLakeOnPostgres, PASSWORD } from './lake-sides.js'

const extensions = findExtensions()
const lake = 'missing' in extensions ? extensions : await openLakeOnPostgres(extensions.folder)

if ('missing' in lake) {
  process.stderr.write(`SKIPPED: the real DuckLake client; ${lake.missing}\n`)
  test.skip(`the real DuckLake client: ${lake.missing}`)
} else {
  describe('the real DuckLake client', () => {
    const { reference, subject, endpoint } = lake
    afterAll(lake.close)

    test('reports the DuckDB and extension versions', () => {
      expect(reference.facts.version).toMatch(/^v\d\S* with ducklake \S+$/)
    })

    test('a PostgreSQL catalog matches a file catalog and passes every oracle', async () => {
      for (const plan of [WRITES_FILES, RACES, TRAVELS])
        expect(listDisagreements(await tryLakePlan(plan, lake))).toEqual([])
    })

    test('detects a row that only one side has', async () => {
      const store = (values: string) =>
        tryLakePlan(
          buildLakePlan(`CREATE TABLE LAKE.main.t (k BIGINT)
            INSERT INTO LAKE.main.t VALUES ${values}
            SELECT * FROM LAKE.main.t`),
          lake,
        )
      const evidence = await store('(1), (2)')
      const other = await store('(1), (3)')
      const mixed = { ...evidence.evidence, subject: other.evidence.subject }
      expect(differential.judge(mixed, ducklake)).toMatchObject({ kind: 'mismatch', stepIndex: 3 })
      expect(state.judge(mixed, ducklake)).toMatchObject({ kind: 'mismatch' })
    })

    test('resets pg_use_text_protocol between cases', async () => {
      const setting = "SELECT current_setting('pg_use_text_protocol')"
      expect(await ask(subject, 'SET GLOBAL pg_use_text_protocol = true', setting)).toBe('true')
      expect(await ask(subject, setting)).toBe('false')
    })

    test('drops the catalog schema on the endpoint afterwards, and never exposes the password', async () => {
      const scope = { schema: 'goldeneye_test_lake' }
      const tables = () =>
        ask(endpoint, `SELECT count(*) FROM pg_tables WHERE schemaname = '${scope.schema}'`)
      await subject.reset(scope)
      const session = await subject.open('any', scope)
      const say = async (sql: string) =>
        JSON.stringify((await session.send(statement(sql), { timeoutMs: TIMEOUT_MS })).outcomes)
      await say("ATTACH 'ducklake:${db:lake}' AS ${db:lake}")
      expect(Number(await tables())).toBeGreaterThan(20)
      expect(await say('FROM duckdb_secrets()')).not.toContain(PASSWORD)
      expect(await say('FROM duckdb_databases()')).not.toContain(PASSWORD)
      await session.close()
      await subject.clean(scope)
      expect(await tables()).toBe('0')
    })
  })
}

/** Runs the statements in a separate scope and returns the first cell of the last result. */
async function ask(target: Target, ...texts: string[]): Promise<string | null | undefined> {
  const scope = { schema: 'goldeneye_test_asks' }
  await target.reset(scope)
  const session = await target.open('any', scope)
  let outcome: Outcome | undefined
  for (const sql of texts) {
    const { outcomes } = await session.send(statement(sql), { timeoutMs: TIMEOUT_MS })
    outcome = outcomes[0]
  }
  await session.close()
  await target.clean(scope)
  return outcome?.kind === 'rows' ? outcome.rows[0]?.[0] : undefined
}
