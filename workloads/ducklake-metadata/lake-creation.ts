import type { Step } from '../../src/building-blocks.js'
import {
  buildCatalogCreationSql,
  buildInitialCatalog,
  buildMigratedCatalog,
  buildV01CreationSql,
  buildV03CreationSql,
  type LakeCreation,
} from './catalog/creation.js'
import { MIGRATIONS, MIGRATIONS_FROM_0_3 } from './catalog/migration.js'
import { buildTableExistsQuery, buildUnorderedQuery, type ClientQuery } from './read.js'
import { latestSnapshot, loadSettings } from './reads/snapshots.js'
import { begin, buildQueryStep, buildStatementStep, commit, type PlanFragment } from './steps.js'

export interface LakeCreationPlan {
  /** The catalog is in an attached in-memory database, not in a schema. */
  readonly attached: boolean
  /** The client first attaches a HIDDEN database, which does not appear in any database list. */
  readonly hidden: boolean
  /** A new lake, or one of version 0.1 or 0.3, which a newer client migrates. */
  readonly birth: LakeCreation | 'migrated' | 'migrated-from-0.3'
}

export function buildLakeCreationScene(
  plan: LakeCreationPlan,
  names: readonly string[],
  schema: string,
): PlanFragment {
  const [first = 'a', second = first] = names
  const place = plan.attached
    ? [buildStatementStep(first, 'ATTACH \':memory:\' AS "${db:meta}"')]
    : [buildStatementStep(first, `CREATE SCHEMA IF NOT EXISTS ${schema}`)]
  const made = createOrMigrateLake(first, plan.birth)
  const hidden = plan.hidden ? buildHiddenAttachScene(first) : { steps: [], features: [] }
  return {
    steps: [
      ...hidden.steps,
      ...place,
      buildQueryStep(first, buildTableExistsQuery('ducklake_metadata', false)),
      ...made.steps,
      buildQueryStep(second, buildTableExistsQuery('ducklake_metadata', true)),
      buildQueryStep(second, loadSettings),
      buildQueryStep(second, latestSnapshot),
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
    const settings = buildUnorderedQuery('\nSELECT key, value FROM {M}.ducklake_metadata\n')
    const reads: readonly ClientQuery[] = [{ ...loadSettings, expect: 'binder' }, settings]
    const steps = buildMigrationSteps(session, buildV01CreationSql(), { reads, texts: MIGRATIONS })
    return { steps, features: ['migrated-from-0.1'], catalog: buildMigratedCatalog() }
  }
  if (birth === 'migrated-from-0.3') {
    const migrated = { reads: [loadSettings], texts: MIGRATIONS_FROM_0_3 }
    const steps = buildMigrationSteps(session, buildV03CreationSql(), migrated)
    return { steps, features: ['migrated-from-0.3'], catalog: buildInitialCatalog() }
  }
  const features = [
    ...(birth.spec === '1.1' ? ['spec-1.1'] : []),
    ...(birth.encrypted ? ['encrypted-lake'] : []),
  ]
  const steps = [
    begin(session),
    buildStatementStep(session, buildCatalogCreationSql(birth)),
    commit(session),
  ]
  return { steps, features, catalog: buildInitialCatalog(birth) }
}

function buildMigrationSteps(
  session: string,
  creation: string,
  migrated: { readonly reads: readonly ClientQuery[]; readonly texts: readonly string[] },
): readonly Step[] {
  return [
    ...[begin(session), buildStatementStep(session, creation), commit(session), begin(session)],
    ...migrated.reads.map((read) => buildQueryStep(session, read)),
    ...migrated.texts.map((text) => buildStatementStep(session, text)),
    commit(session),
  ]
}

/**
 * The client attaches a catalog's database as HIDDEN. Other sessions cannot see it, so it is
 * detached immediately.
 */
function buildHiddenAttachScene(session: string) {
  const name = '"${db:hidden}"'
  const probe = `SELECT NULL AS ge_probe FROM ${name}."main".ducklake_metadata LIMIT 1`
  const attach = `ATTACH OR REPLACE ':memory:' AS ${name} (STORAGE_VERSION 'latest', HIDDEN true)`
  return {
    steps: [
      buildStatementStep(session, attach),
      buildStatementStep(session, probe, { expect: 'catalog' }),
      buildStatementStep(session, attach),
      buildStatementStep(session, `DETACH ${name}`),
    ],
    features: ['attach-hidden'],
  }
}
