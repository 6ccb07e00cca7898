/**
 * The projection of a key by cause. Reduction, repeats and known differences each say what a failure needs, and
 * `hasNeeds` decides whether a mismatch is that failure.
 */

import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import type { KnownMatch, LossExtent } from '../../core/known.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { generalizeSymptom } from './general-symptoms.js'
import {
  buildBaseSymptomKey,
  buildSymptomKey,
  type DifferenceKey,
  formatExactSymptom,
} from './key.js'
import { isSameTemplate } from './message-template.js'
import { hasRequestFailure } from './request.js'
import type { KeyTraits } from './traits.js'

/** An absent part matches anything. A known difference stores the parts of `KnownMatch`. */
export interface Needs
  extends Partial<KnownMatch>,
    Partial<Omit<KeyTraits, 'readFeatures'>>,
    Pick<DifferenceKey, 'operations' | 'part'> {
  readonly baseSymptom?: string
  readonly fullSymptom?: string
  readonly features?: readonly string[]
  /** A wrong length field causes one of several violations, depending on the bytes that follow it. */
  readonly isFraming?: true
  readonly notLost?: LossExtent
}

type Rules = {
  readonly [Part in keyof Needs]-?: (
    needed: NonNullable<Needs[Part]>,
    key: DifferenceKey,
    all: Needs,
  ) => boolean
}

const equals = (part: keyof Needs & keyof DifferenceKey) => (needed: string, key: DifferenceKey) =>
  needed === key[part]

const includes =
  (part: 'uses' | 'operations' | 'traits') => (needed: readonly string[], key: DifferenceKey) =>
    needed.every((one) => key[part]?.some((own) => own === one))

/** The cheapest come first. `after`, `cause` and `exact` have no rule, because they need an experiment. */
const RULES: Omit<Rules, 'after' | 'cause' | 'exact' | 'request'> = {
  oracle: equals('oracle'),
  kinds: (kinds, { kind }) => kinds === 'any' || kinds.includes(kind),
  skeleton: (skeleton, key) => skeleton === ANY_STATEMENT || skeleton === key.skeleton,
  format: equals('format'),
  limit: equals('limit'),
  edge: equals('edge'),
  missing: equals('missing'),
  change: equals('change'),
  pattern: equals('pattern'),
  standIn: equals('standIn'),
  part: equals('part'),
  uses: includes('uses'),
  operations: includes('operations'),
  traits: includes('traits'),
  effect: (needed, { effect = needed }) => effect === needed,
  lost: (lost, key) => lost === 'server' || key.lost !== 'server',
  notLost: (lost, key) => key.lost !== lost,
  // One of the statements in flight has caused an outage, so two outages without a common one have different causes.
  running: (needed, { running }) =>
    needed.length === 0 ? running?.length === 0 : needed.some((kind) => running?.includes(kind)),
  isFraming: (_, key) => isFraming(key),
  types: (types, key) => types.join('\n') === key.types.join('\n'),
  // The settings of a diagnosis are compared with the statements that its experiment has left out.
  alike: (alike, key, { cause }) =>
    cause !== undefined ||
    (key.kind === 'type'
      ? alike.includes(key.symptom.replacement?.expected ?? '')
      : isSingleValueSelect(key) && alike.includes(key.types.join())),
  shows: (shows, key, { request: form }) =>
    form === undefined
      ? [key.shows, formatExactSymptom(key), generalizeSymptom(key)].includes(shows)
      : hasRequestFailure(key.request, { form, response: shows }),
  verbs: (allowed, { verbs = [] }) => hasOnlyVerbs(verbs, allowed),
  answers: (needed, { answers = [] }) => isSameTemplate(answers.join(), needed.join()),
  baseSymptom: (needed, key) => needed === buildBaseSymptomKey(key),
  fullSymptom: (needed, key) => needed === buildSymptomKey(key),
  features: (needed, { readFeatures }) => needed.every((one) => readFeatures?.().has(one)),
}

const RULE_LIST = Object.entries(RULES) as [
  keyof Needs,
  (needed: unknown, key: DifferenceKey, all: Needs) => boolean,
][]

export function hasNeeds(needs: Needs, key: DifferenceKey): boolean {
  return RULE_LIST.every(
    ([part, rule]) => needs[part] === undefined || rule(needs[part], key, needs),
  )
}

/** A smaller text may have fewer kinds of statement, but not none. */
export function hasOnlyVerbs(verbs: readonly string[], allowed: readonly string[]): boolean {
  return verbs.every((verb) => allowed.includes(verb)) && (verbs.length > 0 || allowed.length === 0)
}

function isFraming({ symptom: { violation } }: DifferenceKey): boolean {
  return violation === 'wrong-length' || violation === 'unknown-message'
}

/** What a smaller case must keep, so that the reducer does not drift to another bug. It omits names, values, columns and rows. */
export function getReductionNeeds(key: DifferenceKey): Needs {
  const { oracle, kind, effect, verbs, answers, traits, pattern, lost } = key
  return {
    oracle,
    kinds: [kind],
    effect,
    verbs,
    answers,
    traits,
    ...(isFraming(key) ? { isFraming: true } : { pattern }),
    ...(lost === 'server' && { notLost: 'connection' }),
  }
}

/** What another statement must show to stand in for the mismatching one. */
export function getStandInNeeds({ kind, standIn }: DifferenceKey): Needs {
  return { kinds: [kind], standIn }
}

/** What identifies a mismatch in a rerun of its case without other steps. */
export function getRerunNeeds(key: DifferenceKey, hasStep: boolean): Needs {
  const { oracle, skeleton, effect, part, code } = key
  // The skeleton of a final state has every statement of its case.
  const place = hasStep ? { skeleton } : { effect, part, shows: code && formatExactSymptom(key) }
  return { oracle, baseSymptom: buildBaseSymptomKey(key), ...place }
}
