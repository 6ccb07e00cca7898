import { Command, CommanderError } from 'commander'
import { UsageError } from '../model/errors.js'
import { addSubcommands } from './commands/commands.js'
import { withAnonymiseValue } from './commands/flags.js'
import { EXIT, reportCommandError } from './exit.js'
import { guard } from './output/guard.js'
import { version } from './surroundings.js'

const EXAMPLES = `
Examples
  npx --no-install goldeneye run                                       the main job: standalone DuckDB against a lab cluster, one minute
  npx --no-install goldeneye run --subject postgres://me@host:5432/db  the same job against any endpoint
  npx --no-install goldeneye run --subject lab:mutant=blob-as-raw-text see it find a bug
  npx --no-install goldeneye replay session.sql                        run a case, a .sql file or a trace on both sides
  npx --no-install goldeneye list mutants                              what there is

Exit codes
  0 agree · 1 findings · 2 usage · 3 inconclusive · 4 a bug of goldeneye · 130/143 interrupted
`

/** Runs the command line, prints an error as one sentence, and sets the exit code of this process. */
export async function command(argv: readonly string[]): Promise<void> {
  guardOutput()
  process.on('beforeExit', exitOnStall)
  const top = program()
  try {
    process.exitCode = await main(top, argv)
  } catch (error) {
    const meant = await suggestRunCommand(error, argv)
    process.exitCode = reportCommandError(
      meant,
      (text) => process.stderr.write(text),
      findCommandName(top, argv),
    )
  } finally {
    process.off('beforeExit', exitOnStall)
  }
}

/** The full name of the subcommand that the arguments start with, such as `goldeneye corpus add`. */
function findCommandName(top: Command, [word, ...others]: readonly string[]): string {
  const inner = top.commands.find((command) => command.name() === word)
  return inner ? `${top.name()} ${findCommandName(inner, others)}` : top.name()
}

/**
 * Ignores a closed pipe, as in `goldeneye run | head`, so that the command continues and cleans up
 * the endpoint.
 */
function guardOutput(): void {
  for (const stream of [process.stdout, process.stderr]) {
    guard(stream)
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error
    })
  }
  process.on('uncaughtException', exitOnInternalError)
}

function exitOnInternalError(error: Error): never {
  process.exit(reportCommandError(error, (text) => process.stderr.write(text)))
}

/**
 * Called if the event loop empties while the command is still pending. Node would otherwise exit
 * silently.
 */
function exitOnStall(): never {
  return exitOnInternalError(new Error('the command waits for something that cannot come any more'))
}

async function main(top: Command, argv: readonly string[]): Promise<number> {
  let exitCode: number = EXIT.agree
  addSubcommands(top, (code) => {
    exitCode = code
  })
  // Import an executable config file before the command reads its settings.
  top.hook('preAction', async (_, command) => {
    const isRead = command.options.some(({ long }) => long === '--config')
    if (!isRead && command.name() !== 'list') return
    const { configFromEnvironment, prepareConfig } = await import('../config/find-config.js')
    await prepareConfig(command.opts().config ?? configFromEnvironment())
  })
  if (argv.length === 0) {
    process.stdout.write(top.helpInformation() + EXAMPLES)
    return EXIT.agree
  }
  await top.parseAsync([...withAnonymiseValue(argv)], { from: 'user' })
  return exitCode
}

function program(): Command {
  return (
    new Command('goldeneye')
      .description(
        'Finds where a DuckDB-compatible endpoint does not behave like standalone DuckDB.',
      )
      .version(version())
      .exitOverride()
      // Throw errors instead of printing them, so that all errors are formatted the same way.
      .configureOutput({ outputError: () => undefined })
      .addHelpText('after', EXAMPLES)
  )
}

/**
 * If the unknown command is a workload name or a URL, returns an error that suggests the matching
 * `run` command.
 */
export async function suggestRunCommand(
  error: unknown,
  [word = '']: readonly string[],
): Promise<unknown> {
  if (!(error instanceof CommanderError) || error.code !== 'commander.unknownCommand') return error
  const message = error.message.replace(/^error: /, '').replace(/\s*\(Did you mean.*$/s, '')
  if (/^postgres(?:ql)?:\/\//.test(word))
    return new UsageError(
      'a URL is no command',
      'npx --no-install goldeneye run --subject URL tests it',
    )
  const { WORKLOADS } = await import('./registry.js')
  const isWorkload = WORKLOADS.some(({ name }) => name === word)
  return isWorkload ? new UsageError(message, `npx --no-install goldeneye run ${word}`) : error
}
