import * as z from 'zod'
import { UsageError } from '../../core/errors.js'
import { DUCKLAKE_VERSIONS, type DuckLakeVersion } from '../../core/workload.js'
import { parseSeed } from '../../generate/seed.js'
import {
  DURATION_MS_MAX,
  type Milliseconds,
  parseCount,
  parseDuration,
  toMilliseconds,
} from '../duration.js'

/** How each source writes the value of an option. */
export interface ValueType {
  /** Converts a value from any source for the command. Throws a UsageError that names `flag`. */
  readonly parse: (given: never, flag: string) => unknown
  readonly config: z.ZodType
  /** Its error message completes the sentence "the option NAME must be". */
  readonly api: z.ZodType
}

/**
 * Accepts `42` and `"42"` alike. A number beyond the safe integer range is rejected, because it
 * would be rounded.
 */
export const textOrNumber = z
  .union([z.string(), z.number()])
  .refine((value) => typeof value === 'string' || Math.abs(value) <= Number.MAX_SAFE_INTEGER, {
    message: 'is too large for a JSON number: write it in quotes',
  })
  .transform(String)

const positiveInteger = z.int('a positive integer').positive()

export const TEXT = { parse: (text: string) => text, config: z.string(), api: z.string('a string') }

/** The value of a flag such as `--resume [run]` is true if the flag has no text. */
export const OPTIONAL_TEXT = { ...TEXT, parse: (given: string | boolean) => given }

export const SWITCH = {
  parse: (isOn: boolean) => isOn,
  config: z.boolean(),
  // Commands treat every defined value as a flag that was given.
  api: z.boolean('true or false').transform((isOn) => isOn || undefined),
}

/** A flag that may be repeated. */
export const LIST = {
  parse: (texts: readonly string[]) => texts,
  config: z.array(z.string()),
  api: z.array(z.string('an array of strings'), 'an array of strings').readonly(),
}

export const COMMA_LIST = {
  parse: (text: string): readonly string[] => text.split(',').map((name) => name.trim()),
  config: z.string(),
  api: LIST.api.transform((texts) => texts.join()),
}

export const SEED = {
  parse: (given: string | number | bigint) => parseSeed(String(given)),
  config: textOrNumber,
  api: z.custom<bigint | number>(),
}

export const DUCKLAKE_VERSION = {
  ...TEXT,
  parse(text: string, flag: string): DuckLakeVersion {
    const version = DUCKLAKE_VERSIONS.find((one) => one === text)
    if (version) return version
    throw new UsageError(
      `${flag} ${text} is not a supported DuckLake version`,
      `use ${DUCKLAKE_VERSIONS.join(' or ')}, or remove the flag to test both`,
    )
  },
}

export function countType({ min = 1, max = Number.MAX_SAFE_INTEGER } = {}) {
  return {
    parse: (given: string | number, flag: string) => parseCount(given, flag, { min, max }),
    config: z.number().int().positive(),
    api: positiveInteger,
  }
}

/** A number of things, or a share of them such as `25%`. */
export const COUNT_OR_PERCENT = {
  parse(given: string | number, flag: string) {
    const [, digits, sign] = /^(\d+)(%?)$/.exec(String(given)) ?? []
    const [count, isPercent] = [Number(digits), sign === '%']
    if (count >= 1 && !(isPercent && count > 100)) return { count, isPercent }
    throw new UsageError(
      `${flag} ${given} is not a positive whole number or a percentage`,
      `pass a number such as ${flag} 20, or a share up to 100%, such as ${flag} 25%`,
    )
  },
  config: textOrNumber,
  api: z.union(
    [positiveInteger, z.templateLiteral([z.number(), '%'])],
    'a positive integer or a percentage',
  ),
}

/** Parses to milliseconds. A number means seconds in the config file, and milliseconds in the API. */
export function durationType(minMs = 1) {
  return {
    parse: (given: string | Milliseconds, flag: string) => parseDuration(given, flag, minMs),
    config: textOrNumber,
    api: positiveInteger.transform(toMilliseconds),
  }
}

/** `runCampaign` also accepts a number as text, because callers pass environment variables. */
function wholeNumberUpTo(max: number) {
  return z
    .custom<number>((given) => positiveInteger.max(max).safeParse(Number(given)).success, {
      error: ({ input }) => `a whole number from 1 to ${max}, got ${input}`,
      params: { isRange: true },
    })
    .transform(Number)
}

export function campaignCountType(max = Number.MAX_SAFE_INTEGER) {
  return { ...countType({ max }), api: wholeNumberUpTo(max) }
}

export const CAMPAIGN_DURATION = {
  ...durationType(),
  api: z
    .custom<number>()
    .transform((ms) => ms && Math.round(ms))
    .pipe(wholeNumberUpTo(DURATION_MS_MAX))
    .transform(toMilliseconds),
}
