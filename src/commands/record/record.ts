import type { FlagsOf } from '../../config/options/commands.js'
import { clock } from '../../config/surroundings.js'
import { EXIT } from '../../core/exit-codes.js'
import { findUnusedPath, refuseToOverwrite } from '../../core/files/new-files.js'
import { formatCommand } from '../../core/launcher.js'
import { describeWriteError, writeOrThrowUsageError } from '../../core/write-errors.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import { pluralize } from '../../report/numbers.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { Interrupt } from '../../runner/lifecycle/interrupt.js'
import { formatAddress } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { stripUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import {
  buildListenError,
  isLoopback,
  loadTlsCertificate,
  parseListenAddress,
  requireReachableServer,
  resolveUpstreamEndpoints,
} from '../shadow/proxy-options.js'
import { SessionProxy } from './proxy/session-proxy.js'
import { recordSession } from './proxy/session-recorder.js'
import { TraceFile } from './proxy/trace-file.js'
import { TraceLog } from './proxy/trace-log.js'

export type RecordFlags = FlagsOf<'record'>

/**
 * `goldeneye record`: runs a proxy that writes application traffic to a trace file until Ctrl-C.
 */
export async function recordTraffic(flags: RecordFlags): Promise<CommandResult> {
  const { to = '', listen = '' } = flags
  const address = parseListenAddress(listen)
  const endpoints = resolveUpstreamEndpoints(to)
  const certificate = loadTlsCertificate(flags)
  const path = flags.output ?? findUnusedPath(`recorded-${formatFileNameTimestamp()}.jsonl`)
  refuseToOverwrite([{ path, flag: '--output' }])
  await requireReachableServer(endpoints)
  if (!isLoopback(address.host))
    printStderrLine(
      `warning: anyone who can reach ${address.host} can also reach ${endpoints.map(formatAddress)}`,
    )
  let isWhole = true
  const onFailure = (error: unknown) => {
    isWhole = false
    printStderrLine(
      `${path} cannot be written (${describeWriteError(error)}): recording has stopped, but traffic is still forwarded`,
    )
  }
  const open = () => new TraceFile(path, onFailure)
  const file = writeOrThrowUsageError(path, 'choose a different file with --output', open)
  const log = new TraceLog((line) => file.write(line), clock.microseconds())
  try {
    const follow = (startup: Readonly<Record<string, string>>) => recordSession(log, startup)
    const options = { endpoints, follow, say: printStderrLine, certificate }
    const proxy = await SessionProxy.listen(address, options).catch((error: unknown) => {
      throw buildListenError(address, error)
    })
    const place = formatAddress({ host: address.host, port: proxy.port })
    // Ctrl-C is the normal way to end a recording, not a failure.
    const interrupt = new Interrupt('\nstopping the recording')
    printStderrLine(
      `recording to ${path}: connect to ${place} instead of ${endpoints.map(formatAddress)}; press Ctrl-C to stop`,
    )
    await interrupt.wait().finally(() => interrupt.close())
    await proxy.close()
  } finally {
    file.close()
  }
  const summary = summarizeRecording(log, file, to)
  if (isWhole) return requireEvidence(summary)
  const conclusion = `inconclusive: the recording in ${path} is incomplete`
  return { exitCode: EXIT.inconclusive, conclusion, rows: summary.rows }
}

/** Example: `20261221-151802`, in UTC. */
function formatFileNameTimestamp(): string {
  const time = new Date(clock.nowMs()).toISOString()
  return time.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')
}

function summarizeRecording({ counts }: TraceLog, file: TraceFile, to: string): CommandResult {
  const { sessions, statements, abandoned } = counts
  const what = `${pluralize(sessions, 'session')} and ${pluralize(statements, 'statement')}`
  const claim = {
    what: 'the traffic was recorded',
    verb: 'recorded',
    unit: 'statement',
    asked: statements,
    verified: statements,
    because: 'no application sent a statement',
    next: 'connect the application to the --listen address',
  }
  return {
    exitCode: EXIT.agree,
    conclusion: file.isEmpty
      ? 'no client connected, so no file was written'
      : `${what} in ${file.path}`,
    rows: [['not recorded', [...new Set(abandoned)], 'info']],
    claims: [claim],
    next: formatCommand('replay', file.path, '--subject', stripUrlSecrets(to)),
  }
}
