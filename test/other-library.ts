import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { findBindingsPackage } from '../src/targets/duckdb/installed.js'

/** The file name of DuckDB's library on this system. */
export const LIBRARY_NAME = process.platform === 'darwin' ? 'libduckdb.dylib' : 'libduckdb.so'

const other = createRequire(createRequire(import.meta.url).resolve('duckdb-155'))

/** The library of DuckDB 1.5.5, which npm installs alongside the bundled version. */
export const OTHER_LIBRARY = join(
  dirname(other.resolve(`${findBindingsPackage()}/duckdb.node`)),
  LIBRARY_NAME,
)
