import pLimit from 'p-limit'
import { Interrupted } from '../../core/errors.js'
import type { History, StepRecord } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { CASE_SCHEMA } from '../../core/replicas.js'
import type { SharedCatalog } from '../../core/state.js'
import type { Scope } from '../../core/target.js'
import type { ExecutionObserver } from '../execute.js'
import { ignoreLossOrInterrupt } from './cut-short.js'
import { isCrashOrInternalError, isStandalone } from './reference-crash.js'

/** One execution of a batch. It must pass `beforeState` to its observer. */
export interface BatchMember {
  readonly scope: Scope
  readonly execute: (beforeState: ExecutionObserver['beforeState']) => Promise<History>
}

/** An execution that has closed its sessions and waits to read its final state. */
interface Paused {
  readonly history: Promise<History | undefined>
  /** Without a catalog, the execution is abandoned and only cleans up. */
  readonly resume: (catalog: SharedCatalog | undefined) => void
}

export interface BatchOptions {
  /** Once it returns false, it must stay false. */
  readonly mayContinue: () => boolean
  /** How many plans run at the same time. */
  readonly concurrency: number
}

type Started = Paused | { readonly history: History | undefined }

/**
 * Executes plans on one target, each in its own scope, and reads the catalog once for all of them.
 * Returns a history for each plan that was started, or undefined if that plan has to run again by
 * itself because the target may have lost its scope meanwhile.
 */
export async function executeBatch(
  members: readonly BatchMember[],
  { mayContinue, concurrency }: BatchOptions,
): Promise<readonly (History | undefined)[]> {
  const limit = pLimit(concurrency)
  const errors: unknown[] = []
  let isDisturbed = false
  const start = async (member: BatchMember, at: number): Promise<Started | undefined> => {
    if (at > 0 && (isDisturbed || !mayContinue())) return undefined
    const one = await executeUntilState(member).catch((error: unknown) => {
      errors.push(error)
      return { history: undefined }
    })
    isDisturbed ||= !('resume' in one)
    return one
  }
  const started = (await limit.map(members, start)).filter((one) => one !== undefined)
  const catalog = isDisturbed ? undefined : shareCatalog(members.map(({ scope }) => scope))
  const histories = await limit.map(started, (one) =>
    finish(one, catalog).catch((error: unknown) => void errors.push(error)),
  )
  if (errors.length > 0) throw errors[0]
  return histories
}

/** A plan that got no response, or that may have invalidated the database, does not pause. It ends the batch. */
function executeUntilState({ execute }: BatchMember): Promise<Started> {
  return new Promise((resolve, reject) => {
    const beforeState: ExecutionObserver['beforeState'] = async (records) => {
      if (hasTrouble(records)) return undefined
      const catalog = await new Promise<SharedCatalog | undefined>((resume) => {
        resolve({ history, resume })
      })
      if (!catalog) throw new Interrupted()
      return catalog
    }
    const history = ignoreLossOrInterrupt(() => execute(beforeState))
    history.then((ended) => resolve({ history: ended }), reject)
  })
}

export function hasTrouble(records: readonly StepRecord[]): boolean {
  return records
    .flatMap(({ outcomes }) => outcomes)
    .some((one) => one.kind === 'unknown' || isCrashOrInternalError(one))
}

async function finish(
  started: Started,
  catalog: SharedCatalog | undefined,
): Promise<History | undefined> {
  if (!('resume' in started)) return started.history
  started.resume(catalog)
  const history = await started.history
  return history && hasKeptScope(history) ? history : undefined
}

/** A target that crashed or restarted after a plan's last step says nothing about that plan. */
function hasKeptScope(history: History): boolean {
  const [home] = history.state
  if (home?.kind !== 'unavailable') return home?.objects.has(CASE_SCHEMA) ?? true
  return !isStandalone(history) && home.outcome?.kind !== 'unknown'
}

function shareCatalog(scopes: readonly Scope[]): SharedCatalog {
  const [first = [], ...others] = scopes.map(({ schema }) => schema.split('_'))
  const end = first.findIndex((part, at) => others.some((other) => other[at] !== part))
  const prefix = first.slice(0, end < 0 ? undefined : end).join('_')
  const bySource = new Map<string, Promise<Outcome>>()
  const served = new Set<string>()
  return {
    read: async (source, schema, query) => {
      // A second read waits for a lagging node, so it must be fresh.
      if (served.has(`${source} ${schema}`)) return undefined
      served.add(`${source} ${schema}`)
      if (!bySource.has(source)) bySource.set(source, query(prefix))
      const outcome = await bySource.get(source)
      return isSuccess(outcome) ? outcome : undefined
    },
  }
}
