import type { Catalog } from './catalog/catalog.js'
import type { OperationChoices, OperationMaker } from './operation.js'
import { createTable } from './operations/create.js'
import { buildRaceScene } from './races/race.js'
import type { RacePlan, RaceWriter } from './races/writer.js'
import type { SessionOperation } from './scenes.js'
import type { CommitDelivery, PlanFragment } from './steps.js'

interface Stage {
  readonly catalog: Catalog
  readonly sessions: readonly string[]
  /** The number to give to the next operation. */
  readonly number: number
  /** Whether writers of the same row or key block each other, as in PostgreSQL. */
  readonly waits: boolean
}

/**
 * An action is drawn before the catalog is known. It then builds a valid plan fragment for that
 * catalog, or returns undefined if there is none.
 */
export type PlannedAction = (stage: Stage) => PlanFragment | undefined

export interface PlannedOperation {
  readonly make: OperationMaker
  readonly pick: OperationChoices
}

function rotateSessions({ sessions }: Stage, first: number): readonly string[] {
  const at = first % sessions.length
  return [...sessions.slice(at), ...sessions.slice(0, at)]
}

/**
 * Assigns each planned operation to its own session. An operation with nothing to act on becomes a
 * CREATE TABLE.
 */
function assignRaceWriters(
  stage: Stage,
  wanted: readonly PlannedOperation[],
  first: number,
): readonly RaceWriter[] {
  return rotateSessions(stage, first).flatMap((session, i) => {
    const { make, pick } = wanted[i] ?? {}
    const operation = pick && (make?.(stage.catalog, pick) ?? createTable(stage.catalog, pick))
    return operation ? [{ session, operation, number: stage.number + i }] : []
  })
}

export function planSceneInSession(session: number, scene: SessionScene): PlannedAction {
  return (stage) => scene(stage.catalog, rotateSessions(stage, session)[0] ?? '')
}

type SessionScene = (base: Catalog, session: string) => PlanFragment | undefined

interface OperationPlan {
  readonly wanted: PlannedOperation
  readonly session: number
  readonly style?: CommitDelivery
}

/** Builds a plan fragment for one operation. `sessions` lists all sessions, starting with the operation's. */
export type OperationScene = (
  base: Catalog,
  work: SessionOperation,
  sessions: readonly string[],
) => PlanFragment | undefined

export function planOperationAction(planned: OperationPlan, scene: OperationScene): PlannedAction {
  const { wanted, session, style = 'batch' } = planned
  return (stage) => {
    const [writer] = assignRaceWriters(stage, [wanted], session)
    return writer && scene(stage.catalog, { ...writer, style }, rotateSessions(stage, session))
  }
}

interface PlannedRace extends Pick<RacePlan, 'turns' | 'style' | 'rollsBackAlways'> {
  readonly wanted: readonly PlannedOperation[]
  readonly session: number
  /** If the plan has a spare session, it reads between a batch and its COMMIT. */
  readonly watched: boolean
}

export function planRaceAction({ wanted, session, watched, ...how }: PlannedRace): PlannedAction {
  return (stage) => {
    const writers = assignRaceWriters(stage, wanted, session)
    if (writers.length < 2) return undefined
    const reader = watched ? rotateSessions(stage, session)[writers.length] : undefined
    return buildRaceScene(stage.catalog, { ...how, writers, reader, waits: stage.waits })
  }
}
