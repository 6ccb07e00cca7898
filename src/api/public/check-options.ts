import { UsageError } from '../../model/errors.js'
import { findNearestWord } from '../../model/nearest.js'
import { printStderrLine } from '../../terminal/lines.js'
import type { CampaignOptions } from './run.js'

interface OptionType {
  readonly name: string
  readonly accepts: (value: unknown) => boolean
}

const TEXT: OptionType = { name: 'a string', accepts: (value) => typeof value === 'string' }
const TEXTS: OptionType = {
  name: 'an array of strings',
  accepts: (value) => Array.isArray(value) && value.every(TEXT.accepts),
}
const SIGNAL: OptionType = {
  name: 'an AbortSignal',
  accepts: (value) => value instanceof AbortSignal,
}

/** Numbers are validated together with their range, and `isPrinted` may be any truthy value. */
const OPTION_TYPES: Readonly<Record<keyof CampaignOptions, OptionType | undefined>> = {
  ...{ reference: TEXT, subject: TEXT, profile: TEXT, config: TEXT, out: TEXT },
  ...{ oracles: TEXTS, workloads: TEXTS, faults: TEXTS, signal: SIGNAL, isPrinted: undefined },
  ...{ seed: undefined, cases: undefined, durationMs: undefined },
  ...{ maxFindings: undefined, workers: undefined },
}

/**
 * Validates the options of a JavaScript caller. A misspelled `subject` would test the lab and pass,
 * so a name that resembles an option is an error. Other names only get a warning, because earlier
 * releases accepted them.
 */
export function checkOptions(options: CampaignOptions): void {
  const types = new Map(Object.entries(OPTION_TYPES))
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || value === null) continue
    const meant = types.has(name) ? undefined : findNearestWord(name, [...types.keys()])
    if (meant !== undefined && !(meant in options))
      throw new UsageError(`there is no option "${name}"`, `did you mean ${meant}?`)
    if (!types.has(name)) printStderrLine(`warning: there is no option "${name}", so it is ignored`)
    const type = types.get(name)
    if (type) checkType(`the option ${name}`, value, type)
  }
}

export function checkFileList(files: unknown): void {
  checkType('the list of files', files, TEXTS)
}

function checkType(what: string, value: unknown, { name, accepts }: OptionType): void {
  if (!accepts(value)) throw new UsageError(`${what} must be ${name}`, `pass ${name}`)
}
