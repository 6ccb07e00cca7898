import type { Outcome } from '../../core/outcome.js'
import type { Evaluate } from '../../core/prediction.js'
import { memoizeByText } from '../../sql/cached-by-text.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { createManagedFolder } from '../processes/managed-folder.js'
import { ChildDied, DuckDBChild } from './child-process.js'
import { prepareLibraryEnvironment } from './other-versions.js'
import type { InstanceSettings } from './protocol.js'

/** No file access: a query may come from a user's file, and only needs its own literals. */
const SETTINGS: InstanceSettings = {
  creation: { threads: '1' },
  global: {},
  folders: [],
  reusesPrepared: false,
}

const evaluators = new Map<string | undefined, Evaluate>()

/**
 * Evaluates queries in one process for each library, shared by all cases and cached by SQL text. A
 * query that crashes the process has the outcome `unknown`.
 */
export function getEvaluator(library: string | undefined): Evaluate {
  return evaluators.getOrInsertComputed(library, () => createEvaluator(library))
}

/** Evaluates with the bundled DuckDB. */
export const evaluateInDuckDB = getEvaluator(undefined)

function createEvaluator(library: string | undefined): Evaluate {
  let running: Promise<DuckDBChild> | undefined
  return memoizeByText(async (query): Promise<Outcome> => {
    running ??= startChild(library).then((child) => child.letParentEnd())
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
}

async function startChild(library: string | undefined): Promise<DuckDBChild> {
  if (library === undefined) return DuckDBChild.start(SETTINGS)
  // A link to the library is needed only until the process has loaded it.
  const folder = createManagedFolder('goldeneye-')
  try {
    const environment = prepareLibraryEnvironment(library, folder.path)
    return await DuckDBChild.start({ ...SETTINGS, library, environment })
  } finally {
    await folder.close()
  }
}
