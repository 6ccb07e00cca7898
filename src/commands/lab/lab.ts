import { resolve } from 'node:path'
import type { FlagsOf } from '../../config/options/commands.js'
import { createOptionReader } from '../../config/options/resolve.js'
import { parseTargetSpec, toDuckDBTargetName } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { formatCommand } from '../../core/launcher.js'
import { unknownNameError } from '../../core/nearest.js'
import {
  fetchLabStatus,
  LAB_ACTIONS,
  type LabAction,
  type LabState,
  sendLabAction,
  startBackgroundLab,
  stopBackgroundLab,
} from '../../lab/daemon.js'
import { parseMutants } from '../../mutants/stack.js'
import { pluralize } from '../../report/numbers.js'
import { printLine, printStderrLine } from '../../report/terminal/lines.js'
import { ensureDuckDBLibrary } from '../../runner/open-targets/duckdb-side.js'

export type LabFlags = FlagsOf<'lab'>

/** `goldeneye lab <action> [node]`: controls a lab cluster that runs in the background until `lab down`. */
export async function runLabCommand(
  action: string,
  node: string | undefined,
  flags: LabFlags,
): Promise<number> {
  switch (action) {
    case 'up': {
      const nodes = createOptionReader('lab', flags)('nodes')
      const mutants = flags.mutant === undefined ? [] : parseMutants(flags.mutant)
      const library =
        flags.duckdb === undefined ? undefined : await resolveLibraryFlag(flags.duckdb)
      printLabState(
        await startBackgroundLab({ directory: flags.directory, nodes, mutants, library }),
        flags,
      )
      return 0
    }
    case 'status':
      printLabState(await fetchLabStatus(flags.directory), flags)
      return 0
    case 'down':
      await stopBackgroundLab(flags.directory)
      printLine('the lab is stopped; its data is kept')
      return 0
    default:
      printLabState(
        await sendLabAction(
          parseLabAction(action),
          requireNodeArgument(action, node),
          flags.directory,
        ),
        flags,
      )
      return 0
  }
}

async function resolveLibraryFlag(text: string): Promise<string | undefined> {
  const spec = parseTargetSpec(toDuckDBTargetName(text), '--duckdb')
  if (spec.kind !== 'duckdb')
    throw new UsageError(
      `--duckdb "${text}" is not a DuckDB version`,
      'write a version such as 1.4.4, or the path of a libduckdb.so',
    )
  const say = ({ detail }: { readonly detail: string }) => printStderrLine(detail)
  const library = await ensureDuckDBLibrary(spec, {
    role: 'subject',
    onIncident: say,
    untimed: (work) => work(),
  })
  return library && resolve(library)
}

function parseLabAction(name: string): LabAction {
  const found = LAB_ACTIONS.find((action) => action === name)
  if (found) return found
  throw unknownNameError('unknown lab action', name, ['up', 'down', 'status', ...LAB_ACTIONS])
}

function requireNodeArgument(action: string, node: string | undefined): string {
  if (node !== undefined) return node
  throw new UsageError(
    `lab ${action} needs a node`,
    `for example ${formatCommand('lab', action, 'n2')}`,
  )
}

function printLabState(state: LabState, { json }: LabFlags): void {
  process.stdout.write(
    json ? `${JSON.stringify(state, null, 2)}\n` : `${formatLabState(state).join('\n')}\n`,
  )
}

function formatLabState({
  directory,
  mutants,
  endpoints,
  leader,
  nodes,
}: LabState): readonly string[] {
  const hosts = endpoints.map(({ host, port }) => `${host}:${port}`).join(',')
  return [
    `${pluralize(nodes.length, 'node')} in ${directory}, ${leader === undefined ? 'no leader' : `${leader} leads`}${mutants.length > 0 ? `, mutant ${mutants.join(', ')}` : ''}`,
    ...nodes.map(({ name, state, appliedIndex, reason, duckdb, version = 1 }) => {
      const endpoint = endpoints.find((one) => one.name === name)
      const applied = appliedIndex === undefined ? '' : `  applied ${appliedIndex}`
      return `${name}  ${state.padEnd(7)} ${endpoint?.host}:${endpoint?.port}${applied}${version > 1 ? `  version ${version}, DuckDB ${duckdb}` : ''}${reason ? `  ${reason}` : ''}`
    }),
    formatCommand('run', '--profile', 'lab', '--subject', `postgres://goldeneye@${hosts}/lab`),
  ]
}
