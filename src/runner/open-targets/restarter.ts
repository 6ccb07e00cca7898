import { setTimeout as pause } from 'node:timers/promises'
import { checkLiveness } from '../../targets/postgres-protocol/liveness.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { startCommand } from '../../targets/processes/user-command.js'
import type { RestartReason } from '../../targets/retry-until-back.js'

/** How long a server may take to respond after the command. A larger `awayMsMax` overrides this. */
const START_MS_MAX = 60_000
/** How long a server that is still listening gets to stop, unless the command exits sooner. */
const STOP_MS = 2_000
const PAUSE_MS = 100

/** Runs the `--restart` command if a server is down, or if it keeps serving no query. */
export class Restarter {
  /** Whether the server has been stuck before. If so, the next failure restarts it without waiting. */
  private wasStuck = false
  /** Whether the command failed to bring the server back in time. If so, it is rerun only after the full wait. */
  private hasGivenUp = false

  constructor(
    private readonly command: string,
    private readonly say: (detail: string, kind?: 'node-restarted') => void,
  ) {}

  async restart(
    endpoints: readonly ConnectionSettings[],
    trouble: RestartReason,
  ): Promise<boolean> {
    let isRun = false
    let stuck: ConnectionSettings | undefined
    for (const endpoint of endpoints) {
      const liveness = await checkLiveness(endpoint)
      if (liveness === 'listening') stuck ??= endpoint
      if (liveness !== 'down') continue
      if (this.hasGivenUp && (isRun || trouble !== 'stays')) return isRun
      await this.start(endpoint)
      isRun = true
    }
    if (isRun) return true
    this.hasGivenUp = false
    if (!stuck || !(trouble === 'stays' || (trouble === 'fails' && this.wasStuck))) return false
    if (!this.wasStuck) this.say('the server is listening but does not respond')
    this.wasStuck = true
    await this.start(stuck, STOP_MS)
    return true
  }

  /** Runs the command, and waits until the server responds, the command fails, or the timeout expires. */
  private async start(endpoint: ConnectionSettings, stopMs = 0): Promise<void> {
    const state: { code?: number } = { code: 0 }
    const ended = startCommand(this.command).ended.then((code) => {
      state.code = code
    })
    const failed = () =>
      `the --restart command failed with ${state.code ? `exit code ${state.code}` : 'a signal'}`
    this.say('ran the --restart command', 'node-restarted')
    const over = new AbortController()
    await Promise.race([ended, pause(stopMs, undefined, over).catch(() => undefined)])
    over.abort()
    const startedMs = performance.now()
    const msMax = Math.max(START_MS_MAX, endpoint.awayMsMax ?? 0)
    while ((await checkLiveness(endpoint)) === 'down') {
      if (endpoint.over?.aborted) return
      if (state.code !== 0) return this.say(failed())
      this.hasGivenUp = performance.now() - startedMs > msMax
      if (this.hasGivenUp) return this.say('the server did not come back')
      await pause(PAUSE_MS)
    }
    if (state.code !== 0 && stopMs > 0) this.say(failed())
  }
}
