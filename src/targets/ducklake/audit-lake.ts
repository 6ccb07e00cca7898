import { Interrupted } from '../../core/errors.js'
import type { LakeQuestion, LakeRead } from '../../core/lake-audit.js'
import { isSuccess, type Outcome, type Row } from '../../core/outcome.js'
import { statement } from '../../core/statement.js'
import type { Limits, Session } from '../../core/target.js'
import { quoteIdentifier } from '../../sql/identifiers.js'

const LAKE = '${db:lake}'
const METADATA = `"__ducklake_metadata_${LAKE}".\${schema}`
const ATTACHED_LAKES =
  "SELECT database_name FROM duckdb_databases() WHERE type = 'ducklake' AND starts_with(database_name, '${schema}_')"

interface AuditOptions {
  readonly node: string
  /** Holds the data files, apart from those that a script keeps in its own folder. */
  readonly folder: string
  readonly limits: Limits
}

/** Attaches the scope's lake anew, and reads every table at every snapshot. Throws Interrupted. */
export async function auditLake(
  session: Session,
  { node, folder, limits }: AuditOptions,
): Promise<readonly LakeRead[]> {
  const reads: LakeRead[] = []
  const send = async (sql: string): Promise<Outcome> => {
    const { outcomes } = await session.send(statement(sql), limits)
    if (limits.signal?.aborted) throw new Interrupted()
    return outcomes.at(-1) as Outcome
  }
  const ask = async (question: LakeQuestion): Promise<readonly Row[]> => {
    // Each further read of a node that hangs would take the whole timeout.
    if (reads.at(-1)?.outcome.kind === 'unknown') return []
    const outcome = await send(buildQuery(question, folder))
    reads.push({ node, question, outcome })
    return outcome.kind === 'rows' ? outcome.rows : []
  }
  // A script chooses its own aliases, and a catalog file can be attached only once.
  const attached = await send(ATTACHED_LAKES)
  for (const [alias] of attached.kind === 'rows' ? attached.rows : [])
    await send(`DETACH DATABASE ${alias}`)
  const outcome = await send(`ATTACH 'ducklake:${LAKE}' AS ${LAKE} (READ_ONLY)`)
  if (!isSuccess(outcome)) return [{ node, question: { about: 'snapshots' }, outcome }]
  const snapshots = await ask({ about: 'snapshots' })
  await ask({ about: 'missing-files' })
  for (const snapshotId of snapshots.map(([id]) => Number(id)))
    for (const [schema, name] of await ask({ about: 'tables', snapshotId }))
      await ask({ about: 'rows', snapshotId, schema: schema ?? '', name: name ?? '' })
  return reads
}

function buildQuery(question: LakeQuestion, folder: string): string {
  switch (question.about) {
    case 'snapshots':
      return `SELECT snapshot_id, snapshot_time FROM ducklake_snapshots('${LAKE}') ORDER BY 1`
    case 'missing-files':
      return buildMissingFilesQuery(folder)
    case 'tables':
      return `SELECT schema_name, table_name FROM ${METADATA}.ducklake_table t JOIN ${METADATA}.ducklake_schema s USING (schema_id)
        WHERE ${printIsVisible('t', question.snapshotId)} AND ${printIsVisible('s', question.snapshotId)} ORDER BY ALL`
    case 'rows': {
      const { schema, name, snapshotId } = question
      return `SELECT * FROM ${LAKE}.${quoteIdentifier(schema)}.${quoteIdentifier(name)} AT (VERSION => ${snapshotId})`
    }
  }
}

/** The names of the client's files contain a UUID, so their folders need not be compared. */
function buildMissingFilesQuery(folder: string): string {
  const files = ['data', 'delete'].map(
    (kind) =>
      `SELECT path, begin_snapshot, end_snapshot FROM ${METADATA}.ducklake_${kind}_file WHERE path_is_relative`,
  )
  return `SELECT DISTINCT path FROM (${files.join(' UNION ALL ')}) f
    JOIN ${METADATA}.ducklake_snapshot ON ${printIsVisible('f', 'snapshot_id')}
    WHERE parse_filename(path) NOT IN (SELECT parse_filename(file) FROM (FROM glob('${folder}/**') UNION ALL FROM glob('\${dir:test}/**')))`
}

function printIsVisible(alias: string, snapshot: number | string): string {
  return `${alias}.begin_snapshot <= ${snapshot} AND coalesce(${alias}.end_snapshot > ${snapshot}, true)`
}
