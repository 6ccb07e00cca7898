import { type Failure, isSuccess, type Outcome } from '../../../core/outcome.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { MAY_BE_REJECTED } from '../pg-link.js'
import type { PgNode } from '../pg-node.js'

let probeCount = 0

/** Each probe has its own schema, because an earlier one may still be waiting on a paused node. */
function nameProbeSchema(prefix: string): string {
  probeCount += 1
  return quoteIdentifier(`${prefix}_w${probeCount}`)
}

/** A follower may refuse a write in any words. Only the SQLSTATEs of connections, resources and availability say nothing about its role. */
function isRefusal({ sqlstate = '' }: Failure): boolean {
  return !/^(?:08|53|57|58)/.test(sqlstate)
}

/** Tests whether a node accepts writes, by creating and dropping a schema. Returns the outcome of the CREATE. */
export async function probeWrite(
  node: PgNode,
  prefix: string,
  { isRetried = false } = {},
): Promise<Outcome> {
  const schema = nameProbeSchema(prefix)
  const outcome = await node.query(`CREATE SCHEMA ${schema}`, {
    isRetried,
    isAnswer: isRefusal,
    expects: MAY_BE_REJECTED,
  })
  if (isSuccess(outcome)) await node.query(`DROP SCHEMA ${schema} CASCADE`)
  return outcome
}

/** Whether a table can be read immediately after the same node has acknowledged its creation. */
export async function seesOwnWrites(node: PgNode, prefix: string): Promise<boolean> {
  const schema = nameProbeSchema(prefix)
  await node.query(`CREATE SCHEMA ${schema}`)
  await node.query(`CREATE TABLE ${schema}.mark (a INTEGER)`)
  const read = await node.query(`SELECT a FROM ${schema}.mark`)
  await node.query(`DROP SCHEMA ${schema} CASCADE`)
  return isSuccess(read)
}
