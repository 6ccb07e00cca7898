import type { DuckDBConnection } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { ducklakeMetadata } from '../../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { type Answer, runPlan } from '../../../unit/workloads/ducklake-metadata-run.js'
import { EVERYTHING, POSTGRES, sampleOf } from '../../../unit/workloads/samples.js'

/** Each query returns the rows that violate an invariant of the catalog. */
const INVARIANTS: readonly (readonly [name: string, sql: string])[] = [
  [
    'S1 snapshot ids are unique and not negative',
    'SELECT snapshot_id FROM {M}.ducklake_snapshot GROUP BY ALL HAVING COUNT(*) > 1 OR snapshot_id < 0',
  ],
  [
    'S2 snapshot ids are contiguous from 0',
    'SELECT COUNT(*), MAX(snapshot_id) FROM {M}.ducklake_snapshot HAVING COUNT(*) != MAX(snapshot_id) + 1',
  ],
  [
    'S3 counters never fall',
    `FROM (SELECT *, LAG(schema_version) OVER o AS v, LAG(next_catalog_id) OVER o AS c,
       LAG(next_file_id) OVER o AS f FROM {M}.ducklake_snapshot WINDOW o AS (ORDER BY snapshot_id))
     WHERE schema_version < v OR next_catalog_id < c OR next_file_id < f`,
  ],
  [
    'S5 every snapshot has its changes',
    'FROM {M}.ducklake_snapshot ANTI JOIN {M}.ducklake_snapshot_changes USING (snapshot_id)',
  ],
  [
    'A1 next ids are larger than every id',
    `WITH newest AS (FROM {M}.ducklake_snapshot ORDER BY snapshot_id DESC LIMIT 1),
     ids AS (SELECT schema_id AS c FROM {M}.ducklake_schema UNION ALL
       SELECT table_id FROM {M}.ducklake_table UNION ALL SELECT view_id FROM {M}.ducklake_view UNION ALL
       SELECT macro_id FROM {M}.ducklake_macro UNION ALL SELECT sort_id FROM {M}.ducklake_sort_info UNION ALL
       SELECT partition_id FROM {M}.ducklake_partition_info),
     files AS (SELECT data_file_id AS f FROM {M}.ducklake_data_file UNION ALL
       SELECT delete_file_id FROM {M}.ducklake_delete_file UNION ALL
       SELECT data_file_id FROM {M}.ducklake_files_scheduled_for_deletion)
     SELECT c FROM ids, newest WHERE c >= next_catalog_id UNION ALL
     SELECT f FROM files, newest WHERE f >= next_file_id`,
  ],
  ...[
    'schema',
    'table',
    'view',
    'column',
    'data_file',
    'delete_file',
    'macro',
    'tag',
    'column_tag',
    'partition_info',
    'sort_info',
  ].map(
    (table) =>
      [
        `V1 versions of ${table} lie within the snapshots`,
        `FROM {M}.ducklake_${table}, (SELECT MAX(snapshot_id) AS newest FROM {M}.ducklake_snapshot)
     WHERE begin_snapshot < 0 OR begin_snapshot > newest OR end_snapshot <= begin_snapshot OR end_snapshot > newest`,
      ] as const,
  ),
]

async function violations(
  connection: DuckDBConnection,
  schema: string,
  expired: boolean,
): Promise<readonly string[]> {
  const found: string[] = []
  for (const [name, sql] of INVARIANTS) {
    // Expiry may remove any snapshot but the newest.
    if (expired && name.startsWith('S2')) continue
    const reader = await connection.runAndReadAll(sql.replaceAll('{M}', schema))
    if (reader.currentRowCount > 0) found.push(`${name}: ${JSON.stringify(reader.getRowsJson())}`)
  }
  return found
}

/** Lists the outcomes that differ from those that the workload expected. */
function surprises(answers: readonly Answer[]): readonly string[] {
  return answers
    .filter(({ statement, error }) => {
      const expected = statement.expect ?? 'ok'
      return expected !== (error ?? 'ok')
    })
    .map((a) => `step ${a.step} ${a.session}: ${a.error ?? 'ok'} ${a.message}\n${a.statement.sql}`)
}

/** Normalizes a result for its comparison mode: ordered rows, sorted rows or a row count. */
function comparable({ statement, error, rows }: Answer): unknown {
  if (error) return error
  const parsed: unknown[] = JSON.parse(rows)
  const compare = statement.compare?.rows ?? 'ordered'
  if (compare === 'count') return parsed.length
  return compare === 'bag' ? parsed.map((row) => JSON.stringify(row)).sort() : parsed
}

export function testCatalogRuns(count: number): void {
  test('every outcome is as expected and repeatable, and the catalog is valid', async () => {
    const plans = sampleOf(ducklakeMetadata, { ...EVERYTHING, maxSteps: 50 }).take(count)
    for (const [index, plan] of plans.entries()) {
      const broken: string[] = []
      const inspect = async (connection: DuckDBConnection, schema: string) => {
        broken.push(
          ...(await violations(connection, schema, plan.features.includes('expire-snapshots'))),
        )
      }
      const [first, second] = await Promise.all([runPlan(plan, inspect), runPlan(plan)])
      expect(surprises(first), `plan ${index}`).toEqual([])
      expect(broken, `plan ${index}`).toEqual([])
      expect(second.map(comparable), `plan ${index}`).toEqual(first.map(comparable))
    }
  })

  test('plans for PostgreSQL have the expected outcomes on the reference', async () => {
    const plans = sampleOf(ducklakeMetadata, { ...POSTGRES, maxSteps: 100 }).take(count)
    for (const [index, plan] of plans.entries())
      expect(surprises(await runPlan(plan)), `plan ${index}`).toEqual([])
  })
}
