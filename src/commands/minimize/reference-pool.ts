import type { SideSpecs } from '../../config/side-specs.js'
import { buildLakeSpec } from '../../config/target-spec.js'
import type { Target } from '../../core/target.js'
import { type OpenedSides, openSides } from '../../runner/open-targets/sides.js'

export interface ReferencePool {
  readonly open: () => Promise<readonly Target[]>
  readonly close: () => Promise<void>
}

const DUCKDB_ALONE: SideSpecs = {
  // With one thread, query plans and run times do not depend on the number of cores.
  reference: { kind: 'duckdb', name: 'duckdb', threads: 1 },
  subject: { kind: 'none', name: 'none' },
  passwords: new Map(),
}

/**
 * A lazily started pool of standalone DuckDB instances, each of which runs one case at a time. With
 * a folder of extensions, they are DuckLake clients.
 */
export function createReferencePool(workers: number, extensionDirectory?: string): ReferencePool {
  const lake = buildLakeSpec(undefined, '--extension-dir')
  const specs =
    extensionDirectory === undefined
      ? DUCKDB_ALONE
      : { ...DUCKDB_ALONE, reference: lake, subject: lake, extensionDirectory }
  let opened: Promise<OpenedSides> | undefined
  let targets: readonly Target[] | undefined
  return {
    open: async () => {
      opened ??= openSides(specs, () => undefined)
      targets ??= (await (await opened).lanes(workers)).map(({ reference }) => reference)
      return targets
    },
    close: async () => (await opened)?.close(),
  }
}
