import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { clock } from '../../config/surroundings.js'
import { formatCommand } from '../../core/launcher.js'
import { quoteShellWord } from '../../core/shell-word.js'
import { type GateCommand, summarizeGateRun } from '../../report/gate/record.js'
import { formatVerdict } from '../../report/gate/verdicts.js'
import { createMasker } from '../../report/mask.js'
import { listUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import type { GateContext, GateListener } from './context.js'
import { runGoldeneyeProcess } from './goldeneye-process.js'
import type { GoldeneyeCommand } from './subcommands.js'

const ID_BYTES = 4

/** Runs a goldeneye command, and summarizes its event log if it writes one. */
export async function runGoldeneyeCommand(
  command: GoldeneyeCommand,
  group: string,
  { out, inheritedArgs, env, onCommand, onOutput }: GateContext & GateListener,
): Promise<GateCommand> {
  const { words, supportedFlags } = command
  const mask = createMasker([...words, ...inheritedArgs].flatMap(listUrlSecrets))
  onCommand(group, mask(`goldeneye ${words.map(quoteShellWord).join(' ')}`))
  const startedMs = clock.nowMs()
  const again = mask(formatRerunCommand(command, inheritedArgs))
  // The unique name is used to find the run's folder afterwards.
  const name = `gate-${randomBytes(ID_BYTES).toString('hex')}`
  const reportArgs = supportedFlags.has('--reporter')
    ? ['--name', `${name}-${group}`, '--out', out]
    : []
  const { exitCode, conclusion } = await runGoldeneyeProcess(
    [...words, ...reportArgs],
    env,
    onOutput,
  )
  const elapsedMs = clock.nowMs() - startedMs
  const folder = existsSync(out) ? readdirSync(out).find((one) => one.includes(name)) : undefined
  if (folder === undefined)
    return { again, exitCode, elapsedMs, conclusion: conclusion || formatVerdict(exitCode) }
  return { again, exitCode, elapsedMs, ...summarizeGateRun(join(out, folder), folder) }
}

/** The equivalent command to run outside the gate. */
function formatRerunCommand(
  { words, subcommand, supportedFlags }: GoldeneyeCommand,
  inheritedArgs: readonly string[],
): string {
  const added = inheritedArgs.filter((_, at) => {
    const flag = inheritedArgs[at - (at % 2)] ?? ''
    // A recorded suite has its own seed.
    if (flag === '--seed' && subcommand === 'check') return false
    return supportedFlags.has(flag) && !words.some((word) => word.split('=')[0] === flag)
  })
  return formatCommand(...words, ...added)
}
