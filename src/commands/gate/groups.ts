import type { Config } from '../../config/config.js'
import { hasSecondLogin } from '../../config/second-login.js'
import { toCommandLineArgs } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { UsageError } from '../../core/errors.js'
import { unknownNameError } from '../../core/nearest.js'
import { WORKLOADS } from '../../runner/registry.js'
import { migrateGateCommand } from '../../stored/config.js'
import { parseShellCommand, type ShellCommand } from './shell/definition.js'
import { type GoldeneyeCommand, resolveGoldeneyeCommand } from './subcommands.js'

/** A named group of commands that must all pass. */
export interface CheckGroup {
  readonly name: string
  readonly commands: readonly (GoldeneyeCommand | ShellCommand)[]
}

export interface GroupSources {
  readonly gates: Config['gates']
  readonly specs: Pick<SideSpecs, 'subject' | 'faults'>
}

type Command = NonNullable<Config['gates']>[string][number]

/** Selects groups from the config file, or from defaults that suit any server. Throws UsageError. */
export function selectGroups(
  { gates, specs }: GroupSources,
  names: readonly string[],
): readonly CheckGroup[] {
  const all = Object.entries<readonly Command[]>(gates ?? buildDefaultGroups(specs))
  if (all.length === 0)
    throw new UsageError(
      '"gates" in the config file has no groups, so nothing would be checked',
      'add a group, or remove "gates" to run the default groups',
    )
  const known = all.map(([name]) => name)
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined) throw unknownNameError('there is no group', unknown, known)
  const chosen = names.length === 0 ? all : all.filter(([name]) => names.includes(name))
  return chosen.map(([name, commands]) => ({
    name,
    commands: commands.map((command) =>
      typeof command !== 'string' && 'shell' in command
        ? parseShellCommand(command, name)
        : resolveGoldeneyeCommand(migrateGateCommand(toArguments(command), name), name),
    ),
  }))
}

/** Cases per workload in the default group. */
const ROUNDS = 3

function buildDefaultGroups({ subject, faults }: GroupSources['specs']): Record<string, Command[]> {
  const isOwn = ({ name, isShownOnce }: (typeof WORKLOADS)[number]) =>
    !isShownOnce && name !== 'drivers' && name !== 'ducklake-client' && name !== 'tenants'
  const workloads = WORKLOADS.filter(isOwn).map(({ name }) => name)
  const cases = ROUNDS * workloads.length
  const canFail = faults?.allow?.length || subject.kind === 'lab' || subject.kind === 'postgres'
  return {
    workloads: [{ run: workloads, cases }],
    drivers: ['run drivers --cases 10'],
    ...(canFail && { durability: ['run failover --cases 1'] }),
    ...(hasSecondLogin({ subject }) && { tenants: ['run tenants --cases 5'] }),
  }
}

/** Converts `run types --cases 40`, or the equivalent `{ "run": ["types"], "cases": 40 }`, to arguments. */
function toArguments(command: Command): readonly string[] {
  if (typeof command === 'string') {
    const words = command.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []
    return words.map((word) => word.replaceAll(/(["'])(.*?)\1/gs, '$2'))
  }
  const [[verb, given] = ['', []], ...flags] = Object.entries(command)
  const typed = flags.flatMap(([name, value]) => {
    const words = toCommandLineArgs({ [name]: value })
    return value === true ? words.slice(0, 1) : words
  })
  return [...verb.split(' '), ...[given].flat().map(String), ...typed]
}
