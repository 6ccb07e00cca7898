import type { Plan } from './plan.js'
import type { NodeState, StateContents } from './state.js'

/** goldeneye creates this schema itself. A server may replicate it only once it holds a table. */
export const CASE_SCHEMA = 'schema:${schema}'

export interface Replica extends StateContents {
  readonly node: string
}

/** Returns the state that each node must share with the others. Nodes that could not be read are omitted. */
export function listReplicas(states: readonly NodeState[]): readonly Replica[] {
  return states.flatMap((state) => {
    const contents = state.replica ?? (state.kind === 'state' ? state : undefined)
    if (!contents) return []
    const objects = new Map(contents.objects)
    if (objects.get(CASE_SCHEMA) === '') objects.delete(CASE_SCHEMA)
    return [{ node: state.node, objects, tables: contents.tables, columnSums: contents.columnSums }]
  })
}

/** `key` is the key or the name of an object in a state. */
export function isInAttachedDatabase(key: string): boolean {
  return key.includes('${db:')
}

export function listObjectKeys(states: readonly StateContents[]): readonly string[] {
  return [...new Set(states.flatMap(({ objects }) => [...objects.keys()]))].sort()
}

/** The value of `Plan.volatileColumns` for a plan whose results all depend on volatile values. */
export const ALL_VOLATILE = '*'

export function comparesOnlyNodes({ volatileColumns }: Plan): boolean {
  return volatileColumns?.includes(ALL_VOLATILE) === true
}
