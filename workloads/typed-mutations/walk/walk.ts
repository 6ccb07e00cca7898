import {
  ALL_VOLATILE,
  DISPOSABLE_DATABASE,
  type Dice,
  diceOf,
  type Line,
  type ListSession,
  moveToScratch,
  type NodeChoice,
  nameOwnObjects,
  type Plan,
  SCRATCH_DATABASE,
  type Step,
  toStep,
  WALK,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { TABLE_NAMES, Walker, type WalkRules } from './walker.js'

/** The next walk starts with new tables, so a difference spoils at most this many statements. */
const STEP_COUNT = 240
/** The other moves are writes of rows. */
const CHANGE_PERCENT = 25
const READ_PERCENT = 8
/** A change to or from `peer` may wait for replication, so a session keeps its turn for this many moves on average. */
const MOVES_PER_TURN = 10
const SESSIONS: Readonly<Record<ListSession, NodeChoice>> = {
  a: 'leader',
  b: 'follower',
  peer: 'peer',
}

type WalkKind = Omit<WalkRules, 'isPrivate'>

/**
 * Draws a case that keeps writing to three tables with a handful of keys, and keeps changing them.
 * Consecutive numbers give each kind of walk in turn, so that a short run has all of them.
 */
export function drawWalk(seed: number, subject: WorkloadContext, number = seed >>> 0): Plan {
  const isScratch = number % 2 === 1 && subject.supports('attach-memory')
  // PostgreSQL rejects a write that has one key twice.
  const mayBeUnpredictable = subject.supports('replicas') && subject.supports('duckdb-types')
  const comparesOnlyNodes = number % 3 === 1 && mayBeUnpredictable
  return buildWalk({ isScratch, comparesOnlyNodes }, subject, diceOf(seed))
}

/** A suite has one walk in the server's own database, and one in a scratch database. No seed changes them. */
export function listSuiteWalks(subject: WorkloadContext): readonly Plan[] {
  return [false, subject.supports('attach-memory')].map((isScratch, at) =>
    buildWalk({ isScratch, comparesOnlyNodes: false }, subject, diceOf(at)),
  )
}

function buildWalk(kind: WalkKind, subject: WorkloadContext, dice: Dice): Plan {
  const { isScratch, comparesOnlyNodes } = kind
  const isDisposable = !isScratch && subject.isDisposable === true
  const walker = new Walker(subject, { ...kind, isPrivate: isScratch || isDisposable }, dice)
  const sessions = (Object.keys(SESSIONS) as ListSession[]).slice(
    0,
    subject.supports('multi-session') ? 2 + dice.below(2) : 1,
  )
  const steps: Step[] = []
  let session: ListSession = 'a'
  const send = (lines: readonly Line[]): void => {
    const number = steps.length + 1
    steps.push(...lines.map((one) => dropExpectation(nameOwnObjects(toStep(one, session), number))))
  }
  for (const move of walker.start()) send(move)
  while (steps.length < STEP_COUNT) {
    if (dice.chance(1, MOVES_PER_TURN)) session = dice.pick(sessions)
    send(drawMove(walker, dice))
  }
  send(TABLE_NAMES.flatMap((name) => walker.useChange(name)))
  // Without DuckDB's catalog functions, only these compare the tables with the reference.
  send(TABLE_NAMES.filter((name) => walker.has(name)).map((name) => `SELECT * FROM ${name}`))
  return {
    sessions: sessions.map((name) => ({ name, node: SESSIONS[name] })),
    steps: isScratch ? moveToScratch(steps) : steps,
    ...(comparesOnlyNodes && { volatileColumns: [ALL_VOLATILE] }),
    features: [
      WALK,
      ...(isScratch ? [SCRATCH_DATABASE] : []),
      ...(isDisposable ? [DISPOSABLE_DATABASE] : []),
    ],
  }
}

function drawMove(walker: Walker, dice: Dice): readonly Line[] {
  const name = dice.pick(TABLE_NAMES)
  if (!walker.has(name)) return walker.create(name)
  const percentile = dice.below(100)
  if (percentile < CHANGE_PERCENT) return walker.change(name)
  return percentile < CHANGE_PERCENT + READ_PERCENT ? walker.read(name) : walker.write(name)
}

/** The walk does not know the rows, so only the reference can say whether a statement fails. */
function dropExpectation(step: Step): Step {
  if (step.kind !== 'statement') return step
  const { expect: _, ...statement } = step.statement
  return { ...step, statement }
}
