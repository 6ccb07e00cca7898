import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import { CAPABILITIES, isSyntaxCapability } from '../../core/profile.js'
import { pluralize } from '../../report/numbers.js'
import { escapeInvisible } from '../../report/visible.js'
import { formatOneLineJson, type ProfileFile } from '../../targets/profile/profile-file.js'
import { type ContractFile, flattenContractEntries } from './contract/contract-file.js'
import { BEHAVIOUR_LABELS, type FeatureResult } from './contract/report.js'

export interface ProbeChange {
  /** Examples: `types.DATE`, `capabilities.cancel`, `clause PIVOT`. */
  readonly what: string
  readonly before?: string
  readonly after?: string
  readonly isWorse?: boolean
  readonly details?: readonly (string | undefined)[]
}

type Facts = ReadonlyMap<string, string>

function diffFacts(before: Facts, after: Facts): readonly ProbeChange[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .sort()
    .map((what) => ({ what, before: before.get(what), after: after.get(what) }))
    .filter((change) => change.before !== change.after)
}

/**
 * Compares two profiles. It ignores the endpoint's version, and rejections learned by runs, which a
 * probe does not test.
 */
export function diffProfiles(before: ProfileFile, after: ProfileFile): readonly ProbeChange[] {
  // An older profile lacks these capabilities because they were not probed, so only their loss is a change.
  const capabilities = after.capabilities.filter(
    (one) => !isSyntaxCapability(one) || before.capabilities.includes(one),
  )
  return diffFacts(flattenProfile(before), flattenProfile({ ...after, capabilities }))
}

function flattenProfile(file: ProfileFile): Facts {
  const { goldeneye: _, endpoint: _version, types, capabilities, refused: _seen, ...rest } = file
  const single = Object.entries(rest).filter(([, value]) => value !== undefined)
  return new Map([
    ...single.map(([name, value]) => [name, JSON.stringify(value)] as const),
    ...CAPABILITIES.map((name) => {
      const value = capabilities.includes(name)
        ? 'yes'
        : `no: ${describeMissingCapabilities([name])}`
      return [`capabilities.${name}`, value] as const
    }),
    ...Object.entries(types).map(
      ([name, entry]) => [`types.${name}`, formatOneLineJson(entry)] as const,
    ),
  ])
}

/** Compares two contracts, ignoring changed examples. `features` supplies the endpoint's error messages. */
export function diffContracts(
  before: ContractFile,
  after: ContractFile,
  features: readonly FeatureResult[],
): readonly ProbeChange[] {
  const behaviours = (file: ContractFile): Facts =>
    new Map(
      [...flattenContractEntries(file)].map(([name, one]) => [
        name,
        one.in ? `${BEHAVIOUR_LABELS[one.is]} in ${one.in}` : BEHAVIOUR_LABELS[one.is],
      ]),
    )
  const examples = flattenContractEntries(after)
  return diffFacts(behaviours(before), behaviours(after)).map((change) => {
    const now = features.find(({ kind, name }) => `${kind} ${name}` === change.what)
    const details = [now?.because, now?.error, examples.get(change.what)?.run]
    return { ...change, isWorse: isWorse(change), details }
  })
}

const { same: SAME, 'not asked': UNTESTED, 'refused badly': UNCLEAN } = BEHAVIOUR_LABELS

/** A wrong result also counts as worse than a clean rejection. */
function isWorse({ before = UNTESTED, after = UNTESTED }: ProbeChange): boolean {
  if (after === UNCLEAN) return true
  const isFine = after === SAME || after === UNTESTED
  return !isFine && before !== UNTESTED && before !== UNCLEAN
}

export function formatProbeChanges(changes: readonly ProbeChange[]): string {
  const indented = (indent: string, texts: readonly (string | undefined)[]) =>
    texts.flatMap((text) => (text ? `${indent}${escapeInvisible(text)}` : []))
  const lines = changes.flatMap(({ what, before, after, isWorse, details = [] }) => [
    `${isWorse === undefined ? '' : isWorse ? '✗ ' : '· '}${escapeInvisible(what)}`,
    ...indented('  ', [before && `- ${before}`, after && `+ ${after}`]),
    ...indented('    ', details),
  ])
  return lines.map((line) => `${line}\n`).join('')
}

export function formatChangeCounts(changes: readonly ProbeChange[]): string {
  if (changes.every(({ isWorse }) => isWorse === undefined))
    return pluralize(changes.length, 'change')
  const worse = changes.filter(({ isWorse }) => isWorse).length
  const others = pluralize(changes.length - worse, 'other change')
  return `${pluralize(worse, 'feature')} regressed, ${others}`
}
