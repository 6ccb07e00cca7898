import type { Client, ClientCall, Program } from '../core/client.js'
import { assert, UsageError } from '../core/errors.js'
import type { Workload, WorkloadContext } from '../core/workload.js'

const NAME = /^[a-z][a-z0-9-]*$/

type OptionalField = 'summary' | 'requires' | 'features'

/**
 * Fills in defaults and checks what TypeScript cannot: the name is safe for command lines and file
 * names, and no feature is listed twice.
 */
export function defineWorkload(
  given: Omit<Workload, OptionalField> & Partial<Pick<Workload, OptionalField>>,
): Workload {
  const workload = { summary: '', requires: [], features: [], ...given }
  assert(NAME.test(workload.name), `workload name "${workload.name}" must match ${NAME}`)
  assert(Array.isArray(workload.features), `workload ${workload.name} has no list of features`)
  assert(
    new Set(workload.features).size === workload.features.length,
    `workload ${workload.name} declares a feature twice`,
  )
  return workload
}

/** The size of a workload's first cases, as a fraction of the full size. A short run gets only these. */
const GROWTH = [0.5, 0.75]

/** Defines the plans of a workload whose cases grow from small to large. `scale` is at most 1. */
export function growWithIndex(
  generate: (context: WorkloadContext, scale: number) => ReturnType<Workload['plan']>,
): Pick<Workload, 'plan' | 'planAt' | 'smallCaseCount'> {
  return {
    smallCaseCount: GROWTH.length,
    plan: (context) => generate(context, 1),
    planAt: (context, { index }) => generate(context, GROWTH[index] ?? 1),
  }
}

export interface ProgramDefinition<Args> {
  readonly name: string
  readonly summary: string
  readonly connects?: true
  readonly expects?: Program['expects']
  readonly reducible?: Program['reducible']
  /** Checks the arguments and returns them typed. Throws UsageError if they are invalid. */
  readonly read: (args: unknown) => Args
  readonly start: (args: Args, call: ClientCall) => Client
}

export function defineProgram<Args>(definition: ProgramDefinition<Args>): Program {
  const { name, summary, connects, expects, reducible, read, start } = definition
  assert(NAME.test(name), `program name "${name}" must match ${NAME}`)
  return {
    name,
    summary,
    connects,
    expects,
    reducible,
    start: (call) => start(read(call.args), call),
  }
}

/** Reads a program's arguments. Throws UsageError if one is missing, invalid or unknown. */
export function readArguments<T extends Readonly<Record<string, number | boolean | string>>>(
  program: string,
  args: unknown,
  defaults: T,
): T {
  const given = isRecord(args) ? args : undefined
  const unknown = Object.keys(given ?? {}).find((name) => !(name in defaults))
  const invalidName = Object.keys(defaults).find(
    (name) => given?.[name] !== undefined && !isValidArgument(given[name], defaults[name]),
  )
  if (given && unknown === undefined && invalidName === undefined) return { ...defaults, ...given }
  const what = unknown ?? invalidName
  throw new UsageError(
    `the program ${program} cannot be started with ${JSON.stringify(args)}`,
    what === undefined
      ? `pass a JSON object such as ${JSON.stringify(defaults)}`
      : `"${what}" is invalid; the arguments are ${JSON.stringify(defaults)}`,
  )
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function isValidArgument(value: unknown, like: unknown): boolean {
  if (typeof like !== 'number') return typeof value === typeof like
  return typeof value === 'number' && Number.isFinite(value) && value >= 0
}
