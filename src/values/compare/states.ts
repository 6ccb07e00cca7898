import { listObjectKeys } from '../../core/replicas.js'
import { ROWS_KEY, type StateContents } from '../../core/state.js'
import { isSameDefinition } from '../../sql/same-definition.js'

/**
 * Lists the objects that are not the same in all states. Row differences come first, because the
 * first object names a finding, and a server that alters every table's constraints must not hide lost rows.
 */
export function listDifferingObjects(states: readonly StateContents[]): readonly string[] {
  const [first, ...others] = states
  if (!first) return []
  const differing = listObjectKeys(states).filter((key) =>
    others.some(({ objects }) => !isSameDefinition(first.objects.get(key), objects.get(key))),
  )
  const ofRows = differing.filter(
    (key) =>
      key.startsWith(ROWS_KEY) &&
      others.every((other) => getColumnSignature(first, key) === getColumnSignature(other, key)),
  )
  return [...new Set([...ofRows, ...differing])]
}

/**
 * The names and types of a table's columns, without NOT NULL, defaults and comments. If these
 * differ, the rows differ too.
 */
function getColumnSignature({ objects }: StateContents, rowsKey: string): string | undefined {
  return listNamesAndTypes(objects.get(`columns:${rowsKey.slice(ROWS_KEY.length)}`))
}

/** Removes everything else from the definition of a table's columns. */
export function listNamesAndTypes(columns: string | undefined): string | undefined {
  return columns?.replaceAll(/ (?:NOT )?NULL\b.*?(?=, "|$)/gs, '')
}
