import * as fc from 'fast-check'
import {
  defineWorkload,
  type NodeChoice,
  type Plan,
  type SessionSpec,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { planOperationAction } from './actions.js'
import { intents } from './intents.js'
import type { LakeCreationPlan } from './lake-creation.js'
import { listMetadata, ONE_SESSION } from './list.js'
import { createTable } from './operations/create.js'
import { insertFiles } from './operations/data.js'
import { planOf } from './plan.js'
import { adaptPlansToEndpoint } from './postgres/in-postgres.js'
import { commitScene } from './scenes.js'

const sessions: fc.Arbitrary<readonly SessionSpec[]> = fc
  .constantFrom<readonly NodeChoice[]>(
    ['leader', 'follower', 'any'],
    ['any', 'any', 'any'],
    ['leader', 'any'],
    ['follower', 'follower', 'leader'],
    ['any', 'follower'],
    ['leader', 'any', 'follower', 'any'],
    ['any', 'any', 'leader', 'follower'],
  )
  .map((nodes) => nodes.map((node, i) => ({ name: 'abcd'.charAt(i), node })))

const oneIn = (n: number) => fc.nat({ max: n - 1 }).map((one) => one === n - 1)

function canAttachInMemory(supports: WorkloadContext['supports']): boolean {
  return supports('attach-memory')
}

/**
 * The ways to create the lake, with their weights. The versions use the same plain SQL and differ
 * only in names and columns.
 */
const LAKE_CREATIONS: readonly (readonly [weight: number, birth: LakeCreationPlan['birth']])[] = [
  [5, { spec: '1.0', encrypted: false }],
  [2, { spec: '1.0', encrypted: false, isMigratedLater: true }],
  [7, { spec: '1.1', encrypted: false }],
  [1, { spec: '1.0', encrypted: true }],
  [1, 'migrated'],
]

/** The client cannot migrate 0.1 or 0.2 in PostgreSQL: its extension does not support SET DEFAULT. */
function anyLakeCreation({
  ducklake,
  supports,
}: WorkloadContext): fc.Arbitrary<LakeCreationPlan['birth']> {
  const versionOf = (birth: LakeCreationPlan['birth']) => {
    if (typeof birth === 'string') return '1.0'
    return birth.isMigratedLater ? '1.1' : birth.spec
  }
  const able = LAKE_CREATIONS.filter(
    ([, birth]) => (ducklake ?? versionOf(birth)) === versionOf(birth),
  )
  const oldest = supports('duckdb-types') ? 'migrated' : 'migrated-from-0.3'
  return fc.oneof(
    ...able.map(([weight, birth]) => {
      return { weight, arbitrary: fc.constant(birth === 'migrated' ? oldest : birth) }
    }),
  )
}

const INTENTS_MAX = 16
const STEPS_MAX = 80

/** The first two commits create a table with data, on which later operations can work. */
const OPENING = [createTable, insertFiles].map((make) =>
  planOperationAction(
    { wanted: { make, pick: { target: 0, value: 22, flag: false } }, session: 0 },
    commitScene,
  ),
)

export const ducklakeMetadata = defineWorkload({
  name: 'ducklake-metadata',
  summary:
    'DuckLake clients create a catalog, commit changes, race for snapshot ids and read snapshots.',
  requires: ['schemas', 'transactions'],
  leavesOut: { 'multi-session': 'races between clients' },
  features: listWorkloadFeatures('ducklake-metadata'),
  makesLakes: true,
  list: listMetadata,
  plan: (context) => adaptPlansToEndpoint(generateMetadataPlans(context), context),
})

function generateMetadataPlans(context: WorkloadContext): fc.Arbitrary<Plan> {
  const { supports, maxSteps } = context
  // The commit protocol needs keys. If the default database may lack them, the catalog goes into an attached one.
  const attached = supports('on-conflict') ? oneIn(4) : fc.constant(true)
  return fc
    .record({
      sessions: supports('multi-session') ? sessions : fc.constant(ONE_SESSION),
      attached: canAttachInMemory(supports) ? attached : fc.constant(false),
      hidden: canAttachInMemory(supports) ? oneIn(8) : fc.constant(false),
      birth: anyLakeCreation(context),
      parts: fc.array(intents, { minLength: 4, maxLength: INTENTS_MAX, size: 'max' }),
    })
    .map(({ parts, ...where }) =>
      planOf({
        ...where,
        // A client with a PostgreSQL catalog has its own way to use COPY.
        copies: supports('copy-to-stdout') && supports('duckdb-types'),
        actions: [...OPENING, ...parts.flat()],
        commitsNow: true,
        waits: !supports('optimistic-writes'),
        maxSteps: Math.min(maxSteps, STEPS_MAX),
      }),
    )
}
