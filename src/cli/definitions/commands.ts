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
  for (const [name, { says, takes = {}, flags = {}, run }] of Object.entries(VERBS)) {
    const [first, second] = name.split(' ')
    if (first !== top) continue
    if (!run) parent.helpCommand(...HELP_COMMAND)
    const command = (second ? parent.command(second) : parent).description(says)
    for (const [typed, text] of Object.entries(takes)) {
      const { says: about, usual } = expandFlagText(text)
      command.argument(typed, about, usual)
    }
    for (const [typed, text] of Object.entries(flags)) {
      if (typed.startsWith('-')) command.addOption(createOption(typed, text))
      else command.optionsGroup(typed)
    }
    if (run) command.action(async (...given) => done(await run(...given)))
  }
}

export function expandFlagText(text: FlagText): Exclude<FlagText, string> {
  return typeof text === 'string' ? { says: text } : text
}

function createOption(typed: string, text: FlagText): Option {
  const { says, isNeeded = false, usual, choices, many, excludes = [] } = expandFlagText(text)
  const option = new Option(typed, says).makeOptionMandatory(isNeeded).conflicts([...excludes])
  if (usual !== undefined) option.default(usual)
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
