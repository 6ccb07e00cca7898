import type { Invariant } from '../invariant.js'
import { FILES } from './files.js'
import { INLINED_DELETES, INLINED_ROWS, REGISTRY } from './inlined.js'
import { REFERENCES } from './references.js'
import { ROWS } from './rows.js'
import { SNAPSHOTS } from './snapshots.js'
import { IDS, SCHEMA_VERSIONS, SETTINGS, VERSIONS } from './versions.js'

export const CATALOG_INVARIANTS: readonly Invariant[] = [
  ...SNAPSHOTS,
  ...IDS,
  ...VERSIONS,
  ...REFERENCES,
  ...FILES,
  ...ROWS,
  ...SCHEMA_VERSIONS,
  ...REGISTRY,
  ...SETTINGS,
]

export const INVARIANTS: readonly Invariant[] = [
  ...CATALOG_INVARIANTS,
  ...INLINED_ROWS,
  ...INLINED_DELETES,
]
