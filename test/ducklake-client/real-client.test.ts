import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../oracles/differential/differential.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { state } from '../../oracles/state/state.js'
import type { Outcome } from '../../src/core/outcome.js'
import type { Plan } from '../../src/core/plan.js'
import { statement } from '../../src/core/statement.js'
import type { Target } from '../../src/core/target.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { LakeCatalog } from '../../src/targets/ducklake/lake-catalog.js'
import { openLakeTarget } from '../../src/targets/ducklake/open-lake.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { startPostgres } from '../postgres/server.js'
import { findExtensions } from './extensions.js'

const CASES = 3
/** A busy machine may need half a minute to attach a new lake. */
const TIMEOUT_MS = 300_000
const ORACLES = [differential, lakeModel, state, catalogInvariants]
const extensions = findExtensions()
const extensionDirectory = 'folder' in extensions ? extensions.folder : ''

const postgres = extensionDirectory ? await startPostgres() : { reason: 'nobody needs one' }
const missing =
  'missing' in extensions ? extensions.missing : 'reason' in postgres ? postgres.reason : undefined

if (missing !== undefined || 'reason' in postgres) {
  process.stderr.write(`SKIPPED: the real DuckLake client; ${missing}\n`)
  test.skip(`the real DuckLake client: ${missing}`)
} else {
  describe('the real DuckLake client', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'goldeneye-lake-'))
    const endpoint = await openPgTarget({
      name: 'endpoint',
      endpoints: [postgres.settings],
      profile: 'postgres',
      files: undefined,
    })
    const open = (name: string, catalog: LakeCatalog) =>
      openLakeTarget({ name, directory, extensionDirectory }, catalog)
    const endpoints = [{ ...postgres.settings, password: 'swordfish' }]
    const reference = await open('reference', { kind: 'file' })
    const subject = await open('subject', { kind: 'endpoint', target: endpoint, endpoints })
    afterAll(async () => {
      await reference.close()
      await subject.close()
      await endpoint.close()
      await postgres.stop()
      rmSync(directory, { recursive: true, force: true })
    })

    test('reports the DuckDB and extension versions', () => {
      expect(reference.facts.version).toMatch(/^v\d\S* with ducklake \S+$/)
    })

    test(`${CASES} cases: a PostgreSQL catalog matches a file catalog and passes every oracle`, async () => {
      for (let index = 0; index < CASES; index += 1) {
        const { verdicts } = await tried(caseAt(index), { reference, subject })
        const kinds = verdicts.map(({ oracle, verdict }) => [oracle.name, verdict.kind])
        expect(kinds, JSON.stringify(verdicts)).toEqual(kinds.map(([name]) => [name, 'agree']))
      }
    })

    test('detects a row that only one side has', async () => {
      const evidence = await tried(hand('(1), (2)'), { reference, subject })
      const other = await tried(hand('(1), (3)'), { reference, subject })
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
      expect(await say('FROM duckdb_secrets()')).not.toContain('swordfish')
      expect(await say('FROM duckdb_databases()')).not.toContain('swordfish')
      await session.close()
      await subject.clean(scope)
      expect(await tables()).toBe('0')
    })
  })
}

function caseAt(index: number): Plan {
  const context = { supports: () => true, maxSteps: 80 }
  return planOf(ducklakeClient, context, caseSeed(1n, ducklakeClient.name, index))
}

function hand(values: string): Plan {
  const texts = [
    "ATTACH 'ducklake:${db:lake}' AS ${db:lake}",
    'CREATE TABLE ${db:lake}.main.t (k BIGINT)',
    `INSERT INTO \${db:lake}.main.t VALUES ${values}`,
    'SELECT * FROM ${db:lake}.main.t',
  ]
  const steps = texts.map((sql) => ({
    kind: 'statement' as const,
    session: 'a',
    statement: statement(sql),
  }))
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

let scopeCount = 0
function tried(plan: Plan, sides: Pick<Sides, 'reference' | 'subject'>) {
  return tryPlan(plan, { ...sides, profile: ducklake }, ORACLES, {
    timeoutMs: TIMEOUT_MS,
    nowNs: () => process.hrtime.bigint(),
    nextScope: () => {
      scopeCount += 1
      return { schema: `goldeneye_lake_${scopeCount}` }
    },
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
