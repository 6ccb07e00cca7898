import { UsageError } from '../core/errors.js'
import { findNearestWord } from '../core/nearest.js'
import { printStderrLine } from '../report/terminal/lines.js'

interface OptionType {
  readonly name: string
  readonly accepts: (value: unknown) => boolean
}

export const TEXT: OptionType = { name: 'a string', accepts: (value) => typeof value === 'string' }
export const TEXTS: OptionType = {
  name: 'an array of strings',
  accepts: (value) => Array.isArray(value) && value.every(TEXT.accepts),
}
export const SIGNAL: OptionType = {
  name: 'an AbortSignal',
  accepts: (value) => value instanceof AbortSignal,
}

const OBJECT: OptionType = {
  name: 'an object',
  accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
}
export const BOOLEAN: OptionType = {
  name: 'true or false',
  accepts: (value) => typeof value === 'boolean',
}
export const COUNT: OptionType = {
  name: 'a positive integer',
  accepts: (value) => Number.isSafeInteger(value) && Number(value) > 0,
}

/** The type of each option. Undefined accepts any value. */
export type OptionTypes<T> = Readonly<Record<keyof T, OptionType | undefined>>

/**
 * Validates the options of a JavaScript caller. A misspelled `subject` would test the lab and pass,
 * so a name that resembles an option is an error. Other names only get a warning, because earlier
 * releases accepted them.
 */
export function checkOptions<T extends object>(options: T, known: OptionTypes<T>): void {
  checkType('the options', options, OBJECT)
  const types = new Map(Object.entries<OptionType | undefined>(known))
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

export function checkType(what: string, value: unknown, { name, accepts }: OptionType): void {
  if (!accepts(value)) throw new UsageError(`${what} must be ${name}`, `pass ${name}`)
}
