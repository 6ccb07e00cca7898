import { UsageError } from '../../../core/errors.js'
import { getSharedStatementReader } from '../../containment/reader.js'
import type { PgNode } from '../pg-node.js'
import { ObjectHooks } from './object-hooks.js'
import type { SqlHooks } from './sql-hooks.js'

/**
 * Runs the `beforeDrop` hooks for a leftover schema or database, on the first node that has it and
 * accepts them. Returns the error if none does: the run may have ended before its `afterCreate` hooks.
 */
export async function runLeftoverHooks(
  name: string,
  nodes: readonly PgNode[],
  hooks: SqlHooks,
): Promise<string | undefined> {
  const options = {
    hooks,
    scope: name,
    hasDuckDBCatalog: false,
    reader: await getSharedStatementReader(),
  }
  let failure: string | undefined
  for (const node of nodes) {
    try {
      const onNode = new ObjectHooks({ ...options, findNode: async () => node })
      if (
        await onNode.releaseLeftovers(
          ({ database, schema }) => database === name || schema === name,
        )
      )
        return undefined
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      failure = error.message
    }
  }
  return failure
}
