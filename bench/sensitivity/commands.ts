import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import type { RunEvent } from '../../src/report/events.js'
import { findRunFolders } from '../../src/report/runs.js'
import { OneProcess } from '../../test/e2e/one-process.js'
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
  if (run.exitCode !== 0 && run.exitCode !== 3)
    throw new Error(`check --update failed:\n${run.printed}`)
}

export function runCommand(
  project: Project,
  command: CommandName,
  files: readonly string[],
): Promise<CommandRun> {
  const known = command === 'replay' && project.hasBugs ? ['--known', KNOWN] : []
  return runCli(project, [command, ...files, ...known, '--reduce-budget', '0'])
}

/** Starting the command and its DuckDB processes costs more than most commands, so each build starts only once. */
const processes = new Map<string, OneProcess>()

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
  const inherited = omitVariables(/^(?:GOLDENEYE_|PG|GITHUB_)/) as Record<string, string>
  const env = { ...inherited, XDG_STATE_HOME: join(folder, 'state') }
  const shared = processes.get(cli) ?? new OneProcess(cli)
  processes.set(cli, shared)
  const {
    code: exitCode,
    stdout,
    stderr,
  } = await shared.run({ cwd: folder, args: [...words, ...flags], env })
  const printed = stdout + stderr
  const [run] = findRunFolders(out)
  if (run === undefined)
    throw new Error(`goldeneye ${words[0]} exited with code ${exitCode}:\n${printed}`)
  // Another build may write events that this one's reader does not know.
  const lines = readFileSync(join(run, EVENTS_FILE), 'utf8').trimEnd().split('\n')
  return { exitCode, printed, events: lines.map((line) => JSON.parse(line)) }
}

/** The line of the summary that says why the command ended as it did. */
export function findVerdict({ exitCode, printed }: CommandRun): string {
  return `exit ${exitCode}: ${/^ *verdict +(.*)/m.exec(printed)?.[1] ?? printed.trim().split('\n', 1)[0]}`
}
