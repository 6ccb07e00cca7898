import { FAULT_SESSION } from '../../core/fault-step.js'
import {
  DISPOSABLE_DATABASE,
  type Plan,
  SCRATCH_DATABASE,
  type SessionSpec,
  type Step,
  statementsOf,
} from '../../core/plan.js'
import { ALL_VOLATILE } from '../../core/replicas.js'
import { statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import { changesSchema, isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { VOLATILE_COLUMN } from '../combinations/combination.js'
import { NAMES_VOLATILE_COLUMN } from '../combinations/listed-plan.js'
import type { Dice } from '../dice.js'
import { reach } from '../plan-state.js'
import { planFrom, send } from '../script.js'
import { buildAttach, STORAGE_SESSION, STORE, STORE_ALIAS } from '../storage/storage-steps.js'
import { pickWeighted } from '../swarm.js'
import type { Operation, Privacy, Turn } from './operation.js'
import { drawFileOptions, useHome } from './operations/databases.js'
import { CREATE_OBJECTS, useObject } from './operations/objects.js'
import { readTable } from './operations/reads.js'
import type { KnownObject } from './scene.js'
import { drawSubset, type Family } from './subset.js'
import { Walker, type WalkerSettings } from './walker.js'

export interface WalkOptions extends Pick<WalkerSettings, 'allowsTies' | 'hasTrait'> {
  readonly privacy: Privacy
  readonly families: readonly Family[]
  /** The most steps that the plan may have. */
  readonly stepCount: number
  /** They run once, when the first table has its rows. */
  readonly opening?: readonly Operation[]
  /** Groups of fault steps. The episode then has objects of each kind, and uses them after each group. */
  readonly faults?: readonly (readonly Step[])[]
}

const SESSIONS: readonly SessionSpec[] = [
  { name: 'a', node: 'leader' },
  { name: 'b', node: 'follower' },
  { name: 'peer', node: 'peer' },
  { name: 'c', node: 'any' },
]
/** Steps kept free for the longest operation, the open transactions and the last reads. */
const CLOSING_STEPS = 12
/** A change to or from `peer` may wait for replication, so a session keeps its turn for this many moves on average. */
const MOVES_PER_TURN = 12
const CREATE_ATTEMPTS = 6
/** Most moves send a statement, so this ends only an episode that is stuck. */
const MOVES_PER_STEP_MAX = 6

/**
 * Draws one episode: several sessions keep changing a few random tables and the objects around them.
 * Each statement is executed as it is drawn, so the next one can use whatever state it has left.
 */
export function drawWalk(context: WorkloadContext, dice: Dice, options: WalkOptions): Plan {
  const sessions = SESSIONS.slice(0, context.supports('multi-session') ? 2 + dice.below(3) : 1)
  {
    using walker = new Walker({ ...options, context, dice, sessions })
    const plan = new Walk(walker, context, options).draw()
    if (!context.supports('attach-file') || walker.episode.canCheckpoint()) return plan
  }
  // The cleanup's DETACH would hang or crash the server.
  const supports: WorkloadContext['supports'] = (one) =>
    one !== 'attach-file' && context.supports(one)
  return drawWalk({ ...context, supports }, dice, options)
}

class Walk {
  private readonly dice: Dice
  private readonly families: readonly Family[]
  private readonly beginPercent: number
  private readonly overlaps: boolean
  private session = 'a'
  private lastKind: Operation['kind'] = 'read'

  constructor(
    private readonly walker: Walker,
    private readonly context: WorkloadContext,
    private readonly options: WalkOptions,
  ) {
    this.dice = walker.pools.dice
    this.families = drawSubset(options.families, walker)
    this.beginPercent = this.dice.pick([2, 5, 12, 30])
    this.overlaps = this.dice.chance(1, 2)
  }

  private get episode(): Walker['episode'] {
    return this.walker.episode
  }

  draw(): Plan {
    const { episode, options } = this
    const { script } = episode
    const { privacy, stepCount, opening = [] } = options
    if (privacy === 'scratch') this.attachScratch()
    this.addTable()
    for (const operation of opening) this.walker.run(operation, this.session)
    const faults = [...(options.faults ?? [])]
    if (faults.length > 0) this.createLastingObjects()
    const distance = (stepCount - CLOSING_STEPS) / (faults.length + 1)
    for (let left = stepCount * MOVES_PER_STEP_MAX; left > 0; left -= 1) {
      if (episode.isOver || script.steps.length >= stepCount - CLOSING_STEPS) break
      const isDue =
        faults.length > 0 &&
        stepCount - CLOSING_STEPS - script.steps.length <= distance * faults.length
      if (isDue) this.strike(faults.shift() ?? [])
      else this.move()
    }
    for (const session of [...episode.open.keys()]) this.endTransaction(session)
    // The model has ended early.
    for (const session of episode.open.keys()) send(script, session, 'ROLLBACK')
    script.steps.push(...faults.flat())
    this.readTables()
    const plan = planFrom(script)
    const isVolatile = statementsOf(plan).some(({ sql }) => NAMES_VOLATILE_COLUMN.test(sql))
    const sessions = [
      ...plan.sessions,
      { name: STORAGE_SESSION, node: 'leader' } as const,
      { name: FAULT_SESSION, node: 'any' } as const,
    ]
    return {
      sessions: sessions.filter(({ name }) => plan.steps.some(({ session }) => session === name)),
      steps: this.joinBatches(plan.steps),
      ...((options.allowsTies || isVolatile) && {
        volatileColumns: [options.allowsTies ? ALL_VOLATILE : VOLATILE_COLUMN],
      }),
      features: [
        ...planFrom(script).features,
        ...(privacy === 'scratch' ? [SCRATCH_DATABASE] : []),
        ...(privacy === 'disposable' ? [DISPOSABLE_DATABASE] : []),
      ],
    }
  }

  /** The guard sends unqualified names as written there. */
  private attachScratch(): void {
    const { episode, context, dice } = this
    const hasFile =
      context.supports('attach-file') && context.supports('multi-session') && dice.chance(2, 3)
    const stored = hasFile
      ? { alias: STORE_ALIAS, file: STORE_ALIAS, options: drawFileOptions({ dice }) }
      : undefined
    episode.send('a', statement(stored ? buildAttach(stored) : `ATTACH ':memory:' AS ${STORE}`))
    episode.objects = [{ kind: 'DATABASE', name: STORE, stored }]
    for (const { name } of episode.script.sessions) episode.send(name, statement(`USE ${STORE}`))
  }

  /** Outside a private database, an operation that scans rows is safe only before the first delete, so some go first. */
  private addTable(): void {
    const { walker, dice, session } = this
    const turn = walker.createTable(session)
    if (!turn) return
    walker.fill(turn)
    const scans = this.families
      .flatMap(({ operations }) => operations)
      .filter(({ scansRows }) => scansRows)
    while (scans.length > 0 && dice.chance(1, 3)) walker.run(pickWeighted(dice, scans), session)
  }

  private createLastingObjects(): void {
    const { walker, episode, session } = this
    for (const operation of CREATE_OBJECTS) {
      const { length } = episode.objects
      const turn = walker.takeTurn(session)
      for (let left = CREATE_ATTEMPTS; left > 0 && episode.objects.length === length; left -= 1) {
        // As in a shared database, so that it outlives the tables.
        walker.run(operation, session, turn && { ...turn, privacy: 'shared' })
        const isUsable = (one: KnownObject) => useObject(walker.createTurn(session), one)
        episode.objects = episode.objects.flatMap((one, at) =>
          at < length ? one : isUsable(one) ? { ...one, isLasting: true } : [],
        )
      }
    }
  }

  /** No transaction is open at a fault, because the model cannot know which ones it would end. */
  private strike(faults: readonly Step[]): void {
    const { walker, episode, session } = this
    for (const one of [...episode.open.keys()]) this.endTransaction(one)
    const actions = faults.flatMap((step) => (step.kind === 'fault' ? step.fault.action : []))
    // A temporary table could keep the server from compacting its log.
    const carries = !actions.some((one) => /^(?:fill-log|start-recovery|use-recovered)$/.test(one))
    const carried = carries ? this.stageRows() : []
    episode.script.steps.push(...faults)
    if (actions.includes('start-recovery')) return
    for (const store of carried) store()
    const turn = walker.createTurn(session)
    for (const object of episode.objects.filter(({ isLasting }) => isLasting)) {
      if (useObject(turn, object) || this.options.privacy === 'scratch') continue
      // The session has moved to another schema or database.
      useHome(turn)
      useObject(turn, object)
    }
  }

  /**
   * Fills a temporary table on two nodes. Returns the functions that store its rows, which a session that survives
   * must still be able to do. The model does not know these tables, so nothing changes them.
   */
  private stageRows(): readonly (() => void)[] {
    const { episode, session } = this
    const sessions = episode.script.sessions.filter(
      ({ name }) => name === session || name === 'peer',
    )
    return sessions.map(({ name }) => {
      const number = episode.script.steps.length
      const add = (sql: string): void => episode.add(name, statement(sql))
      add(`CREATE TEMP TABLE staged_${number} AS SELECT ${number} AS n`)
      return () => {
        add(`CREATE TABLE stored_${number} AS SELECT n FROM staged_${number}`)
        add(`DROP TABLE IF EXISTS staged_${number}`)
      }
    })
  }

  private move(): void {
    const { walker, episode, dice } = this
    this.chooseSession()
    const { session } = this
    const transaction = episode.open.get(session)
    const endPercent = transaction?.isAborted ? 80 : transaction?.hasWritten ? 25 : 5
    if (transaction && dice.chance(endPercent, 100)) this.endTransaction(session)
    else if (transaction?.isAborted)
      episode.send(session, statement('SELECT 1 AS one'), { mayFail: true })
    else if (!transaction && !episode.listTables(session)) this.reconnect()
    else if (!transaction && walker.pools.uses('reconnect', 40)) this.reconnect()
    else if (!transaction && dice.chance(this.beginPercent, 100)) this.beginTransaction()
    else this.runOperation()
  }

  private runOperation(): void {
    const { walker, dice, session, families } = this
    const turn = walker.takeTurn(session)
    if (!turn || (turn.tables.length < 2 && dice.chance(1, 6))) {
      this.addTable()
      return
    }
    // A change to a definition shows its effect on the writes that follow it.
    const [writes] = families
    const family =
      writes && this.lastKind === 'ddl' && dice.chance(1, 2) ? writes : pickWeighted(dice, families)
    const drawn = pickWeighted(dice, family.operations)
    const isEmpty = drawn.kind === 'change' && turn.table.countRows() < 2 && dice.chance(5, 6)
    const operation = (isEmpty && writes?.operations[0]) || drawn
    if (operation.name === 'create-table') this.addTable()
    else this.runOnAnyTable(operation, turn)
  }

  /** Tries the other tables too, because some operations need a key or a certain type. */
  private runOnAnyTable(operation: Operation, first: Turn): void {
    const { walker, dice, session } = this
    const tried = new Set<string>()
    let turn: Turn | undefined = first
    while (turn && !walker.run(operation, session, turn)) {
      tried.add(turn.table.name)
      turn = walker.takeTurn(session, ({ name }) => !tried.has(name))
    }
    if (!turn) return
    this.lastKind = operation.kind
    // Applications rotate their tables, so a new one often takes the place of the old one.
    const isGone = () =>
      !walker.episode.listTables(session)?.some(({ name }) => name === turn.table.name)
    if (walker.pools.names.hasReleased && isGone() && dice.chance(2, 3)) this.addTable()
  }

  /** The case waits for replication whenever `peer` takes or leaves the turn, so no transaction may be open then. */
  private chooseSession(): void {
    const { episode, dice, session } = this
    const isBusy = episode.open.size > 0
    if (isBusy && (!this.overlaps || session === 'peer')) return
    if (!dice.chance(1, isBusy ? 3 : MOVES_PER_TURN)) return
    this.session = dice.pick(
      episode.script.sessions.filter(({ name }) => !isBusy || name !== 'peer'),
    ).name
    if (isBusy && this.session !== session) reach(episode, 'overlapping-transactions')
  }

  private beginTransaction(): void {
    const { episode, session, walker } = this
    const { isShared } = walker.pools.language
    const begin = statement(
      'BEGIN',
      isShared ? { postgres: 'BEGIN ISOLATION LEVEL REPEATABLE READ' } : {},
    )
    if (!episode.send(session, begin)) return
    episode.open.set(session, { ...episode.open.get(session), mayOverlap: this.overlaps })
    // A transaction takes its snapshot with its first read.
    const turn = this.overlaps && (isShared || this.dice.chance(1, 2)) && walker.takeTurn(session)
    if (turn) readTable(turn)
  }

  private endTransaction(session: string): void {
    const how = this.dice.chance(7, 10) ? 'COMMIT' : 'ROLLBACK'
    const wrote = this.episode.open.get(session)?.hasWritten
    if (this.episode.send(session, statement(how))) reach(this.episode, how.toLowerCase())
    if (wrote) for (const other of this.episode.open.values()) other.isOutdated = true
  }

  /** Only an idle session reconnects, because the time at which a server notices a disconnect is open. */
  private reconnect(): void {
    const { episode, session, walker } = this
    if (this.context.supports('multi-session')) episode.reconnect(session)
    else if (this.options.privacy !== 'scratch') useHome(walker.createTurn(session))
    if (this.options.privacy === 'scratch') episode.send(session, statement(`USE ${STORE}`))
  }

  /** Without DuckDB's catalog functions, only these compare the tables with the reference. */
  private readTables(): void {
    const { walker, episode, session } = this
    for (const table of episode.listTables(session) ?? [])
      if (episode.script.steps.length < this.options.stepCount)
        readTable(walker.createTurn(session, table))
  }

  /** Joins some neighbors that succeeded and return no rows. */
  private joinBatches(steps: readonly Step[]): readonly Step[] {
    const isPlain = (step: Step | undefined): step is Step & { kind: 'statement' } => {
      if (step?.kind !== 'statement' || this.episode.failed.has(step)) return false
      const { sql, params, delivery, ...more } = step.statement
      const kind = statementKind(sql)
      return (
        delivery === 'simple' &&
        Object.keys(more).length === 0 &&
        (isDml(kind) || (changesSchema(kind) && !this.walker.pools.language.isShared))
      )
    }
    const joined: Step[] = []
    for (const step of steps) {
      const last = joined.at(-1)
      if (
        isPlain(last) &&
        isPlain(step) &&
        last.session === step.session &&
        this.walker.pools.uses('batch', 4)
      )
        joined.splice(-1, 1, {
          ...last,
          statement: statement(`${last.statement.sql}; ${step.statement.sql}`),
        })
      else joined.push(step)
    }
    return joined
  }
}
