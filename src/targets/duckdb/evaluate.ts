import type { Outcome } from '../../core/outcome.js'
import type { Evaluate } from '../../core/prediction.js'
import { memoizeByText } from '../../sql/cached-by-text.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { ChildDied, DuckDBChild } from './child-process.js'
import type { InstanceSettings } from './protocol.js'

/** No file access: a query may come from a user's file, and only needs its own literals. */
const SETTINGS: InstanceSettings = {
  creation: { threads: '1' },
  global: {},
  folders: [],
  reusesPrepared: false,
}

let running: Promise<DuckDBChild> | undefined

/**
 * Evaluates queries in one process shared by all cases, cached by SQL text. A query that crashes
 * the process has the outcome `unknown`.
 */
export const evaluateInDuckDB: Evaluate = memoizeByText(async (query): Promise<Outcome> => {
  running ??= DuckDBChild.start(SETTINGS).then((child) => child.letParentEnd())
  try {
    const outcome = await (await running).run(query)
    if (outcome.kind !== 'error') return outcome
    return { ...outcome, errorClass: classifyDuckDBError(outcome.message) }
  } catch (error) {
    if (!(error instanceof ChildDied)) throw error
    running = undefined
    return { kind: 'unknown', reason: 'crash', detail: error.message }
  }
})
