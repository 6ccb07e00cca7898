import { setTimeout as pause } from 'node:timers/promises'
import { listLogins } from '../../config/second-login.js'
import { getLoginTarget } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import { PgLink } from '../../targets/postgres-protocol/pg-link.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { resolveAllNodes } from './pg-side.js'

const PAUSE_MS = 500

/**
 * Waits up to `--wait` for every external endpoint to accept a connection. Returns the milliseconds
 * waited. Throws UsageError.
 */
export async function awaitEndpoints(
  specs: SideSpecs,
  over: AbortSignal | undefined,
): Promise<number> {
  const { waitMs, passwords } = specs
  const startedMs = performance.now()
  if (waitMs === undefined) return 0
  const onSecret = () => undefined // No log exists yet, so there is nothing to mask.
  const endpoints = [specs.reference, specs.subject, ...(specs.baseline ? [specs.baseline] : [])]
    .map(getLoginTarget)
    .flatMap(listLogins)
    .flatMap((spec) => (spec.kind === 'pg' ? resolveAllNodes(spec, { passwords, onSecret }) : []))
  await Promise.all(
    endpoints.map((endpoint) => waitForEndpoint({ ...endpoint, over }, startedMs + waitMs)),
  )
  return performance.now() - startedMs
}

async function waitForEndpoint(endpoint: ConnectionSettings, untilMs: number): Promise<void> {
  for (let isFirst = true; !endpoint.over?.aborted; isFirst = false) {
    try {
      const link = await PgLink.open(endpoint)
      return await link.close()
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      const leftMs = untilMs - performance.now()
      if (!error.mayPass || leftMs <= 0) throw error.asUsageError()
      if (isFirst)
        printStderrLine(`${error.message} Waiting up to ${Math.ceil(leftMs / 1000)} s ...`)
      await pause(Math.min(PAUSE_MS, leftMs), undefined, { signal: endpoint.over }).catch(
        () => undefined,
      )
    }
  }
}
