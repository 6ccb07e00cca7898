import type { Step } from '../../src/building-blocks.js'
import {
  createdCatalog,
  creationText,
  type LakeCreation,
  laterCreationText,
  migratedCatalog,
  oldestCreationText,
} from './catalog/creation.js'
import { MIGRATIONS, MIGRATIONS_FROM_0_3 } from './catalog/migration.js'
import { bag, type ClientQuery, probe } from './read.js'
import { latestSnapshot, loadSettings } from './reads/snapshots.js'
import { begin, commit, type PlanFragment, queryStep, statementStep } from './steps.js'

export interface LakeCreationPlan {
  /** The catalog is in an attached in-memory database, not in a schema. */
  readonly attached: boolean
  /** The client first attaches a HIDDEN database, which does not appear in any database list. */
  readonly hidden: boolean
  /** A new lake, or one of version 0.1 or 0.3, which a newer client migrates. */
  readonly birth: LakeCreation | 'migrated' | 'migrated-from-0.3'
}

export function lakeCreationScene(
  plan: LakeCreationPlan,
  names: readonly string[],
  schema: string,
): PlanFragment {
  const [first = 'a', second = 'b'] = names
  const place = plan.attached
    ? [statementStep(first, 'ATTACH \':memory:\' AS "${db:meta}"')]
    : [statementStep(first, `CREATE SCHEMA IF NOT EXISTS ${schema}`)]
  const made = createOrMigrateLake(first, plan.birth)
  const hidden = plan.hidden ? hiddenDatabase(first) : { steps: [], features: [] }
  return {
    steps: [
      ...hidden.steps,
      ...place,
      queryStep(first, probe('ducklake_metadata', false)),
      ...made.steps,
      queryStep(second, probe('ducklake_metadata', true)),
      queryStep(second, loadSettings),
      queryStep(second, latestSnapshot),
    ],
    features: [
      ...['create-catalog', 'attach-new', 'attach-existing', 'load-settings', 'read-snapshot'],
      ...made.features,
      ...hidden.features,
    ],
    catalog: made.catalog,
  }
}

function createOrMigrateLake(session: string, birth: LakeCreationPlan['birth']): PlanFragment {
  if (birth === 'migrated') {
    // The settings of a 0.1 lake have no scope column. The client's query for it fails, which tells the client the version.
    const settings = bag('\nSELECT key, value FROM {M}.ducklake_metadata\n')
    const reads: readonly ClientQuery[] = [{ ...loadSettings, expect: 'binder' }, settings]
    const steps = migration(session, oldestCreationText(), { reads, texts: MIGRATIONS })
    return { steps, features: ['migrated-from-0.1'], catalog: migratedCatalog() }
  }
  if (birth === 'migrated-from-0.3') {
    const migrated = { reads: [loadSettings], texts: MIGRATIONS_FROM_0_3 }
    const steps = migration(session, laterCreationText(), migrated)
    return { steps, features: ['migrated-from-0.3'], catalog: createdCatalog() }
  }
  const features = [
    ...(birth.spec === '1.1' ? ['spec-1.1'] : []),
    ...(birth.encrypted ? ['encrypted-lake'] : []),
  ]
  const steps = [begin(session), statementStep(session, creationText(birth)), commit(session)]
  return { steps, features, catalog: createdCatalog(birth) }
}

function migration(
  session: string,
  creation: string,
  migrated: { readonly reads: readonly ClientQuery[]; readonly texts: readonly string[] },
): readonly Step[] {
  return [
    ...[begin(session), statementStep(session, creation), commit(session), begin(session)],
    ...migrated.reads.map((read) => queryStep(session, read)),
    ...migrated.texts.map((text) => statementStep(session, text)),
    commit(session),
  ]
}

/**
 * The client attaches a catalog's database as HIDDEN. Other sessions cannot see it, so it is
 * detached immediately.
 */
function hiddenDatabase(session: string) {
  const name = '"${db:hidden}"'
  const probe = `SELECT NULL AS ge_probe FROM ${name}."main".ducklake_metadata LIMIT 1`
  const attach = `ATTACH OR REPLACE ':memory:' AS ${name} (STORAGE_VERSION 'latest', HIDDEN true)`
  return {
    steps: [
      statementStep(session, attach),
      statementStep(session, probe, { expect: 'catalog' }),
      statementStep(session, attach),
      statementStep(session, `DETACH ${name}`),
    ],
    features: ['attach-hidden'],
  }
}
