import type { Config } from '../../../config/config.js'
import { hasSecondLogin } from '../../../config/second-login.js'
import { type SideSpecs, toCommandLineArgs } from '../../../config/settings.js'
import { UsageError } from '../../../model/errors.js'
import { unknownNameError } from '../../../model/nearest.js'
import { WORKLOADS } from '../../../runner/registry.js'
import { VERBS } from '../verbs/verbs.js'

/** A named group of goldeneye commands that must all pass. Each command is a list of arguments. */
export interface CheckGroup {
  readonly name: string
  readonly commands: readonly (readonly string[])[]
}

/** Selects groups from the config file, or from defaults that suit any server. Throws UsageError. */
export function selectGroups(
  { gates }: Pick<Config, 'gates'>,
  specs: Pick<SideSpecs, 'subject' | 'faults'>,
  names: readonly string[],
): readonly CheckGroup[] {
  const all = gates
    ? Object.entries(gates).map(([name, commands]) => ({
        name,
        commands: commands.map(toArguments),
      }))
    : buildDefaultGroups(specs)
  if (all.length === 0)
    throw new UsageError(
      '"gates" in the config file has no groups, so nothing would be checked',
      'add a group, or remove "gates" to run the default groups',
    )
  const known = all.map(({ name }) => name)
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined) throw unknownNameError('there is no group', unknown, known)
  const chosen = names.length === 0 ? all : all.filter(({ name }) => names.includes(name))
  for (const { name, commands } of chosen)
    for (const words of commands) checkSubcommand(words, name)
  return chosen
}

/** Cases per workload in the default group. */
const ROUNDS = 3

function buildDefaultGroups({ subject, faults }: Pick<SideSpecs, 'subject' | 'faults'>) {
  const isOwn = ({ name, isShownOnce }: (typeof WORKLOADS)[number]) =>
    !isShownOnce && name !== 'drivers' && name !== 'ducklake-client' && name !== 'tenants'
  const workloads = WORKLOADS.filter(isOwn).map(({ name }) => name)
  const cases = String(ROUNDS * workloads.length)
  const canFail = faults !== undefined || subject.kind === 'lab' || subject.kind === 'postgres'
  return [
    { name: 'workloads', commands: [['run', ...workloads, '--cases', cases]] },
    { name: 'drivers', commands: [['run', 'drivers', '--cases', '10']] },
    ...(canFail ? [{ name: 'durability', commands: [['run', 'failover', '--cases', '1']] }] : []),
    ...(hasSecondLogin({ subject })
      ? [{ name: 'tenants', commands: [['run', 'tenants', '--cases', '5']] }]
      : []),
  ]
}

type Command = NonNullable<Config['gates']>[string][number]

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

export function parseSubcommand([first = '', second = '']: readonly string[]): string {
  return `${first} ${second}` in VERBS ? `${first} ${second}` : first
}

function checkSubcommand(words: readonly string[], group: string): void {
  const verb = parseSubcommand(words)
  if (VERBS[verb]?.run && verb !== 'gate' && verb !== 'init') return
  throw new UsageError(
    `the group ${group} contains "${words.join(' ')}", which is not a command that a gate can run`,
    'write the command without the npx --no-install goldeneye prefix: "run types --cases 40"',
  )
}
