import { UsageError } from '../core/errors.js'

/** Converts a duration to milliseconds. Returns undefined if it is invalid. */
type ReadDuration = (value: unknown) => number | undefined

/**
 * Renames `faults.maxLag` to `maxReadyLag` in the targets of a config that is not yet validated.
 * Throws UsageError if its value is invalid, or conflicts with `maxReadyLag`.
 */
export function migrateConfig(config: unknown, file: string, readDuration: ReadDuration): unknown {
  if (!isObject(config) || !isObject(config.targets)) return config
  const targets = Object.entries(config.targets).map(([name, target]) => {
    if (!isObject(target) || !isObject(target.faults)) return [name, target]
    const { maxLag, ...faults } = target.faults
    if (maxLag === undefined) return [name, { ...target, faults }]
    const { maxReadyLag = maxLag } = faults
    const problem = findLagProblem(readDuration(maxLag), readDuration(maxReadyLag))
    if (problem === undefined) return [name, { ...target, faults: { ...faults, maxReadyLag } }]
    throw new UsageError(
      `${file} is not a valid config: targets.${name}.faults.maxLag: ${problem}`,
      'set only "maxReadyLag"',
    )
  })
  return { ...config, targets: Object.fromEntries(targets) }
}

function findLagProblem(oldMs: number | undefined, newMs: number | undefined): string | undefined {
  if (oldMs === undefined) return 'must be a duration such as 30s'
  if (oldMs === newMs) return undefined
  return 'is the former name of "maxReadyLag", but the two have different values'
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

interface RenamedFlag {
  readonly subcommands: readonly string[]
  readonly from: string
  readonly to: string
  /** The values of both names add up, so they cannot conflict. */
  readonly isRepeatable?: true
  /** The flag takes a value only after `=`, and has this one otherwise. */
  readonly bareValue?: string
}

const RENAMED_FLAGS: readonly RenamedFlag[] = [
  { subcommands: ['run'], from: '--corpus', to: '--mutate', isRepeatable: true },
  { subcommands: ['record'], from: '--out', to: '--output' },
  { subcommands: ['shadow'], from: '--compare', to: '--subject' },
  { subcommands: ['shadow'], from: '--for', to: '--duration' },
  { subcommands: ['known check'], from: '--runs', to: '--last-runs' },
  { subcommands: ['probe types', 'probe sql', 'probe drivers'], from: '--json', to: '--json-file' },
  {
    subcommands: ['replay', 'reduce', 'export'],
    from: '--anonymise',
    to: '--anonymize',
    bareValue: 'values',
  },
]

/**
 * Gives the flags of a command in a config's `gates` their current names. Throws UsageError if both
 * names of a flag occur with different values.
 */
export function migrateGateCommand(words: readonly string[], group: string): readonly string[] {
  const end = words.includes('--') ? words.indexOf('--') : words.length
  const options = words.slice(0, end)
  const names = [words[0], `${words[0]} ${words[1]}`]
  const renamed = RENAMED_FLAGS.filter(({ subcommands }) =>
    subcommands.some((one) => names.includes(one)),
  )
  const conflict = renamed.find((flag) => hasConflict(options, flag))
  if (conflict)
    throw new UsageError(
      `in the group ${group}, ${conflict.from} is the former name of ${conflict.to}, but the two have different values`,
      `pass only ${conflict.to}`,
    )
  const rename = (word: string) => {
    const flag = renamed.find(({ from }) => isFlag(word, from))
    return flag ? flag.to + word.slice(flag.from.length) : word
  }
  return [...options.map(rename), ...words.slice(end)]
}

function hasConflict(words: readonly string[], flag: RenamedFlag): boolean {
  const values = [flag.from, flag.to].flatMap((name) => {
    const at = words.findLastIndex((word) => isFlag(word, name))
    if (words[at] === name) return flag.bareValue ?? words[at + 1] ?? []
    return words[at]?.slice(name.length + 1) ?? []
  })
  return !flag.isRepeatable && new Set(values).size > 1
}

function isFlag(word: string, name: string): boolean {
  return word === name || word.startsWith(`${name}=`)
}
