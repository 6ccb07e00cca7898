import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { loadCase } from '../../../../src/cases/import/load.js'
import { openCaseStream } from '../../../../src/cases/import/stream/case-stream.js'
import { type Plan, statementsOf } from '../../../../src/core/plan.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-databases-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Two databases with a table of the same name. */
const SENT = [
  ['s1', 'shop', 'CREATE TABLE t (i INT)'],
  ['s2', 'blog', 'CREATE TABLE t (v TEXT)'],
  ['s1', 'shop', 'INSERT INTO t VALUES (1)'],
  ['s2', 'blog', "INSERT INTO t VALUES ('a')"],
  ['s1', 'shop', 'SELECT i FROM t'],
] as const

const TIME = '2026-03-04 05:06:07.089 UTC'

const FILES = {
  'two.csv': SENT.map(([session, database, sql]) => {
    const before = [TIME, 'me', database, '7', '', session, '1', '', TIME, '', '0', 'LOG', '00000']
    return [...before, `"statement: ${sql}"`, ...Array(12).fill('')].join(',')
  }),
  'two.json': SENT.map(([session_id, dbname, sql]) =>
    JSON.stringify({
      timestamp: TIME,
      session_id,
      dbname,
      error_severity: 'LOG',
      message: `statement: ${sql}`,
    }),
  ),
  'two.log': SENT.map(([session, database, sql]) => {
    return `${TIME} [${session.slice(1)}] me@${database} LOG:  statement: ${sql}`
  }),
  'default-prefix.log': [
    `${TIME} [1] LOG:  connection received: host=10.0.0.1 port=4001`,
    `${TIME} [1] LOG:  connection authorized: user=me database=shop application_name=psql`,
    `${TIME} [2] LOG:  Verbindung autorisiert: Benutzer=me Datenbank=blog`,
    ...SENT.map(([session, , sql]) => `${TIME} [${session.slice(1)}] LOG:  statement: ${sql}`),
  ],
  'two.jsonl': [
    ...['shop', 'blog'].map((database, at) =>
      JSON.stringify({ kind: 'client', session: `s${at + 1}`, startup: { user: 'me', database } }),
    ),
    ...SENT.map(([session, , sql]) => JSON.stringify({ kind: 'sql', session, sql })),
  ],
}

const texts = (plan: Plan) => statementsOf(plan).map(({ sql }) => sql)
const sentTo = (database: string) =>
  SENT.filter(([, one]) => one === database).map(([, , sql]) => sql)

describe.each(Object.entries(FILES))('%s, with two databases', (name, lines) => {
  const path = join(folder, name)
  writeFileSync(path, `${lines.join('\n')}\n`)

  test('loads the database with more statements, and reports that', async () => {
    const { case: read, found, skipped, remarks } = await loadCase(path)
    expect(texts(read.plan)).toEqual(sentTo('shop'))
    expect(found).toBe(SENT.length)
    expect(skipped).toMatchObject([{ reason: 'was sent to another database', count: 2 }])
    expect(remarks).toEqual([
      'its statements are for several databases: those for shop (3) are replayed, blog (2) with --from-database blog',
    ])
  })

  test('loads the database that --from-database names', async () => {
    const { case: read } = await loadCase(path, { fromDatabase: 'blog' })
    expect(texts(read.plan)).toEqual(sentTo('blog'))
    await expect(loadCase(path, { fromDatabase: 'wiki' })).rejects.toThrow(
      /no statement in it was sent to the database wiki/,
    )
  })

  test('gives the same steps when streamed', async () => {
    const stream = await openCaseStream(path, { fromDatabase: 'blog', pieceLength: 100 })
    const steps = []
    for await (const part of stream.parts()) steps.push(...part.steps)
    expect(texts({ sessions: [], steps, features: [] })).toEqual(sentTo('blog'))
    expect(stream.remarks()).toHaveLength(1)
  })
})
