import type { Outcome } from '../../core/outcome.js'
import type { NodeState, StateOptions, StateUnavailable } from '../../core/state.js'
import { listDifferingObjects } from '../../values/compare/states.js'
import { type CatalogEntry, splitSchemaPath } from '../catalog-query.js'
import { isInScope } from '../own-names.js'

/** A node's digests, and a way to add the rows behind them while the scope still exists. */
export interface StateReading {
  readonly state: NodeState
  readonly withRows: (wanted: WantedRows) => Promise<NodeState>
}

export interface WantedRows {
  /** The keys of the tables. Undefined means all. */
  readonly keys?: ReadonlySet<string>
  /** Larger tables are not read. */
  readonly rowsMax: number
}

/** Lists the keys whose rows a finding would show. Undefined means all, because nothing is expected yet. */
export function listUnexpectedObjects(
  state: NodeState | undefined,
  expected: NonNullable<StateOptions['expected']>,
): readonly string[] | undefined {
  if (expected === 'unknown') return undefined
  return listDifferingObjects([expected[0], state].filter((one) => one?.kind === 'state'))
}

export function withoutRows(state: NodeState): StateReading {
  return { state, withRows: async () => state }
}

/** Repeats the catalog query's filter, so that a server bug cannot put a user's rows into a report. */
export function filterInScope(
  scope: string,
  entries: readonly CatalogEntry[],
): readonly CatalogEntry[] {
  return entries.filter(
    ({ database, schema }) =>
      isInScope(database, scope) || isInScope(splitSchemaPath(schema)[0] ?? '', scope),
  )
}

/** Maps each object's key to its definition. The SQL of a view or index contains the scope's name, which differs between runs. */
export function mapObjects(
  scope: string,
  entries: readonly CatalogEntry[],
): ReadonlyMap<string, string> {
  return new Map(
    entries
      .toSorted(compareByKindAndName)
      .map((entry) => [
        buildObjectKey(scope, entry),
        entry.definition.replaceAll(scope, '${schema}'),
      ]),
  )
}

function compareByKindAndName(a: CatalogEntry, b: CatalogEntry): number {
  const [left, right] = [a, b].map((e) => JSON.stringify([e.kind, e.database, e.schema, e.name]))
  return (left as string) < (right as string) ? -1 : left === right ? 0 : 1
}

/**
 * Builds a key such as `table:${schema}.t`. It uses placeholders and omits the main database, so
 * that it is the same on every target.
 */
export function buildObjectKey(
  scope: string,
  { kind, database, schema: path, name }: CatalogEntry,
): string {
  const [schema = '', ...nested] = splitSchemaPath(path)
  const db = database.startsWith(`${scope}_`) ? `\${db:${database.slice(scope.length + 1)}}` : ''
  const inSchema = schema.startsWith(`${scope}_`)
    ? `\${schema:${schema.slice(scope.length + 1)}}`
    : schema === scope
      ? '${schema}'
      : schema
  const object = kind === 'database' || kind === 'schema' ? '' : name.replaceAll(scope, '${schema}')
  return `${kind}:${[db, inSchema, ...nested, object].filter((part) => part !== '').join('.')}`
}

export function buildUnavailableState(
  node: string,
  what: string,
  outcome: Outcome,
): StateUnavailable {
  const why = describeFailure(outcome)
  return { node, kind: 'unavailable', reason: `${what}: ${why.split('\n')[0]}`, outcome }
}

function describeFailure(outcome: Outcome): string {
  if (outcome.kind === 'error') return outcome.message
  if (outcome.kind === 'violation') return outcome.what
  return outcome.kind === 'unknown' ? outcome.detail : 'no result set came'
}

/** Applies `StateOptions.tables`. */
export function selectTables<T extends CatalogEntry>(
  all: readonly T[],
  names: readonly string[] | undefined,
): readonly T[] {
  return names ? all.filter(({ name }) => names.includes(name.toLowerCase())) : all
}
