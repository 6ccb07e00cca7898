import { CHANGES, FILES } from '../../../../workloads/smoke/examples/changes.js'
import { CLAUSES } from '../../../../workloads/smoke/examples/clauses.js'
import { DEFINITIONS } from '../../../../workloads/smoke/examples/definitions.js'
import {
  type Feature,
  type FeatureExamples,
  type FeatureKind,
  printExampleScript,
} from '../../../../workloads/smoke/examples/feature.js'
import { SESSIONS } from '../../../../workloads/smoke/examples/sessions.js'
import { describeOutcome } from '../../../compare/describe.js'
import { TargetLost, UsageError } from '../../../core/errors.js'
import { findNearestWord } from '../../../core/nearest.js'
import { isSuccess } from '../../../core/outcome.js'
import type { Profile } from '../../../core/profile.js'
import type { Scope, Target } from '../../../core/target.js'
import { type ContractSubject, probeExampleBehaviour } from './behaviour.js'
import type { WantedFeature } from './catalog.js'
import { type FunctionCalls, listCatalogFeatures, type QueryReference } from './catalog.js'
import { type ExampleResult, runExample, Side } from './play.js'
import type { BehaviourDetails, ContractReport, FeatureResult } from './report.js'

/** The features that are not listed in any of DuckDB's catalogs. */
export const HAND_WRITTEN: readonly Feature[] = [
  ...toFeatures('statement', { ...DEFINITIONS, ...CHANGES, ...FILES, ...SESSIONS }),
  ...toFeatures('clause', CLAUSES),
]

function toFeatures(kind: FeatureKind, examples: FeatureExamples): readonly Feature[] {
  return Object.entries(examples).map(([name, example]) => ({ kind, name, example }))
}

export interface ContractProbeSides {
  readonly reference: Target
  readonly subject: Target
  readonly profile: Profile
  readonly nextScope: () => Scope
}

export interface ContractOptions {
  readonly date: string
  readonly names?: readonly string[]
  readonly functionCalls?: FunctionCalls
  readonly onFeature?: (answered: FeatureResult, done: number, of: number) => void
  /** Checked between features. If it is aborted, the report contains the features tested so far. */
  readonly signal?: AbortSignal
}

export async function probeContract(
  { profile, nextScope, ...targets }: ContractProbeSides,
  options: ContractOptions,
): Promise<ContractReport> {
  const reference = new Side(targets.reference, nextScope)
  const subject = { side: new Side(targets.subject, nextScope), profile }
  const ask: QueryReference = (sql) => reference.in({ sql }, (session) => session.ask(sql))
  try {
    const known = HAND_WRITTEN.map((one) => ({ ...one, example: async () => one.example }))
    const wanted = selectFeatures(
      [...known, ...(await listCatalogFeatures(ask, options.functionCalls ?? (() => [])))],
      options.names,
    )
    const asked = await probeFeatures(wanted, { reference, subject }, options)
    const { name, version } = targets.subject.facts
    return {
      goldeneye: 'contract report 1',
      endpoint: { name, version, profile: profile.name },
      reference: targets.reference.facts.version,
      date: options.date,
      ...asked,
    }
  } finally {
    await reference.close()
    await subject.side.close()
  }
}

interface PreparedFeature extends Feature {
  readonly reference?: ExampleResult
}

async function probeFeatures(
  wanted: readonly WantedFeature[],
  { reference, subject }: { readonly reference: Side; readonly subject: ContractSubject },
  { onFeature, signal }: ContractOptions,
): Promise<Pick<ContractReport, 'features' | 'ended'>> {
  const prepare = async (one: WantedFeature): Promise<PreparedFeature> => {
    const example = await one.example()
    if ('notAsked' in example) return { ...one, example }
    const answer = await reference.in(example, (session) => runExample(example, session))
    return { ...one, example, reference: answer }
  }
  const features: FeatureResult[] = []
  let ahead: Promise<PreparedFeature> | undefined
  try {
    for (const [at, one] of wanted.entries()) {
      if (signal?.aborted) return { features, ended: 'it was interrupted' }
      const prepared = await (ahead ?? prepare(one))
      // Prepares the next feature on the reference while the endpoint answers.
      const next = wanted[at + 1]
      ahead = next && prepare(next)
      ahead?.catch(() => undefined) // The error surfaces when the promise is awaited.
      const answered = await probeFeature(prepared, subject)
      features.push(answered)
      onFeature?.(answered, features.length, wanted.length)
    }
    return { features }
  } catch (error) {
    if (error instanceof TargetLost) return { features, ended: error.message }
    throw error
  } finally {
    await ahead?.catch(() => undefined)
  }
}

async function probeFeature(
  { kind, name, example, reference }: PreparedFeature,
  subject: ContractSubject,
): Promise<FeatureResult> {
  const notAsked = (because: string) => ({ kind, name, behaviour: 'not asked', because }) as const
  if ('notAsked' in example) return notAsked(example.notAsked)
  if (!reference || !isSuccess(reference.answer))
    return notAsked(`the example fails on the reference: ${describeOutcome(reference?.answer)}`)
  const details = replaceDetailPlaceholders(
    await probeExampleBehaviour(example, reference, subject),
  )
  const script = details.behaviour === 'not asked' ? undefined : printExampleScript(example)
  return { kind, name, example: script, ...details }
}

/** Matches the placeholder that the guard has substituted for a schema, database or folder name. */
const PLACEHOLDER = /"?\$\{(?:schema|db|dir):([a-z0-9_]+)\}"?/g

function replaceDetailPlaceholders(details: BehaviourDetails): BehaviourDetails {
  const plain = (text: string) => text.replaceAll(PLACEHOLDER, '$1').replaceAll('${schema}', 'main')
  const entries = Object.entries(details).map(([name, text]) => [name, text && plain(text)])
  return Object.fromEntries(entries)
}

function selectFeatures(
  all: readonly WantedFeature[],
  names: readonly string[] | undefined,
): readonly WantedFeature[] {
  if (names === undefined) return all
  const known = new Map(all.map(({ name }) => [name.toLowerCase(), name]))
  for (const name of names) {
    if (known.has(name.toLowerCase())) continue
    const close = known.get(findNearestWord(name.toLowerCase(), [...known.keys()]) ?? '')
    throw new UsageError(
      `DuckDB has no feature "${name}"`,
      close === undefined ? 'for example --feature PIVOT' : `did you mean ${close}?`,
    )
  }
  const wanted = new Set(names.map((name) => name.toLowerCase()))
  return all.filter(({ name }) => wanted.has(name.toLowerCase()))
}
