import type { Plan } from '../../core/plan.js'
import { splitStatements } from '../../sql/split.js'
import type { ParsedPlanStatement } from './reading.js'

/** How a statement was sent: `delivery:extended`, `delivery:INSERT extended`, `wire:prepared results`. */
export function* listProtocolFeatures({ kind, sent }: ParsedPlanStatement): Generator<string> {
  const { delivery, wire = {}, params, compare, same } = sent
  yield `delivery:${delivery}`
  yield `delivery:${kind} ${delivery}`
  // Only the names of the options, without their values.
  for (const [form, value] of Object.entries(wire)) {
    if (value !== undefined) yield `wire:${delivery} ${form}`
  }
  if (params.length > 0) yield `delivery:${delivery} with parameters`
  if (splitStatements(sent.sql).length > 1) yield `delivery:${delivery} of several`
  if (same !== undefined) yield `delivery:${delivery} beside others`
  if (compare) yield `compare:${compare.rows}`
}

/** The number of sessions and their nodes: `sessions:2`, `node:follower`. */
export function* listSessionFeatures({ sessions }: Plan): Generator<string> {
  yield `sessions:${sessions.length < SESSIONS_MAX ? sessions.length : 'many'}`
  for (const { node } of sessions) yield `node:${typeof node === 'number' ? 'by number' : node}`
}

/** With this many sessions or more, the feature is `sessions:many`. */
const SESSIONS_MAX = 5
