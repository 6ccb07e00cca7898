import { statementsOf } from '../../../core/plan.js'
import { attachesExistingFile } from '../../../targets/user-files.js'
import type { LoadedCase } from '../loaded-case.js'
import { embedDataFiles } from './data-files.js'
import { adaptLakeScript } from './lake-script.js'

/** Gives both sides what a DuckDB script or log needs besides its SQL: its data files and its lake. */
export async function adaptDuckDBInput(
  loaded: LoadedCase,
  path: string,
  { hasSeeds = false } = {},
): Promise<LoadedCase> {
  const adapted = adaptLakeScript(await embedDataFiles(loaded, path, hasSeeds))
  if (!statementsOf(adapted.case.plan).some(({ sql }) => attachesExistingFile(sql))) return adapted
  const remark =
    'it attaches an existing file, but gets a new, empty database; add (READ_ONLY) to read a copy of the file'
  return { ...adapted, remarks: [...(adapted.remarks ?? []), remark] }
}
