import { setImmediate } from 'node:timers/promises'
import { Command, CommanderError } from 'commander'
import { forgetImportedConfigs } from '../config/find-config.js'
import { formatBuild } from '../core/build.js'
import { UsageError } from '../core/errors.js'
import { EXIT } from '../core/exit-codes.js'
import { formatCommand, LAUNCHER } from '../core/launcher.js'
import { describeWriteError } from '../core/write-errors.js'
import { escapeStreamWrites, summaryStreams } from '../report/terminal/guard.js'
import { readOwnBuild } from '../targets/processes/own-build.js'
import { addSubcommands } from './definitions/commands.js'
import { expandBareAnonymize } from './definitions/flags.js'
import { reportCommandError } from './exit.js'

const EXAMPLES = `
Examples:
  ${LAUNCHER} init --subject URL     set up a project for your server
  ${LAUNCHER} run                    search for bugs for one minute
  ${LAUNCHER} check --update         record the server's current behavior
  ${LAUNCHER} check                  fail only if something got worse
  ${LAUNCHER} replay session.sql     compare the results of your own SQL
  ${LAUNCHER} reduce session.sql     reduce a mismatch to a minimal case

  To see a finding without a server, test a local cluster that has a deliberate bug:
  ${LAUNCHER} run --subject lab:mutant=blob-as-raw-text

Exit codes:
  0 passed · 1 findings · 2 usage error · 3 inconclusive · 4 bug in goldeneye · 130/143 interrupted
`

/** Runs the command line, prints an error as one sentence, and sets the exit code of this process. */
export async function runCommandLine(argv: readonly string[]): Promise<void> {
  const stdout = guardOutput()
  forgetImportedConfigs()
  process.on('beforeExit', exitOnStall)
  const top = createProgram()
  try {
    process.exitCode = await parseAndRunCommand(top, argv)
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
  await setImmediate() // A stream reports a failed write later.
  if (stdout.error) reportLostStdout(stdout.error)
}

/** A lost summary leaves the verdict as it is. Other output, such as an export, is the command's result. */
function reportLostStdout(error: Error): void {
  process.stderr.write(`warning: stdout cannot be written: ${describeWriteError(error)}\n`)
  if (process.exitCode === EXIT.agree && !summaryStreams.has(process.stdout))
    process.exitCode = EXIT.inconclusive
}

/** The full name of the subcommand that the arguments start with, such as `goldeneye corpus add`. */
function findCommandName(top: Command, [word, ...others]: readonly string[]): string {
  const inner = top.commands.find((command) => command.name() === word)
  return inner ? `${top.name()} ${findCommandName(inner, others)}` : top.name()
}

/**
 * Lets the command continue and clean up the server if its output fails. Returns where the error of
 * stdout is kept. A closed pipe, as in `goldeneye run | head`, is not an error.
 */
function guardOutput(): { readonly error?: Error } {
  const stdout: { error?: Error } = {}
  summaryStreams.clear()
  for (const stream of [process.stdout, process.stderr]) {
    escapeStreamWrites(stream)
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (stream === process.stdout && error.code !== 'EPIPE') stdout.error ??= error
    })
  }
  process.on('uncaughtException', exitOnInternalError)
  return stdout
}

function exitOnInternalError(error: Error): never {
  process.exit(reportCommandError(error, (text) => process.stderr.write(text)))
}

/**
 * Called if the event loop empties while the command is still pending. Node would otherwise exit
 * silently.
 */
function exitOnStall(): never {
  return exitOnInternalError(
    new Error('the command is waiting for an event that can no longer occur'),
  )
}

async function parseAndRunCommand(top: Command, argv: readonly string[]): Promise<number> {
  let exitCode: number = EXIT.agree
  addSubcommands(top, (code) => {
    exitCode = code
  })
  // Import an executable config file before the command reads its settings.
  top.hook('preAction', async (_, command) => {
    const isRead = command.options.some(({ long }) => long === '--config')
    if (!isRead && command.name() !== 'list') return
    const { getConfigPathFromEnv: configFromEnvironment, prepareConfig } = await import(
      '../config/find-config.js'
    )
    await prepareConfig(command.opts().config ?? configFromEnvironment())
  })
  if (argv.length === 0) {
    process.stdout.write(top.helpInformation() + EXAMPLES)
    return EXIT.agree
  }
  await top.parseAsync([...expandBareAnonymize(argv)], { from: 'user' })
  return exitCode
}

function createProgram(): Command {
  return (
    new Command('goldeneye')
      .description(
        'Find where a DuckDB-compatible server behaves differently from standalone DuckDB.',
      )
      .version(formatBuild(readOwnBuild()), '-V, --version', 'print the version')
      .helpOption('-h, --help', 'show help')
      .configureHelp({ subcommandTerm: (command) => command.name() })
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
async function suggestRunCommand(error: unknown, [word = '']: readonly string[]): Promise<unknown> {
  if (!(error instanceof CommanderError) || error.code !== 'commander.unknownCommand') return error
  const message = error.message.replace(/^error: /, '').replace(/\s*\(Did you mean.*$/s, '')
  if (/^postgres(?:ql)?:\/\//.test(word))
    return new UsageError(
      'expected a command, got a URL',
      `to test that server, use ${LAUNCHER} run --subject URL`,
    )
  const { WORKLOADS } = await import('../runner/registry.js')
  const isWorkload = WORKLOADS.some(({ name }) => name === word)
  return isWorkload ? new UsageError(message, formatCommand('run', word)) : error
}
