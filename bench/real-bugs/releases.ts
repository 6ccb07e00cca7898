export type Product = 'duckdb' | 'ducklake'

/** A DuckLake release is named after the DuckDB release that it was built for. */
export interface Release {
  readonly product: Product
  readonly version: string
}

/** Oldest first. DuckDB 1.4.5 is missing because it is a backport that came after 1.5.0. */
const VERSIONS: Readonly<Record<Product, readonly string[]>> = {
  duckdb: [
    ...['1.4.0', '1.4.1', '1.4.2', '1.4.3', '1.4.4'],
    ...['1.5.0', '1.5.1', '1.5.2', '1.5.3', '1.5.4', '1.5.5', '1.5.6', '2.0.0'],
  ],
  ducklake: ['1.5.0', '1.5.1', '1.5.2', '1.5.3', '1.5.4', '1.5.5'],
}

/** A broken release, and how the benchmark searches it. */
export interface SearchTarget extends Release {
  /** As on the command line. Both sides of a lake would have the same bug, so the model judges it. */
  readonly reference: string
  readonly workloads: readonly string[]
}

const DUCKDB_WORKLOADS = ['typed-mutations', 'queries']
const LAKE = { product: 'ducklake', reference: 'none', workloads: ['ducklake-client'] } as const

export const SEARCH_TARGETS: readonly SearchTarget[] = [
  { product: 'duckdb', version: '1.4.0', reference: 'duckdb@1.5.6', workloads: DUCKDB_WORKLOADS },
  { product: 'duckdb', version: '1.5.0', reference: 'duckdb@1.5.6', workloads: DUCKDB_WORKLOADS },
  { product: 'duckdb', version: '1.5.6', reference: 'duckdb@2.0.0', workloads: DUCKDB_WORKLOADS },
  { ...LAKE, version: '1.5.0' },
  { ...LAKE, version: '1.5.5' },
]

/** Example: `ducklake@1.5.0`. */
export function formatRelease({ product, version }: Release): string {
  return `${product}@${version}`
}

export function listLaterReleases({ product, version }: Release): readonly Release[] {
  const versions = VERSIONS[product]
  return versions.slice(versions.indexOf(version) + 1).map((later) => ({ product, version: later }))
}
