import { applyCatalogChanges, type Catalog } from '../catalog/catalog.js'
import { buildQueryStep, getCommitStyleFeature, type PlanFragment, rollback } from '../steps.js'
import { clearUncommittedEffects, createMvccState, isHeldByOtherSession } from './mvcc.js'
import { type Race, type RacePlan, type RunningWriter, startWriter, takeTurn } from './writer.js'

/**
 * How a statement that would block is handled: it is sent anyway (`waits`), or held back because it
 * could deadlock (`yields`).
 */
type Block = 'waits' | 'yields'

interface RaceState extends Race {
  readonly writers: readonly RunningWriter[]
  /** The blocked writers, in the order in which they became blocked. */
  readonly blocked: Map<RunningWriter, Block>
}

/**
 * Builds a deterministic race: one writer wins, and the others retry or abort. On PostgreSQL, a
 * statement that blocks on a COMMIT is sent just before it and fails after it. No statement blocks
 * on a ROLLBACK; its writer gets a later turn instead.
 */
export function buildRaceScene(base: Catalog, plan: RacePlan): PlanFragment {
  const started: Race = {
    ...{
      plan,
      world: createMvccState(base),
      steps: [],
      features: ['race', getCommitStyleFeature(plan.style)],
    },
  }
  const writers = plan.writers.map((writer) => startWriter(started, writer))
  const course: RaceState = Object.assign(started, { writers, blocked: new Map() })
  const numbers = [...plan.turns]
  for (let [open] = openOf(course); open; [open] = openOf(course)) {
    const free = openOf(course).filter((writer) => !course.blocked.has(writer))
    const writer = free[(numbers.shift() ?? 0) % free.length]
    if (writer) advanceWriter(course, writer)
    else breakDeadlock(course, open)
  }
  // Send each operation's follow-up statements, outside any transaction.
  let catalog = course.world.newest
  for (const { session, operation } of plan.writers) {
    const followUps = operation.aftermath?.(catalog) ?? []
    catalog = applyCatalogChanges(catalog, followUps)
    course.steps.push(...followUps.map((read) => buildQueryStep(session, read)))
  }
  const features = [...course.features, `race-of-${plan.writers.length}`]
  return { steps: course.steps, features, catalog }
}

function openOf({ writers }: RaceState): readonly RunningWriter[] {
  return writers.filter(({ next }) => next !== undefined)
}

/** Breaks a deadlock by rolling back a writer, as if its user had canceled it. */
function breakDeadlock(course: RaceState, writer: RunningWriter): void {
  writer.next = undefined
  course.world = clearUncommittedEffects(course.world, writer.session)
  course.blocked.clear()
  course.steps.push(rollback(writer.session))
}

function advanceWriter(course: RaceState, writer: RunningWriter): void {
  if (course.plan.waits) {
    const at = findFirstBlockedQuery(course, writer)
    if (writer.next === 'prelude' && at > 0) {
      const sent = writer.prelude.slice(0, at)
      course.steps.push(...sent.map((read) => buildQueryStep(writer.session, read)))
      writer.prelude = writer.prelude.slice(at)
    }
    const block = findBlockReason(course, writer)
    if (block) {
      course.blocked.set(writer, block)
      return
    }
  }
  const before = course.world.commits.length
  takeTurn(writer)
  if (course.world.commits.length > before) resumeBlockedWriters(course)
  else if (writer.next === 'begin' || writer.next === undefined) unblockWriters(course)
}

function findFirstBlockedQuery({ world }: RaceState, { session, prelude }: RunningWriter): number {
  return prelude.findIndex(({ effects = [] }) => isHeldByOtherSession(world, session, effects))
}

function findBlockReason(course: RaceState, writer: RunningWriter): Block | undefined {
  const { next, seen, session, effects } = writer
  if (next === 'prelude') return findFirstBlockedQuery(course, writer) === 0 ? 'waits' : undefined
  if (next !== 'batch' || course.world.commits.length !== seen) return undefined
  if (course.writers.some((other) => other.next === 'commit')) return 'waits'
  return isHeldByOtherSession(course.world, session, effects) ? 'yields' : undefined
}

/** Statements that wait for a COMMIT are sent before it, and fail after it, one after the other. */
function resumeBlockedWriters(course: RaceState): void {
  const later = unblockWriters(course).flatMap(([writer, block]) => {
    if (block === 'yields') return []
    const start = course.steps.length
    takeTurn(writer)
    course.features.push('writer-waited')
    const [first, ...rest] = course.steps.splice(start)
    if (first?.kind === 'statement')
      course.steps.push({ ...first, statement: { ...first.statement, waits: true } })
    return rest
  })
  course.steps.push(...later)
}

function unblockWriters(course: RaceState): readonly (readonly [RunningWriter, Block])[] {
  const free = [...course.blocked].filter(
    ([writer]) => findBlockReason(course, writer) === undefined,
  )
  for (const [writer] of free) course.blocked.delete(writer)
  return free
}
