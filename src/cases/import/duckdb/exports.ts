import { basename, dirname, join, relative, resolve } from 'node:path'
import { isFile } from '../../../core/files/file-tree.js'
import { readPaths } from '../../../sql/read-paths.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isOutsideFolder } from '../psql/included-files.js'

/** Whether a file is the load.sql of an `EXPORT DATABASE` folder. */
export function isExportScript(path: string): boolean {
  return basename(path) === 'load.sql' && isFile(path) && isFile(join(dirname(path), 'schema.sql'))
}

/**
 * The scripts to include in place of an `IMPORT DATABASE`, which would create its tables outside
 * the case. There are none if the export may come from the script itself.
 */
export function listImportedScripts(
  sql: string,
  script: { readonly path: string; readonly head: string },
): readonly string[] {
  const [read] = statementKind(sql) === 'IMPORT' ? readPaths(sql) : []
  if (!read || script.head.split(sql, 1)[0]?.match(/^[ \t]*EXPORT\s+DATABASE\b/im)) return []
  const root = dirname(script.path)
  const folder = [resolve(read.path), resolve(root, read.path)].find(
    (one) => !isOutsideFolder(relative(root, one)) && isExportScript(join(one, 'load.sql')),
  )
  return folder === undefined ? [] : [join(folder, 'schema.sql'), join(folder, 'load.sql')]
}
