import type { Config } from '../../config/config.js'
import { createOptionReader, resolveSetting } from '../../config/options/resolve.js'
import { listTargetFlags, toCommandLineArgs } from '../../config/settings.js'
import { unknownNameError } from '../../core/nearest.js'
import { FILE_REPORTERS } from '../../report/render.js'
import { createConsoleReporter } from '../../report/terminal/console-reporter.js'
import type { RunOutput } from '../../runner/lifecycle/run-record.js'
import type { RunOptions } from './options.js'

const REPORTERS: readonly string[] = ['console', ...FILE_REPORTERS]

/** Decides where a run's log and reports go. Throws UsageError for an unknown reporter. */
export function resolveOutput(options: RunOptions, config: Config): RunOutput {
  const names: readonly string[] = options.isSilent
    ? FILE_REPORTERS
    : resolveReporters(options.reporter)
  const isQuiet = options.quiet === true || options.isSilent === true
  const printsEvents = options.logLevel === 'info' || options.logLevel === 'debug'
  const timeout = resolveSetting('timeout', options, config)
  return {
    out: createOptionReader('run', options, config)('out'),
    name: options.name,
    reporters: FILE_REPORTERS.filter((name) => names.includes(name)),
    observer: names.includes('console')
      ? createConsoleReporter({ isQuiet, printsEvents, isVerbose: options.verbose === true })
      : undefined,
    isQuiet,
    logLevel: options.logLevel ?? 'info',
    isDigested: options.digest === true,
    hidesSql: options.digest === true,
    // Record the timeout, because it decides whether a slow response counts as a hang.
    targetFlags: [...listTargetFlags(options, config), ...toCommandLineArgs({ timeout })],
  }
}

function resolveReporters(reporter: string | undefined): readonly string[] {
  const list = resolveSetting('reporter', { reporter })
  const names = list === undefined ? REPORTERS : list.split(',').map((name) => name.trim())
  const unknown = names.find((name) => !REPORTERS.includes(name))
  if (unknown === undefined) return names
  throw unknownNameError('there is no reporter', unknown, REPORTERS)
}
