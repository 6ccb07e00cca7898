import { type Command, Option } from 'commander'
import { COMMANDS } from '../../config/options/commands.js'
import { expandFlag, type Flag } from '../../config/options/flag.js'
import { LIST } from '../../config/options/value-types.js'
import { UsageError } from '../../core/errors.js'
import { addShortHelp } from './short-help.js'
import { HANDLERS, listCommandGroups } from './verbs.js'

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
  for (const [name, { description, takes = {}, flags = {} }] of Object.entries(COMMANDS)) {
    const [first, second] = name.split(' ')
    if (first !== top) continue
    const run = HANDLERS[name]
    if (!run) parent.helpCommand(...HELP_COMMAND)
    const command = (second ? parent.command(second) : parent).description(description)
    addShortHelp(command, name)
    for (const [typed, text] of Object.entries(takes)) {
      const { description, default: value } = expandFlag(text)
      command.argument(typed, description, value)
    }
    for (const [typed, text] of Object.entries(flags)) {
      if (typed.startsWith('-')) command.addOption(createOption(typed, expandFlag(text)))
      else command.optionsGroup(typed)
    }
    if (run) command.action(async (...given) => done(await run(...given)))
  }
}

function createOption(syntax: string, flag: Flag): Option {
  const { description, type, hasVariable, isRequired = false, choices, excludes = [] } = flag
  const option = new Option(syntax, description)
    .makeOptionMandatory(isRequired)
    .conflicts([...excludes])
  // `createOptionReader` applies the default of a parsed or configurable flag, after its other sources.
  const isReadLater = type !== undefined || hasVariable || flag.config !== undefined
  if (flag.default !== undefined && isReadLater) option.description += ` (default: ${flag.default})`
  else if (flag.default !== undefined) option.default(flag.default)
  if (choices) option.choices(choices)
  if (type === LIST) option.argParser(appendOptionValue)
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
