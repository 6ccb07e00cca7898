import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { parseUrlMutants } from '../../src/config/mutant.js'
import type { Plan } from '../../src/core/plan.js'
import { type Statement, statement } from '../../src/core/statement.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { startLab } from '../../src/lab/lab.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { onPostgres, type Server, subjectByUrl } from './server-by-url.js'

const ORDERED = { rows: 'ordered', because: 'the query has a total order' } as const
const BINARY = { delivery: 'extended', wire: { results: 'binary' } } as const
const PAGES = { delivery: 'extended', wire: { fetchRows: 2 } } as const

/** A query that takes seconds and cannot be optimized away. */
const LONG =
  'WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 9000000) SELECT count(*) AS c FROM r'

const TABLE = [
  statement('CREATE TABLE t (a INTEGER, b VARCHAR)'),
  statement("INSERT INTO t VALUES (1, 'é'), (2, NULL), (2, NULL), (NULL, 'x')"),
]

/** A commit like that of a DuckLake client. */
const snapshot = (id: number) =>
  ['BEGIN', `INSERT INTO ducklake_snapshot VALUES (${id})`, 'COMMIT'].map((sql) => statement(sql))

/** For each mutant, statements that trigger it and run on both DuckDB and PostgreSQL. */
const REPRODUCERS: readonly (readonly [mutant: string, statements: readonly Statement[]])[] = [
  // Values
  ['nan-as-null', [statement("SELECT CAST('NaN' AS DOUBLE PRECISION) AS v")]],
  ['negative-zero-lost', [statement("SELECT CAST('-0' AS DOUBLE PRECISION) AS v", BINARY)]],
  ['numeric-weight-wrong', [statement('SELECT CAST(1.5 AS DECIMAL(4,1)) AS v', BINARY)]],
  [
    'uuid-sign-bit',
    [statement("SELECT CAST('0b0f5d3c-4b4f-4f6e-9d7c-1a2b3c4d5e6f' AS UUID) AS v")],
  ],
  ['microseconds-dropped', [statement("SELECT TIMESTAMP '2031-02-03 04:05:06.123456' AS v")]],
  // Client requests
  ['modifier-zero', [statement("SELECT TIMESTAMP '2031-02-03 04:05:06.5' AS v")]],
  ['binary-unasked', [statement('SELECT CAST(7 AS INTEGER) AS v', { delivery: 'extended' })]],
  [
    'binary-told-as-text',
    [statement('SELECT CAST(1.5 AS DOUBLE PRECISION) AS v', { delivery: 'extended' })],
  ],
  ['cancelled-as-complete', [statement(LONG, { wire: { cancelAfterMs: 50 } })]],
  // Messages and states
  ['tag-count-off', [statement('SELECT 1 AS v')]],
  ['portal-page-repeats', [...TABLE, statement('SELECT a FROM t', PAGES)]],
  ['utf16-length', [statement("SELECT 'é' AS v")]],
  ['copy-out-unescaped', [statement("SELECT 'a' || chr(9) AS v", { delivery: 'copy' })]],
  // This server cannot show that it implements COPY, so it gets only a format that DuckDB lacks.
  [
    'copy-out-without-data',
    [statement('SELECT 1 AS v', { delivery: 'copy', wire: { results: 'binary' } })],
  ],
  [
    'copy-in-last-row-lost',
    [
      ...TABLE,
      statement('COPY t FROM STDIN', { copyData: { text: '7\tx\n8\ty\n' } }),
      statement('SELECT a FROM t'),
    ],
  ],
  [
    'one-sqlstate',
    [statement('SELECT * FROM no_such_table'), statement("SELECT CAST('x' AS INTEGER)")],
  ],
  [
    'aborted-commit-says-commit',
    ['BEGIN', "SELECT CAST('x' AS INTEGER)", 'COMMIT'].map((sql) => statement(sql)),
  ],
  // Statements
  ['duplicate-row-lost', [...TABLE, statement('SELECT a, b FROM t')]],
  [
    'nulls-order-swapped',
    [...TABLE, statement('SELECT a FROM t ORDER BY a', { compare: ORDERED })],
  ],
  ['returning-not-counted', [...TABLE, statement('INSERT INTO t (a) VALUES (7) RETURNING a')]],
  [
    'commit-lost',
    [
      statement('CREATE TABLE ducklake_snapshot (id INTEGER)'),
      ...[1, 2, 3].flatMap(snapshot),
      statement('SELECT id FROM ducklake_snapshot'),
    ],
  ],
]

function planOf(statements: readonly Statement[]): Plan {
  return {
    sessions: [{ name: 'a', node: 'any' }],
    steps: statements.map((one) => ({ kind: 'statement', session: 'a', statement: one })),
    features: [],
  }
}

async function startedLab(): Promise<Server> {
  const lab = await startLab({ nodes: 1 })
  return { url: `goldeneye@127.0.0.1:${lab.endpoints[0]?.port}/lab`, stop: () => lab.close() }
}

/** Defines the tests for a healthy server. A proxy injects the mutants. */
function onServer(profile: 'lab' | 'postgres', start: () => Promise<Server>): void {
  let server: Server
  let healthy: OpenedSides
  beforeAll(async () => {
    server = await start()
    healthy = await openBoth(subjectWith(undefined))
  })
  afterAll(async () => {
    await healthy.close()
    await server.stop()
  })

  const subjectWith = (mutant: string | undefined) => subjectByUrl(server, { profile, mutant })

  /**
   * Runs the statements on the subject of `opened`. Reuses the healthy reference, because starting
   * one for each mutant would dominate the test time.
   */
  async function mismatchIn(opened: OpenedSides, statements: readonly Statement[]) {
    const { oracles, settings } = INVESTIGATION
    const sides = { ...healthy.sides, subject: opened.sides.subject }
    return findFirstMismatch(await tryPlan(planOf(statements), sides, oracles, settings))?.mismatch
  }

  test.each(REPRODUCERS)('%s is found', async (mutant, statements) => {
    const opened = await openBoth(subjectWith(parseUrlMutants(mutant)), { reference: 'none' })
    try {
      expect(await mismatchIn(opened, statements)).toMatchObject({ kind: 'mismatch' })
    } finally {
      await opened.close()
    }
  })

  test('nothing is found without a mutant', async () => {
    await expectNothingIn(healthy)
  })

  // This mutant only changes errors, so the test checks that the proxy passes everything else
  // through unchanged.
  test('nothing is found with errors-renamed', async () => {
    const opened = await openBoth(subjectWith('errors-renamed'), { reference: 'none' })
    try {
      await expectNothingIn(opened)
    } finally {
      await opened.close()
    }
  })

  async function expectNothingIn(opened: OpenedSides): Promise<void> {
    for (const [name, statements] of REPRODUCERS) {
      expect(await mismatchIn(opened, statements), name).toBeUndefined()
    }
  }
}

describe('in front of a lab by URL', () => onServer('lab', startedLab))

onPostgres('in front of PostgreSQL', (start) => onServer('postgres', start))
