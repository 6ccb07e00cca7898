import { join } from 'node:path'
import type { TargetSpec } from '../../config/target-spec.js'
import { TargetLost } from '../../core/errors.js'
import { type Lab, type LabOptions, startLab } from '../../lab/lab.js'
import { createLabNodeControl } from '../../lab/lab-control.js'
import { parseMutants } from '../../mutants/stack.js'
import { sumProcessTreeUsage } from '../../targets/processes/usage.js'
import { resolveCopiesFolder } from '../../targets/user-files.js'
import { ensureDuckDBLibrary } from './duckdb-side.js'
import type { OpenedSide, SideEnvironment, TargetIncident } from './opened-side.js'
import { openPgSide } from './pg-side.js'

type LabSpec = Extract<TargetSpec, { kind: 'lab' }>

export async function openLabSide(spec: LabSpec, around: SideEnvironment): Promise<OpenedSide> {
  const copies = resolveCopiesFolder(around.directory)
  const lab = await startLabOrThrow(spec, {
    directory: join(around.directory, `lab-${around.role}`),
    copies,
    onActed: around.onActed,
    library: await ensureDuckDBLibrary({ version: spec.duckdb }, around),
  })
  around.onOpened(() => lab.close())
  const keeper = new LabKeeper(lab, around.onIncident)
  around.onOpened(() => keeper.close())
  const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`).join(',')
  const url = `postgres://goldeneye@${hosts}/lab?sslmode=disable`
  const endpoint = { kind: 'pg', name: spec.name, url, profile: 'lab', files: undefined } as const
  return openPgSide(endpoint, {
    ...around,
    copies,
    usage: () => sumProcessTreeUsage(lab.processIds()),
    control: () => createLabNodeControl(lab),
  })
}

async function startLabOrThrow(
  { name, nodes, mutant }: LabSpec,
  where: Pick<LabOptions, 'directory' | 'copies' | 'library' | 'onActed'>,
): Promise<Lab> {
  const mutations = new Set(mutant === undefined ? [] : parseMutants(mutant))
  try {
    return await startLab({ nodes, ...where, mutations })
  } catch (error) {
    throw new TargetLost(name, `it failed to start: ${(error as Error).message}`)
  }
}

const POLL_INTERVAL_MS = 300
/** A node is restarted at most this many times. After that, the run continues with the other nodes. */
const RESTARTS_MAX = 3

/** Monitors a run's lab, and reports and restarts nodes that die. The caller must close it. */
class LabKeeper {
  private readonly restarts = new Map<string, number>()
  private readonly timer: NodeJS.Timeout
  private busy: Promise<void> | undefined

  constructor(
    private readonly lab: Lab,
    private readonly report: (incident: TargetIncident) => void,
  ) {
    this.timer = setInterval(() => {
      this.busy ??= this.restartDeadNodes().finally(() => {
        this.busy = undefined
      })
    }, POLL_INTERVAL_MS)
  }

  async close(): Promise<void> {
    clearInterval(this.timer)
    await this.busy
  }

  private async restartDeadNodes(): Promise<void> {
    for (const { name, reason } of this.lab.died()) await this.restart(name, reason)
  }

  private async restart(name: string, reason: string | undefined): Promise<void> {
    const times = (this.restarts.get(name) ?? 0) + 1
    if (times > RESTARTS_MAX) return
    this.restarts.set(name, times)
    const tell = (kind: TargetIncident['kind'], detail: string) =>
      this.report({ kind, target: name, detail })
    tell('node-killed', reason ?? `node ${name} of the lab died`)
    try {
      await this.lab.restart(name)
      tell('node-restarted', `node ${name} was restarted`)
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error)
      tell('other', `node ${name} failed to restart: ${why}`)
    }
  }
}
