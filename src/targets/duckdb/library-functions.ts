import { readFileSync } from 'node:fs'

let library: string | undefined
const known = new Map<string, boolean>()

/** Records that this process uses a different DuckDB library than the one bundled with node-api. */
export function setDuckDBLibrary(file: string | undefined): void {
  library = file
  known.clear()
}

/** Whether this DuckDB has a C API function. Calling a missing one would crash the process. */
export function hasFunction(name: string): boolean {
  if (library === undefined) return true
  // The library contains the name of each function as a NUL-terminated string.
  const has = known.get(name) ?? readFileSync(library).includes(`${name}\0`)
  known.set(name, has)
  return has
}
