import * as fc from 'fast-check'
import {
  type ClientSpec,
  type DuckLakeVersion,
  defineWorkload,
  growWithIndex,
  type Plan,
  type Step,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { buildCatalogCreationSql } from '../ducklake-metadata/catalog/creation.js'
import { latestSnapshot } from '../ducklake-metadata/reads/snapshots.js'
import { substituteLakeSchema } from './client-routines.js'
import { NEW_LAKE } from './ledger.js'
import { ducklakeReader, ducklakeWatcher } from './readers.js'
import { ducklakeWriter } from './writer.js'

const WRITERS = 3
/** Even at half of this, the first writer gets two commits, which is enough to migrate the lake. */
const COMMITS = 9

/** The number of sessions that read the whole catalog at the end, each on a different node. */
const READERS = 3

/**
 * The DuckLake extension waits 100 ms before a retry. With few writers, a shorter wait saves time.
 * With many, it would only cause more lost races.
 */
function chooseWriterPacing(writers: number) {
  if (writers <= FEW) return { waitMs: 10 }
  return { waitMs: 100, thinkMs: THINK_MS_PER_WRITER * writers }
}

const FEW = 4
const THINK_MS_PER_WRITER = 40

/**
 * The session that polls the catalog during the writes. With many writers it polls less often, and
 * sends the extra reads on their behalf.
 */
const WATCHER = 'v1'

function chooseWatcherPacing(writers: number) {
  if (writers <= FEW) return { waitMs: 20, reads: 1 }
  return { waitMs: THINK_MS_PER_WRITER * writers, reads: 4 }
}

export const ducklakeWriters = defineWorkload({
  name: 'ducklake-writers',
  summary: 'DuckLake clients commit to one catalog concurrently and retry on conflicts.',
  requires: ['multi-session', 'schemas', 'transactions'],
  features: [
    'lost-race',
    'gave-up',
    'unknown-commit',
    'commit-at-risk',
    'client-ended',
    'reader-failed',
  ],
  programs: [ducklakeWriter, ducklakeWatcher, ducklakeReader],
  makesLakes: true,
  ...growWithIndex((context, scale) => generatePlans(context, Math.floor(scale * COMMITS))),
})

function generatePlans(
  { supports, clients, ducklake }: WorkloadContext,
  defaultCommits: number,
): fc.Arbitrary<Plan> {
  return fc.nat().map((seed) => {
    const { writers = WRITERS, commits = defaultCommits } = clients ?? {}
    const reads = supports('duckdb-types') ? 1 : 0
    const waits = !supports('optimistic-writes')
    return planOf({ seed, writers, commits, reads, waits, ...chooseLakeVariant(seed, ducklake) })
  })
}

interface Lake {
  readonly spec: DuckLakeVersion
  /** One writer migrates the lake to 1.1 while the others commit. */
  readonly migrates: boolean
}

/**
 * The seed selects a 1.0 lake, a 1.1 lake, or a migrated one. If the user set version 1.1, both of
 * the latter qualify.
 */
function chooseLakeVariant(seed: number, version: DuckLakeVersion | undefined): Lake {
  const all: readonly Lake[] = [
    { spec: '1.0', migrates: false },
    { spec: '1.1', migrates: false },
    { spec: '1.0', migrates: true },
  ]
  const able = all.filter(
    ({ spec, migrates }) => version === undefined || version === (migrates ? '1.1' : spec),
  )
  return able[seed % able.length] ?? { spec: '1.0', migrates: false }
}

interface Recipe extends Lake {
  readonly seed: number
  readonly writers: number
  readonly commits: number
  readonly reads: number
  readonly waits: boolean
}

/** The first writer migrates the lake in its second operation, while the others are active. */
const MIGRATES_AT = 2

function planOf({ seed, writers, commits, reads, waits, spec, migrates }: Recipe): Plan {
  const version = spec === '1.0' ? {} : { lake: NEW_LAKE }
  const names = Array.from({ length: writers }, (_, i) => `w${i + 1}`)
  const readers = Array.from({ length: READERS }, (_, i) => `r${i + 1}`)
  const [before, between] = [
    buildLakeCreationSteps(names[0] ?? 'w1', spec),
    buildLatestSnapshotStep('r1'),
  ]
  const steps = [...before, between]
  const looks = chooseWatcherPacing(writers)
  const at = before.length
  return {
    sessions: [
      ...names.map((name) => ({ name, node: 'writer' as const })),
      ...readers.map((name, node) => ({ name, node })),
      { name: WATCHER, node: 'reader' },
    ],
    steps,
    clients: [
      ...names.map((session, number): ClientSpec => {
        const share = Math.floor(commits / writers) + (number < commits % writers ? 1 : 0)
        const args = {
          number,
          seed: seed + number,
          commits: share,
          reads: writers > FEW ? 0 : reads,
          ...chooseWriterPacing(writers),
          ...version,
          ...(migrates && number === 0 && { migratesAt: MIGRATES_AT, waits }),
        }
        return { session, program: ducklakeWriter.name, args, at }
      }),
      {
        session: WATCHER,
        program: ducklakeWatcher.name,
        args: {
          seed: seed + writers,
          writers,
          waitMs: looks.waitMs,
          reads: reads * looks.reads,
          ...version,
        },
        at,
      },
      ...readers.map((session, i) => ({
        session,
        program: ducklakeReader.name,
        args: { apart: i > 0, ...version },
        at: at + 1,
      })),
    ],
    features: [],
  }
}

/** This step between the writers and the readers makes the readers wait until all writers have ended. */
function buildLatestSnapshotStep(session: string): Step {
  const { sql, compare } = latestSnapshot
  return {
    kind: 'statement',
    session,
    statement: statement(substituteLakeSchema(sql), { compare }),
  }
}

function buildLakeCreationSteps(session: string, spec: DuckLakeVersion): readonly Step[] {
  const creation = buildCatalogCreationSql({ spec, encrypted: false })
  return ['CREATE SCHEMA IF NOT EXISTS {M}', creation].map((sql) => ({
    kind: 'statement',
    session,
    statement: statement(substituteLakeSchema(sql), { expect: 'ok' }),
  }))
}
