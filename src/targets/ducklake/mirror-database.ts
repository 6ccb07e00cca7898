import type { Evaluate } from '../../core/prediction.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { ChildDied, DuckDBChild } from '../duckdb/child-process.js'
import type { InstanceSettings } from '../duckdb/protocol.js'

/** Statements may come from a user's file, so the process has no access to files or extensions. */
const SETTINGS: InstanceSettings = {
  creation: { threads: '1' },
  global: {},
  folders: [],
  reusesPrepared: false,
}

const idle: DuckDBChild[] = []

/** Lends `work` an empty in-memory DuckDB without the DuckLake extension. A crash is an `unknown` outcome. */
export async function withMirrorDatabase<T>(work: (run: Evaluate) => Promise<T>): Promise<T> {
  const child = idle.pop() ?? (await DuckDBChild.start(SETTINGS)).letParentEnd()
  const run: Evaluate = async (sql) => {
    try {
      const outcome = await child.run(sql)
      if (outcome.kind !== 'error') return outcome
      return { ...outcome, errorClass: classifyDuckDBError(outcome.message) }
    } catch (error) {
      if (!(error instanceof ChildDied)) throw error
      return { kind: 'unknown', reason: 'crash', detail: error.message }
    }
  }
  try {
    await run("ATTACH ':memory:' AS mirror; USE mirror")
    return await work(run)
  } finally {
    const { kind } = await run('USE memory; DETACH mirror')
    if (kind === 'done') idle.push(child)
    else await child.kill()
  }
}
