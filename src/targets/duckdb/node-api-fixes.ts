import { createRequire } from 'node:module'
import * as nodeApi from '@duckdb/node-api'
import { DuckDBSQLNullType, DuckDBVector } from '@duckdb/node-api'
import type { Rows } from '../../core/outcome.js'

interface VectorRegistry {
  create: typeof DuckDBVector.create
}

/**
 * Patches node-api to read columns and lists of type "NULL", which DuckDB 2 returns. Call it once
 * per process.
 */
export function readNullVectors(): void {
  const { vectorRegistry } = loadNodeApiModule('./vectors/vectorRegistry.js') as {
    vectorRegistry?: VectorRegistry
  }
  if (!vectorRegistry) return
  const { create } = vectorRegistry
  vectorRegistry.create = (vector, itemCount, knownType) => {
    try {
      return create(vector, itemCount, knownType)
    } catch (error) {
      if (!/Invalid vector type: SQLNULL/.test((error as Error).message)) throw error
      return new NullVector(itemCount)
    }
  }
}

class NullVector extends DuckDBVector<null> {
  constructor(readonly itemCount: number) {
    super()
  }

  get type(): DuckDBSQLNullType {
    return DuckDBSQLNullType.instance
  }

  getItem(): null {
    return null
  }

  setItem(): void {}

  flush(): void {}

  slice(_offset: number, length: number): NullVector {
    return new NullVector(length)
  }
}

/** Replaces node-api's text decoder, which drops a leading U+FEFF, with one that keeps it. */
export function keepByteOrderMarks(): void {
  const accessors = loadNodeApiModule('./vectors/dataAccessors.js') as { textDecoder?: unknown }
  accessors.textDecoder = new TextDecoder('utf-8', { ignoreBOM: true })
}

/** DuckDB returned a result that node-api cannot read, for example because a type is newer than node-api. */
export class UnreadAnswer extends Error {
  override name = 'UnreadAnswer'
  readable?: Rows
}

export function readByLibrary<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new UnreadAnswer(
      `the library of DuckDB for Node cannot read the answer: ${(error as Error).message}`,
    )
  }
}

/** scripts/inline-node-api.mjs lists the same modules. */
type InternalModule = './vectors/vectorRegistry.js' | './vectors/dataAccessors.js'

/** Loads an internal module of node-api, or of the copy in this program. Returns an empty object if this version lacks it. */
function loadNodeApiModule(path: InternalModule): object {
  const { inlinedModules } = nodeApi as { inlinedModules?: Record<InternalModule, object> }
  if (inlinedModules) return inlinedModules[path]
  try {
    // Resolve through `require`, which may be redirected to a different DuckDB package.
    const place = createRequire(import.meta.url).resolve('@duckdb/node-api')
    return createRequire(place)(path) as object
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error
    return {}
  }
}
