import { type Command, Option } from 'commander'
import { UsageError } from '../../core/errors.js'
import type { FlagText } from './flags.js'
import { listCommandGroups, VERBS } from './verbs.js'

const HELP_COMMAND = ['help [command]', 'show help for a command'] as const

export function addSubcommands(program: Command, done: (exitCode: number) => void): void {
  for (const [title, names] of listCommandGroups()) {
    program.commandsGroup(`${title}:`)
    for (const name of names) addCommand(program, name, done)
  }
  program.helpCommand(...HELP_COMMAND)
  rejectFlagsAsValues(program)
}

/** Adds a top-level command with its nested commands, such as `corpus` and `corpus add`. */
function addCommand(program: Command, top: string, done: (exitCode: number) => void): void {
  const parent = program.command(top)
  for (const [name, { description, takes = {}, flags = {}, run }] of Object.entries(VERBS)) {
    const [first, second] = name.split(' ')
    if (first !== top) continue
    if (!run) parent.helpCommand(...HELP_COMMAND)
    const command = (second ? parent.command(second) : parent).description(description)
    for (const [typed, text] of Object.entries(takes)) {
      const { description, default: value } = expandFlagText(text)
      command.argument(typed, description, value)
    }
    for (const [typed, text] of Object.entries(flags)) {
      if (typed.startsWith('-')) addFlag(command, typed, text)
      else command.optionsGroup(typed)
    }
    if (run) command.action(async (...given) => done(await run(...given)))
  }
}

export function expandFlagText(text: FlagText): Exclude<FlagText, string> {
  return typeof text === 'string' ? { description: text } : text
}

/** Adds a flag. Its former name becomes a hidden flag that sets the same value. */
function addFlag(command: Command, syntax: string, text: FlagText): void {
  const option = createOption(syntax, text)
  command.addOption(option)
  const { formerName, many } = expandFlagText(text)
  if (formerName === undefined) return
  const former = new Option(syntax.replace(/^\S+/, formerName)).hideHelp()
  const key = option.attributeName()
  former.attributeName = () => key
  command.addOption(former.argParser(option.parseArg ?? ((value) => value)))
  if (many) return
  const values = new Map<Option, unknown>()
  for (const one of [option, former])
    command.on(`option:${one.name()}`, (value: unknown) => {
      if (new Set(values.set(one, value).values()).size === 1) return
      throw new UsageError(
        `${formerName} is the former name of ${option.long}, but the two have different values`,
        `pass only ${option.long}`,
      )
    })
}

function createOption(typed: string, text: FlagText): Option {
  const flag = expandFlagText(text)
  const { description, isRequired = false, choices, many, excludes = [] } = flag
  const option = new Option(typed, description)
    .makeOptionMandatory(isRequired)
    .conflicts([...excludes])
  if (flag.default !== undefined) option.default(flag.default)
  if (choices) option.choices(choices)
  if (many) option.argParser((value: string, before: readonly string[] = []) => [...before, value])
  // `--mutant a --mutant b` means `--mutant a+b`.
  if (option.long === '--mutant')
    option.argParser((name: string, before?: string) => (before ? `${before}+${name}` : name))
  return option
}

const FLAG = /^(?:--[\w-]|-[hV]$)/

/**
 * In all subcommands, rejects a flag that appears where a value is expected, as in `--extension-dir
 * --quiet`.
 */
export function rejectFlagsAsValues(command: Command): void {
  for (const option of command.options) {
    if (option.required || option.optional) rejectFlagAsValue(option)
  }
  for (const verb of command.commands) rejectFlagsAsValues(verb)
}

function rejectFlagAsValue(option: Option): void {
  const parse = option.parseArg ?? (option.variadic ? appendOptionValue : (value: string) => value)
  option.argParser((value: string, before: unknown) => {
    if (FLAG.test(value)) throw missingValueError(option, value)
    return parse(value, before)
  })
}

function appendOptionValue(value: string, before: unknown): readonly string[] {
  return [...(Array.isArray(before) ? before : []), value]
}

function missingValueError({ long, flags }: Option, value: string): UsageError {
  const [, what = '<value>'] = flags.split(' ').slice(-2)
  return new UsageError(
    `${long} needs a value, but is followed by the flag ${value}`,
    `write ${long} ${what}, or remove the flag; for a file with that name, write ./${value}`,
  )
}
