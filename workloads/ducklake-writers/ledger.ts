import type { Catalog } from '../ducklake-metadata/catalog/catalog.js'
import { buildInitialCatalog } from '../ducklake-metadata/catalog/creation.js'
import type { CreatedTables } from '../ducklake-metadata/postgres/changes.js'

/** The number of catalog versions to keep. A correct endpoint never returns an older one. */
const REMEMBERED_MAX = 256

/**
 * The catalog versions that all clients share. A writer adds its intended catalog before it sends
 * COMMIT, so any client that reads the snapshot finds it here.
 */
export class Ledger {
  private readonly catalogs = new Map<string, Catalog>()
  private readonly tables = new WeakMap<Catalog, CreatedTables>()
  ended = 0
  /** The newest snapshot whose commit was acknowledged to any writer. */
  acknowledged = 0

  constructor(private readonly first: Catalog) {}

  /** The catalog after the commit with this key; undefined if the key is unknown or too old. */
  catalogOf(key: string | null): Catalog | undefined {
    return key === null ? this.first : this.catalogs.get(key)
  }

  madeIn(catalog: Catalog): CreatedTables {
    return this.tables.get(catalog) ?? new Map()
  }

  intend(key: string, after: Catalog, made: CreatedTables): void {
    this.tables.set(after, made)
    // A retry replaces what an earlier attempt intended.
    this.catalogs.delete(key)
    this.catalogs.set(key, after)
    const [oldest] = this.catalogs.keys()
    if (this.catalogs.size > REMEMBERED_MAX && oldest !== undefined) this.catalogs.delete(oldest)
  }

  forget(key: string): void {
    this.catalogs.delete(key)
  }
}

/** The DuckLake format version as a program argument: 1 or 1.1. */
export const OLD_LAKE = 1
export const NEW_LAKE = 1.1

const oldLake = (): Ledger => new Ledger(buildInitialCatalog({ spec: '1.0', encrypted: false }))
const newLake = (): Ledger => new Ledger(buildInitialCatalog({ spec: '1.1', encrypted: false }))

/**
 * Returns the ledger factory for a lake version. Pass it to `share`, so that all clients get the
 * same ledger.
 */
export function getLedgerFactory(lake: number): () => Ledger {
  return lake >= NEW_LAKE ? newLake : oldLake
}
