import { tmpdir } from 'node:os'
import { CommanderError } from 'commander'
import { ConsentMissing, TargetLost, UsageError } from '../core/errors.js'
import { EXIT, StoppedBySignal } from '../core/exit-codes.js'
import { LAUNCHER } from '../core/launcher.js'
import { DiskFull, explainFileSizeError, isOutOfSpace } from '../core/write-errors.js'
import { createMasker } from '../report/mask.js'
import { listUrlSecrets } from '../targets/postgres-protocol/settings/url-secrets.js'

/**
 * Prints the error in one sentence with a next step, and returns the exit code. `command` is a name
 * such as `goldeneye run`.
 */
export function reportCommandError(
  error: unknown,
  print: (text: string) => void,
  command = 'goldeneye',
): number {
  // A message may echo a misplaced URL argument, so redact its secrets.
  const mask = createMasker([process.env.PGPASSWORD ?? '', ...process.argv.flatMap(listUrlSecrets)])
  const write = (text: string) => print(mask(text))
  if (error instanceof CommanderError && error.exitCode === 0) return EXIT.agree // --help or --version.
  if (error instanceof StoppedBySignal) return error.exitCode
  const mistake =
    error instanceof CommanderError ? toUsageError(error, command) : explainFileSizeError(error)
  if (mistake instanceof UsageError) {
    write(formatErrorWithHint(mistake.message, mistake.hint))
    const isInconclusive = mistake instanceof DiskFull || mistake instanceof ConsentMissing
    return isInconclusive ? EXIT.inconclusive : EXIT.usage
  }
  if (mistake instanceof TargetLost) {
    write(
      formatErrorWithHint(
        mistake.message,
        'find out why it stopped, restart it, and run this command again',
      ),
    )
    return EXIT.inconclusive
  }
  if (isOutOfSpace(mistake)) {
    const where = mistake.path ?? `temporary files in ${tmpdir()}`
    write(
      formatErrorWithHint(
        `the disk is full: there is no room for ${where}`,
        'free up space, or point TMPDIR and --out at folders with free space',
      ),
    )
    return EXIT.inconclusive
  }
  const text = mistake instanceof Error ? (mistake.stack ?? mistake.message) : String(mistake)
  write(`goldeneye: this is a bug in goldeneye, please report it with these lines\n${text}\n`)
  return EXIT.ourBug
}

function formatErrorWithHint(message: string, hint: string): string {
  const sentence = stripTrailingPeriod(message.replace(/(?<!\s)\s*\n\s*/g, ' '))
  return `goldeneye: ${sentence}\n  next: ${stripTrailingPeriod(hint)}\n`
}

/** Removes a trailing period, but not an ellipsis. */
function stripTrailingPeriod(text: string): string {
  return text.replace(/(?<!\.)\.$/, '')
}

const SUGGESTION = /\s*\(Did you mean (?:one of )?(.+?)\?\)\s*$/s

/**
 * Converts a commander error, such as `error: unknown option '--sed'\n(Did you mean --seed?)`, to a
 * UsageError.
 */
function toUsageError({ message, code }: CommanderError, command: string): UsageError {
  if (code === 'commander.help')
    return new UsageError(
      'this command requires a subcommand',
      `use one of the subcommands above; ${command.replace('goldeneye', LAUNCHER)} --help lists them, too`,
    )
  const close = SUGGESTION.exec(message)?.[1]
  const sentence = message.replace(SUGGESTION, '').replace(/^error: /, '')
  const known = /Allowed choices are (.+?)\.?$/.exec(sentence)?.[1]
  if (known !== undefined)
    return new UsageError(sentence.replace(/ Allowed choices.*$/, ''), `use one of ${known}`)
  // `--bail` is spelled almost like `--no-bail`, but it is the opposite of what that user wants.
  if (close !== undefined && !sentence.endsWith(`'${close.replace('--', '--no-')}'`))
    return new UsageError(sentence, `did you mean ${close}?`)
  const listed = code === 'commander.unknownCommand' ? 'commands' : 'flags'
  return new UsageError(
    sentence,
    `${command.replace('goldeneye', LAUNCHER)} --help lists the ${listed}`,
  )
}
