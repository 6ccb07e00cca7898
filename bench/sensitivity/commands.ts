import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import type { RunEvent } from '../../src/report/events.js'
import { findRunFolders } from '../../src/report/runs.js'
import { omitVariables } from '../parts/command.js'

export const COMMANDS = ['replay', 'check'] as const

export type CommandName = (typeof COMMANDS)[number]

/** A user's project: a folder with the cases, a server, and the build of goldeneye to measure. */
export interface Project {
  readonly cli: string
  readonly folder: string
  readonly url: string
  readonly hasBugs: boolean
}

export interface CommandRun {
  readonly exitCode: number | null
  readonly printed: string
  readonly events: readonly RunEvent[]
}

const KNOWN = fileURLToPath(new URL('known', import.meta.url))

/** A file that is inconclusive is recorded too. */
export async function recordSuite(project: Project, flags: readonly string[] = []): Promise<void> {
  const run = await runCli(project, [
    'check',
    '--update',
    '--corpus',
    'cases',
    '--workload',
    'none',
    ...flags,
  ])
  if (run.exitCode === 1) throw new Error(`check --update failed:\n${run.printed}`)
}

export function runCommand(
  project: Project,
  command: CommandName,
  files: readonly string[],
): Promise<CommandRun> {
  const known = command === 'replay' && project.hasBugs ? ['--known', KNOWN] : []
  return runCli(project, [command, ...files, ...known, '--reduce-budget', '0'])
}

async function runCli(
  { cli, folder, url }: Project,
  words: readonly string[],
): Promise<CommandRun> {
  const out = mkdtempSync(join(folder, 'reports-'))
  // The benchmark's nodes replicate synchronously, so a difference needs no waiting.
  const cluster = { kind: 'pg', url, cluster: { reads: 'linearizable' } }
  const isCluster = url.includes(',')
  if (isCluster)
    writeFileSync(join(folder, 'goldeneye.config.json'), JSON.stringify({ targets: { cluster } }))
  const flags = ['--subject', isCluster ? 'cluster' : url, '--out', out, '--reporter', 'console']
  const child = spawn(process.execPath, [cli, ...words, ...flags], {
    cwd: folder,
    env: { ...omitVariables(/^(?:GOLDENEYE_|PG|GITHUB_)/), XDG_STATE_HOME: join(folder, 'state') },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let printed = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      printed += text
    })
  const stop = () => child.kill()
  process.once('exit', stop)
  const [exitCode] = await once(child, 'close').finally(() => process.off('exit', stop))
  const [run] = findRunFolders(out)
  if (run === undefined || ![0, 1, 3].includes(exitCode))
    throw new Error(`goldeneye ${words[0]} exited with code ${exitCode}:\n${printed}`)
  // Another build may write events that this one's reader does not know.
  const lines = readFileSync(join(run, EVENTS_FILE), 'utf8').trimEnd().split('\n')
  return { exitCode, printed, events: lines.map((line) => JSON.parse(line)) }
}
