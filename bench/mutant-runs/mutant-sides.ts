import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseTargetSpec, type TargetSpec } from '../../src/config/target-spec.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { getClusterFault, type MutantName } from '../../src/mutants/mutants.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { type BenchSidesOptions, openBoth } from '../sides.js'

interface MutantSidesOptions extends Pick<BenchSidesOptions, 'onIncident'> {
  readonly nodes?: number
}

/**
 * Provides DuckDB as the reference and the lab, with or without a mutant, as the subject. Most
 * mutants share one lab. Each replication mutant gets its own cluster, which is closed when the
 * next one is requested.
 */
export class MutantSides {
  private own: { readonly mutant: MutantName; readonly opened: OpenedSides } | undefined

  private constructor(
    private readonly directory: string,
    private readonly lab: Lab,
    private readonly shared: OpenedSides,
    private readonly around: BenchSidesOptions,
  ) {}

  /** Most mutants reproduce on a single node, which is faster. Replication mutants always get three nodes. */
  static async open({ nodes = 3, ...around }: MutantSidesOptions = {}): Promise<MutantSides> {
    const directory = mkdtempSync(join(tmpdir(), 'goldeneye-mutants-'))
    const lab = await startLab({ nodes, directory })
    const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`).join(',')
    const spec = parseTargetSpec(`postgres://goldeneye@${hosts}/lab?sslmode=disable`, '--subject')
    const opened = await openBoth({ ...spec, profile: 'lab' } as TargetSpec, around)
    return new MutantSides(directory, lab, opened, around)
  }

  async with(mutant: MutantName | undefined): Promise<Sides> {
    return (await this.opened(mutant)).sides
  }

  async opened(mutant: MutantName | undefined): Promise<OpenedSides> {
    if (mutant === undefined || !getClusterFault(mutant)) {
      await this.lab.mutate(new Set(mutant === undefined ? [] : [mutant]))
      return this.shared
    }
    if (this.own?.mutant !== mutant) {
      await this.own?.opened.close()
      this.own = undefined
      this.own = { mutant, opened: await openBoth(`lab:mutant=${mutant}`, this.around) }
    }
    return this.own.opened
  }

  async close(): Promise<void> {
    await this.own?.opened.close()
    await this.shared.close()
    await this.lab.close()
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 3 })
  }
}
