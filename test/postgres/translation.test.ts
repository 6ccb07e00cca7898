import { DuckDBInstance } from '@duckdb/node-api'
import * as fc from 'fast-check'
import pg from 'pg'
import { afterAll, expect, test } from 'vitest'
import { Translator } from '../../src/cases/import/postgres/translator.js'
import { startPostgres } from './server.js'
import { MIGRATION_SETUP, MIGRATION_STEPS, SCRIPTS } from './translation-scripts.js'

type Rows = readonly (readonly unknown[])[]
type Execute = (sql: string) => Promise<Rows>

/** Runs a script, and returns the rows of each query. Throws if a statement fails or succeeds unexpectedly. */
async function runScript(
  script: readonly string[],
  execute: Execute,
  translate = (sql: string, _fails: boolean) => [sql],
): Promise<readonly Rows[]> {
  const results: Rows[] = []
  for (const line of script) {
    const fails = line.startsWith('!')
    for (const sql of translate(line.replace(/^!/, ''), fails)) {
      const rows = await execute(sql).catch((error: Error) => error)
      expect(rows instanceof Error, `${sql}: ${rows}\nin ${script.join(';\n')}`).toBe(fails)
      if (!(rows instanceof Error) && /^(?:SELECT|EXECUTE)/.test(line))
        results.push(
          rows.map((row) =>
            row.map((cell) => (/^-?[\d.]+$/.test(String(cell)) ? Number(cell) : cell)),
          ),
        )
    }
  }
  return results
}

function translateFor(
  dialect: 'sql' | 'postgres',
  isPostgres: boolean,
): (sql: string, fails: boolean) => string[] {
  const translator = new Translator({ isPostgres })
  return (sql, fails) =>
    translator
      .translate(sql, 'a', { fails })
      .flatMap((one) => (typeof one === 'string' ? [] : (one[dialect] ?? one.sql)))
}

const postgres = await startPostgres()

if ('reason' in postgres) {
  process.stderr.write(`SKIPPED: the translator against PostgreSQL; ${postgres.reason}\n`)
  test.skip(`the translator against PostgreSQL: ${postgres.reason}`)
} else {
  const { host, port, user, database } = postgres.settings
  const client = new pg.Client({ host, port, user, database })
  await client.connect()
  afterAll(async () => {
    await client.end()
    await postgres.stop()
  })

  const resetPostgres = async (): Promise<Execute> => {
    await client.query('ROLLBACK')
    await client.query(
      'DEALLOCATE ALL; RESET ALL; DROP SCHEMA IF EXISTS public, other CASCADE; CREATE SCHEMA public',
    )
    return async (text) => (await client.query({ text, rowMode: 'array' })).rows
  }

  /** The untranslated script on PostgreSQL is the oracle for both translations. */
  const expectSameMeaning = async (script: readonly string[], isPostgres = true): Promise<void> => {
    const expected = await runScript(script, await resetPostgres())
    expect(expected).not.toEqual([])
    expect(
      await runScript(script, await resetPostgres(), translateFor('postgres', isPostgres)),
    ).toEqual(expected)
    const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
    const duckdb = await instance.connect()
    try {
      const execute: Execute = async (sql) => (await duckdb.runAndReadAll(sql)).getRowsJson()
      expect(await runScript(script, execute, translateFor('sql', isPostgres))).toEqual(expected)
    } finally {
      duckdb.closeSync()
      instance.closeSync()
    }
  }

  test.each(Object.entries(SCRIPTS))('translation keeps the meaning of %s', (_, script) =>
    expectSameMeaning(script.split(/;\s+/)),
  )

  const column = fc.constantFrom('a', 'b', 'c', 'd')
  const step = fc
    .tuple(fc.constantFrom(...MIGRATION_STEPS), column, column)
    .map(([sql, one, other]) => sql.replaceAll('@', one).replaceAll('#', other))
  const migration = fc.record({
    steps: fc.array(step, { minLength: 1, maxLength: 8 }),
    end: fc.constantFrom('', 'COMMIT', 'ROLLBACK'),
  })

  test('translation keeps the meaning of random migrations', () =>
    fc.assert(
      fc.property(
        fc.array(migration, { minLength: 1, maxLength: 4 }),
        fc.boolean(),
        async (migrations, isPostgres) => {
          const execute = await resetPostgres()
          const script: string[] = []
          const add = (sql: string) => execute(sql).then(() => script.push(sql))
          for (const sql of MIGRATION_SETUP) await add(sql)
          for (const { steps, end } of migrations) {
            if (end) await add('BEGIN')
            for (const sql of steps) {
              if (end) await execute('SAVEPOINT step')
              // Rejected writes stay in the script, to show that constraints survive.
              await add(sql).catch(async () =>
                end
                  ? execute('ROLLBACK TO step')
                  : /^(?:INSERT|UPDATE)/.test(sql) && script.push(`!${sql}`),
              )
            }
            if (end) await add(end)
            await add('SELECT * FROM t ORDER BY id')
          }
          await expectSameMeaning(script, isPostgres)
        },
      ),
      { numRuns: 25 },
    ))
}
