import { UsageError } from '../core/errors.js'

interface Setting {
  /**
   * The allowed values, as shown in messages: `1..9`, `async|sync`, `VERSION`, or `NAME (...)` if they are
   * validated elsewhere.
   */
  readonly takes: string
  readonly usual?: string
}

export interface TargetSettings {
  /** The word before the colon, such as `lab`. */
  readonly target: string
  readonly settings: Readonly<Record<string, Setting>>
  /** Shorthands: `sync` stands for `replication=sync`. */
  readonly short?: Readonly<Record<string, string>>
}

export type ReadSettings = ReturnType<typeof readSettings>

export function readSettings(text: string, flag: string, of: TargetSettings) {
  const given: Record<string, string | undefined> = {}
  for (const part of text === '' ? [] : text.split(',')) {
    const [key, value] = splitOnce(
      (Object.hasOwn(of.short ?? {}, part) && of.short?.[part]) || part,
      '=',
    )
    const setting = Object.hasOwn(of.settings, key) ? of.settings[key] : undefined
    if (setting === undefined)
      throw new UsageError(
        `${flag}: "${key}" is not a setting of ${of.target}`,
        describeTargetSettings(of),
      )
    const problem =
      given[key] === undefined ? explainInvalidValue(setting, value) : 'is given twice'
    if (problem !== undefined) {
      const typed = value === undefined || value === '' ? key : `${key}=${value}`
      throw new UsageError(`${flag} ${of.target}: ${typed} ${problem}`, describeTargetSettings(of))
    }
    given[key] = value as string
  }
  // The name is what a user would type for this target, without settings that have their default value.
  return { given, name: formatTargetName(of, given) }
}

export function countOf({ given }: ReadSettings, key: string, of: TargetSettings): number {
  return Number(given[key] ?? of.settings[key]?.usual)
}

export function splitOnce(text: string, separator: string): [string, string | undefined] {
  const at = text.indexOf(separator)
  return at === -1 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)]
}

function explainInvalidValue(
  { takes: form }: Setting,
  value: string | undefined,
): string | undefined {
  if (value === undefined || value === '') return 'has no value'
  if (form === 'VERSION')
    return /^\d+\.\d+\.\d+$/.test(value) ? undefined : 'is not a version such as 1.4.4'
  const max = /^1\.\.(\d+)$/.exec(form)?.[1]
  if (max !== undefined) {
    const isIn = /^\d+$/.test(value) && Number(value) >= 1 && Number(value) <= Number(max)
    return isIn ? undefined : `is not a whole number between 1 and ${max}`
  }
  const words = form.split('|')
  const isKnown = form.startsWith('NAME') || words.includes(value)
  return isKnown ? undefined : `is not ${words.join(' or ')}`
}

/** Such as `lab takes nodes=1..9, mutant=NAME (goldeneye list mutants)`. */
function describeTargetSettings({ target, settings, short = {} }: TargetSettings): string {
  const named = Object.entries(settings).map(([key, setting]) => `${key}=${setting.takes}`)
  const example = named[0]?.replace(/[.|( ].*$/, '')
  const all = [...Object.keys(short), ...named].join(', ')
  return `${target} takes ${all}; for example ${target}:${Object.keys(short)[0] ?? example}`
}

function formatTargetName(
  of: TargetSettings,
  given: Readonly<Record<string, string | undefined>>,
): string {
  const settings = Object.entries(of.settings).flatMap(([key, { usual }]) => {
    const value = given[key]?.replace(/^0+(?=\d+$)/, '')
    if (value === undefined || value === usual) return []
    const long = `${key}=${value}`
    const short = Object.entries(of.short ?? {}).find(([, meaning]) => meaning === long)
    return [short?.[0] ?? long]
  })
  return settings.length === 0 ? of.target : `${of.target}:${settings.join(',')}`
}
