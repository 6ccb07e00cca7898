import { type Delivery, type Statement, type Step, statement } from '../../src/building-blocks.js'
import { applyCatalogChanges, type Catalog, type RowEffect } from './catalog/catalog.js'
import type { BatchStatement } from './catalog/draft.js'
import { TABLES } from './catalog/tables.js'
import { formatMetadataText } from './catalog/value.js'
import { type ClientQuery, ONE_ROW } from './read.js'

/** How the statements of a commit are sent: `batch` as one simple query, the others one by one. */
export type CommitDelivery = 'batch' | 'split' | 'extended'

export interface PlanFragment {
  readonly steps: readonly Step[]
  readonly features: readonly string[]
  readonly catalog: Catalog
}

/** A step that sends a simple query, which must succeed unless `more` says otherwise. */
export function buildStatementStep(
  session: string,
  sql: string,
  more: Partial<Statement> = {},
): Step {
  return { kind: 'statement', session, statement: statement(sql, { expect: 'ok', ...more }) }
}

export const begin = (session: string) => buildStatementStep(session, 'BEGIN TRANSACTION')
export const commit = (session: string) => buildStatementStep(session, 'COMMIT')
export const rollback = (session: string) => buildStatementStep(session, 'ROLLBACK')

export function buildQueryStep(
  session: string,
  read: ClientQuery,
  delivery: Delivery = 'simple',
): Step {
  const { sql, compare, params = [], expect } = read
  const how = params.length > 0 && delivery === 'simple' ? 'extended' : (read.delivery ?? delivery)
  return buildStatementStep(session, sql, {
    compare,
    params,
    delivery: how,
    expect: expect ?? 'ok',
  })
}

export function buildTransactionScene(
  base: Catalog,
  session: string,
  did: { readonly said: readonly ClientQuery[]; readonly features: readonly string[] },
): PlanFragment {
  const { said, features } = did
  const steps = [
    begin(session),
    ...said.map((one) => buildQueryStep(session, one)),
    commit(session),
  ]
  return { steps, features, catalog: applyCatalogChanges(base, said) }
}

/** The index of the batch statement that fails, and its error class. */
export interface ExpectedFailure {
  readonly at: number
  readonly expect: Statement['expect']
}

/** The steps that send a commit's statements. A client stops at the first error. */
export function sendBatch(
  session: string,
  sent: {
    statements: readonly BatchStatement[]
    style: CommitDelivery
    failure?: ExpectedFailure
  },
): readonly Step[] {
  const { statements, style, failure } = sent
  if (style === 'batch') {
    const text = statements.map((one) => `${one.sql};`).join('')
    return [buildStatementStep(session, text, { expect: failure?.expect ?? 'ok' })]
  }
  return statements.slice(0, failure ? failure.at + 1 : undefined).map((one, index) => {
    const expect = index === failure?.at ? failure.expect : 'ok'
    return style === 'split'
      ? buildStatementStep(session, one.sql, { expect })
      : buildExtendedProtocolStep(session, one, expect)
  })
}

/**
 * Sends a statement over the extended protocol. INSERTs into metadata tables use parameters, and
 * other statements use literals.
 */
function buildExtendedProtocolStep(
  session: string,
  one: BatchStatement,
  expect: Statement['expect'],
): Step {
  const inserted = one.effects.find(isMetadataInsert)
  const more = inserted && buildParameterizedInsert(inserted)
  return buildStatementStep(session, more?.sql ?? one.sql, {
    expect,
    ...more,
    delivery: 'extended',
  })
}

type Insert = Extract<RowEffect, { readonly kind: 'insert' }>

function isMetadataInsert(effect: RowEffect): effect is Insert {
  return effect.kind === 'insert' && !effect.table.startsWith('ducklake_inlined_')
}

/** `insert into table (columns) values ($1::TYPE, ...), ...`, so that no server has to guess the type of a parameter. */
function buildParameterizedInsert({ table, rows }: Insert) {
  const names = Object.keys(rows[0] ?? {})
  const types = new Map(TABLES['1.1'].get(table))
  const params = rows.flatMap((row) =>
    names.map((name) => ({
      type: types.get(name)?.replace(/ (NOT NULL|PRIMARY KEY)$/, '') ?? 'VARCHAR',
      text: formatMetadataText(row[name] ?? null),
    })),
  )
  const places = rows.map((_, i) => {
    const inRow = params.slice(i * names.length, (i + 1) * names.length)
    return `(${inRow.map(({ type }, at) => `$${i * names.length + at + 1}::${type}`).join(', ')})`
  })
  const columns = names.map((name) => `"${name}"`).join(', ')
  return { sql: `insert into {M}."${table}" (${columns}) values ${places.join(', ')}`, params }
}

export function getCommitStyleFeature(style: CommitDelivery): string {
  return { batch: 'commit-batch', split: 'commit-split', extended: 'commit-extended' }[style]
}

export function collectQueryFeatures(reads: readonly ClientQuery[]): readonly string[] {
  return [...new Set(reads.flatMap(({ features = [] }) => features))]
}

/** Counts the snapshots and their changes. After a failed or rolled back commit, the counts must be as before. */
export function countSnapshots(session: string): Step {
  const sql = `SELECT (SELECT COUNT(*) FROM {M}.ducklake_snapshot) AS ge_snapshots, \
(SELECT COUNT(*) FROM {M}.ducklake_snapshot_changes) AS ge_changes`
  return buildStatementStep(session, sql, { compare: ONE_ROW })
}
