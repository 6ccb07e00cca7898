import { createLookupTable } from '../../../core/word-table.js'

export interface Requirement {
  /** A required extension. Whether it is available is checked later, on the targets. */
  readonly extension?: string
  readonly missing?: string
}

const MET_BY_EVERY_RELEASE = new Set([
  ...['notmusl', 'notmingw', 'notwindows', 'longdouble', '64bit', 'nothreadsan', 'strinline'],
  ...['noforcestorage', 'no_force_storage', 'skip_reload', 'no_alternative_verify'],
  ...['no_latest_storage', 'no_vector_verification'],
])

const MISSING = createLookupTable<string>({
  windows: 'is for Windows',
  mingw: 'is for Windows',
  no_extension_autoloading: 'needs a DuckDB without extension autoloading',
  allow_unsigned_extensions: 'needs a DuckDB that loads unsigned extensions',
  vacuum_rebuild_indexes: 'needs the setting vacuum_rebuild_indexes',
  ram: 'needs a lot of memory',
  disk_space: 'needs a lot of disk space',
})

const VECTOR_SIZE = 2048
const BLOCK_SIZE = 262_144

/**
 * Evaluates `require <words>` for a release build of DuckDB. An unknown word is taken as an
 * extension name.
 */
export function evaluateRequirement([word = '', value]: readonly string[]): Requirement {
  const name = word.toLowerCase()
  const missing = MISSING[name]
  if (missing !== undefined) return { missing }
  if (MET_BY_EVERY_RELEASE.has(name)) return {}
  switch (name) {
    case 'vector_size':
      return buildSizeRequirement(Number(value) <= VECTOR_SIZE, `needs vectors of ${value} values`)
    case 'exact_vector_size':
      return buildSizeRequirement(Number(value) === VECTOR_SIZE, `needs vectors of ${value} values`)
    case 'block_size':
      return buildSizeRequirement(Number(value) === BLOCK_SIZE, `needs blocks of ${value} bytes`)
    default:
      return { extension: name }
  }
}

function buildSizeRequirement(isMet: boolean, missing: string): Requirement {
  return isMet ? {} : { missing }
}
