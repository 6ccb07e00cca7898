import { readFileSync } from 'node:fs'

let library: string | undefined
let names: ReadonlySet<string> | undefined

/** Records that this process uses a different DuckDB library than the one bundled with node-api. */
export function setDuckDBLibrary(file: string | undefined): void {
  if (file !== library) names = undefined
  library = file
}

/** Whether this DuckDB has a C API function. Calling a missing one would crash the process. */
export function hasFunction(name: string): boolean {
  if (library === undefined) return true
  names ??= readFunctionNames(library)
  return names.has(name)
}

const PREFIX = 'duckdb_'
const NAME_LENGTH_MAX = 80

/** The library contains the name of each function as a NUL-terminated string. */
function readFunctionNames(file: string): ReadonlySet<string> {
  const bytes = readFileSync(file)
  const found = new Set<string>()
  for (let at = bytes.indexOf(PREFIX); at >= 0; at = bytes.indexOf(PREFIX, at + 1)) {
    const length = bytes.subarray(at, at + NAME_LENGTH_MAX).indexOf(0)
    if (length > 0) found.add(bytes.toString('latin1', at, at + length))
  }
  return found
}
