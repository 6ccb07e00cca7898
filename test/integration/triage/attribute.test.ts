import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Profile } from '../../../src/core/profile.js'
import type { Target } from '../../../src/core/target.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { startLab } from '../../../src/lab/lab.js'
import { openLocalEngine } from '../../../src/lab/local-engine.js'
import { startPgServer } from '../../../src/lab/pgwire/server.js'
import type { MutantName } from '../../../src/mutants/mutants.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { lab as labProfile } from '../../../src/targets/profile/lab.js'
import type { ReferenceVariant } from '../../../src/triage/confirm/investigation.js'
import { checkReferenceStability } from '../../../src/triage/excuse/reference-stability.js'
import { attributeBlame } from '../../../src/triage/explain/blame/attribute.js'
import type { Attribution } from '../../../src/triage/explain/blame/votes.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-attribute-'))
const closers: (() => Promise<void>)[] = []
let reference: Target
let perturbed: readonly ReferenceVariant[]
/** A DuckDB with two settings that change results. */
let odd: Target

beforeAll(async () => {
  const open = async (name: string, settings: Record<string, string>) => {
    const target = await openDuckDBTarget({ name, directory, settings })
    closers.push(() => target.close())
    return target
  }
  reference = await open('reference', {})
  const target = await open('disturbed', { threads: '2', preserve_insertion_order: 'false' })
  odd = await open('odd', {
    default_null_order: 'nulls_first',
    scalar_subquery_error_on_multiple_rows: 'false',
  })
  perturbed = [{ what: 'with two threads', path: 'engine', open: async () => target }]
}, 60_000)

afterAll(async () => {
  for (const close of closers.reverse()) await close()
  rmSync(directory, { recursive: true, force: true })
})

let scopes = 0
const settings = {
  timeoutMs: 10_000,
  nowNs: () => 0n,
  nextScope: () => {
    scopes += 1
    return { schema: `goldeneye_attribute_${scopes}` }
  },
}

interface Place {
  readonly host: string
  readonly port: number
}

function openAt(places: readonly Place[], profile: Profile): Promise<Target> {
  const endpoints = places.map(({ host, port }) => ({
    host,
    port,
    user: 'goldeneye',
    database: 'lab',
    sslMode: 'disable' as const,
  }))
  return openPgTarget({ name: 'lab', endpoints, profile, files: undefined })
}

/** Runs a case that must have a mismatch on both sides, and returns its attribution. */
async function blamed(text: string, sides: Sides, doubters = perturbed): Promise<Attribution> {
  const { plan } = parseCase(text, 'a.sql')
  const trial = await tryPlan(plan, sides, [differential], settings)
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('both sides agree')
  const signal = new AbortController().signal
  const accused = { trial, ...found, isFlaky: false }
  const voting = { settings, perturbed: doubters, nowMs: () => 0, signal }
  const attribution = await attributeBlame(accused, sides, voting)
  if (!attribution) throw new Error('nobody has voted')
  return attribution
}

const TIMES = `
CREATE TABLE t (a INTEGER PRIMARY KEY, b TIMESTAMP);
INSERT INTO t VALUES (1, '2024-01-02 03:04:05.123456'), (2, NULL);
SELECT a, b FROM t ORDER BY b, a;`

/** One DuckDB behind the lab's protocol server, without a cluster around it. */
const single: Profile = { ...labProfile, sessionSetup: [] }

test.each<[MutantName, string]>([
  ['microseconds-dropped', 'wire'],
  ['nulls-order-swapped', 'genuine'],
])('%s is %s', async (mutant, blame) => {
  const mutations = new Set([mutant])
  const engine = await openLocalEngine({ path: ':memory:' })
  const host = '127.0.0.1'
  const server = await startPgServer({ host, port: 0, engine, mutations })
  const subject = await openAt([{ host, port: server.port }], single)
  try {
    const attribution = await blamed(TIMES, { reference, subject, profile: single })
    expect(attribution).toMatchObject({ blame })
    expect(attribution.votes.map(({ says }) => says)).toContain('differs')
  } finally {
    await subject.close()
    await server.close()
    await engine.close()
  }
})

test('a log entry that one follower skipped is attributed to the node, or is unstable', {
  tags: 'slow',
  timeout: 60_000,
}, async () => {
  const lab = await startLab({
    directory: join(directory, 'three'),
    mutations: new Set(['entry-skipped']),
  })
  const subject = await openAt(lab.endpoints, labProfile)
  // One change in seventeen is skipped.
  const inserts = Array.from({ length: 18 }, (_, key) => `INSERT INTO t VALUES (${key});`)
  const readers = ['b', 'c', 'd'].map(
    (name, node) => `-- @session ${name}\n-- @node ${node}\nSELECT count(*) AS n FROM t;`,
  )
  const text = ['-- @session a', 'CREATE TABLE t (a INTEGER);', ...inserts, ...readers].join('\n')
  try {
    const { blame, votes } = await blamed(text, { reference, subject, profile: labProfile })
    expect(['node', 'unstable']).toContain(blame)
    expect(votes.filter(({ voter }) => voter.includes('every session on'))).toHaveLength(3)
  } finally {
    await subject.close()
    await lab.close()
  }
})

test('the reference is blamed if its result changes under different settings', async () => {
  const sides = { reference, subject: odd, profile: duckdb }
  const text = '-- @compare rows=ordered\nSELECT unnest([1, NULL]) AS a ORDER BY a;'
  const doubt = (path: ReferenceVariant['path']) => [
    { what: 'with NULLs first', path, open: async () => odd },
  ]
  expect(await blamed(text, sides)).toMatchObject({ blame: 'genuine' })
  expect(await blamed(text, sides, doubt('engine'))).toMatchObject({ blame: 'engine' })
  expect(await blamed(text, sides, doubt('optimizer'))).toMatchObject({ blame: 'optimizer' })
})

test('an error that the reference returns only under some settings is inconclusive', async () => {
  const { plan } = parseCase('SELECT (SELECT unnest([1, 2])) AS a;', 'a.sql')
  const sides = { reference, subject: odd, profile: duckdb }
  const trial = await tryPlan(plan, sides, [differential], settings)
  const other: ReferenceVariant = {
    what: 'with its optimizers off',
    path: 'optimizer',
    open: async () => odd,
  }
  const mismatch = findFirstMismatch(trial)?.mismatch as Mismatch
  const found = { trial, oracle: differential, mismatch }
  const doubt = async (perturbed: readonly ReferenceVariant[]) => {
    const oracles = [differential]
    return (await checkReferenceStability(found, sides, { settings, oracles, perturbed })).doubt
  }
  expect(await doubt([other])).toContain(
    'the reference does not agree with itself with its optimizers off',
  )
  expect(await doubt(perturbed)).toBeUndefined()
})
