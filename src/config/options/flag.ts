import type * as z from 'zod'
import { SWITCH, TEXT, type ValueType } from './value-types.js'

/** Everything about one option. The command line, the config file and the API are derived from it. */
export interface Flag {
  /** The text for --help and docs/reference/cli.md. */
  readonly description: string
  /** Defaults to TEXT if the flag takes a value, and to SWITCH otherwise. */
  readonly type?: ValueType
  readonly default?: string
  readonly choices?: readonly string[]
  readonly isRequired?: true
  /** Flags that conflict with this one because they would have no effect, in camel case. */
  readonly excludes?: readonly string[]
  /** Whether a variable sets it too, as GOLDENEYE_MAX_FINDINGS sets --max-findings. */
  readonly hasVariable?: boolean
  /** Its key in the config file, with the description of that key. */
  readonly config?: Readonly<Record<string, string>>
  /** Its name in the API. Editors show the doc comment of that key. */
  readonly api?: Readonly<Record<string, true>>
  /**
   * The setting of `resolveSearch` that has its parsed value. A run logs it under this name, and
   * `run --resume` restores the flag from it. A name that ends in `Ms` is a time.
   */
  readonly setting?: string
  /** Whether a resumed run may get a different value, because it does not affect the cases. */
  readonly mayChangeOnResume?: true
}

/**
 * Flags by their syntax, such as `--seed <number>`. A string is short for `{ description }`. A key
 * without a leading `-` is the title of the next help group.
 */
export type Flags = Readonly<Record<string, Flag | string>>

/** Commands by name. A nested command has a two-word name, such as `corpus add`. Its group has no flags. */
export type Commands = Readonly<
  Record<string, { readonly description: string; readonly takes?: Flags; readonly flags?: Flags }>
>

export function expandFlag(flag: Flag | string): Flag {
  return typeof flag === 'string' ? { description: flag } : flag
}

/** Lists the flags of a table, without the titles of its help groups. */
export function listFlags(flags: Flags = {}) {
  return Object.entries(flags)
    .filter(([syntax]) => /^[-<[]/.test(syntax))
    .map(([syntax, flag]) => {
      const [long = '', value] = syntax.split(' ')
      const type: ValueType = value ? TEXT : SWITCH
      return { syntax, long, name: toOptionName(long), type, ...expandFlag(flag) }
    })
}

/** Changes a shared flag for one command. */
export function override<T extends Readonly<Record<string, Flag>>, Changes extends Partial<Flag>>(
  flags: T,
  changes: Changes,
): { [Syntax in keyof T]: Omit<T[Syntax], keyof Changes> & Changes } {
  const entries = Object.entries(flags).map(([syntax, flag]) => [syntax, { ...flag, ...changes }])
  return Object.fromEntries(entries)
}

/** Converts `--subject-files` to `subjectFiles`. */
export function toOptionName(flag: string): string {
  return flag.slice(2).replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase())
}

/** Converts `subjectFiles` to `--subject-files`. */
export function toFlagName(name: string): string {
  return `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
}

/** Converts `subjectFiles` to `GOLDENEYE_SUBJECT_FILES`. */
export function toVariableName(name: string): string {
  return `GOLDENEYE_${name.replaceAll(/[A-Z]/g, '_$&').toUpperCase()}`
}

/** The values that a command receives: `'--reduce-budget <time>'` becomes the field `reduceBudget`. */
export type GivenFlags<T> = {
  readonly [S in keyof T as NameOf<S>]?: Parameters<TypeOf<S, T[S]>['parse']>[0]
}

/** The values after parsing. Only a flag without a default can be undefined. */
export type ParsedFlags<T> = {
  readonly [S in keyof T as NameOf<S>]:
    | ReturnType<TypeOf<S, T[S]>['parse']>
    | (T[S] extends { readonly default: string } ? never : undefined)
}

/** The options that a table gives to the API. */
export type ApiOptions<T, Shape = ShapeOf<T, 'api'>> = {
  readonly [Name in keyof Shape]?: z.input<Shape[Name]>
}

/** The zod schemas of a table's config keys or API options, by name. */
export type ShapeOf<T, Use extends 'api' | 'config'> = Intersect<
  T extends unknown
    ? {
        [S in keyof T]: T[S] extends Record<Use, infer Names>
          ? { [Name in keyof Names]: TypeOf<S, T[S]>[Use] }
          : never
      }[keyof T]
    : never
>

type TypeOf<Syntax, Definition> = Definition extends { readonly type: infer T extends ValueType }
  ? T
  : Syntax extends `${string} ${string}`
    ? typeof TEXT
    : typeof SWITCH

type NameOf<Syntax> = Syntax extends `--no-${infer Name}`
  ? CamelCase<Name>
  : Syntax extends `--${infer Name}`
    ? CamelCase<Name extends `${infer Word} ${string}` ? Word : Name>
    : never

type CamelCase<Name extends string> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name

/** Converts `A | B` to `A & B`. */
type Intersect<T> = (T extends unknown ? (one: T) => void : never) extends (all: infer All) => void
  ? All
  : never
