import { isSuccess } from '../../../core/outcome.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { quoteTableName } from '../../state/portable-state.js'
import { describeFailureReason, type PgNode } from '../pg-node.js'
import { pollUntil } from '../poll.js'
import { findRemovedObjects, type HookedObject, listHookedObjects } from './hooked-objects.js'
import { buildHookError, expandHook, type SqlHooks } from './sql-hooks.js'

const MAY_CHANGE_OBJECTS = /\b(?:create|drop|alter|attach|detach|database)\b/i

export interface ObjectHookOptions {
  readonly hooks: SqlHooks
  readonly scope: string
  readonly hasDuckDBCatalog: boolean
  readonly reader: StatementReader
  /** Returns the node to send the hooks to, once it has all earlier writes. */
  readonly findNode: () => Promise<PgNode>
}

export function hasObjectHooks(hooks: SqlHooks | undefined): hooks is SqlHooks {
  return Object.keys(hooks ?? {}).some((name) => name !== 'afterConnect')
}

/**
 * Runs the user's hooks for the objects of one scope. The catalog decides which objects exist, so a
 * CREATE that fails or is rolled back runs no hook. Hooks use goldeneye's own connection, which keeps
 * them out of the transactions under test. Every method throws UsageError if a hook fails.
 */
export class ObjectHooks {
  /** The objects whose `afterCreate` hook has run, and whose `beforeDrop` hook has not. */
  private readonly active = new Map<string, HookedObject>()
  /** For each session with unfinished DDL: the keys of the objects that it is dropping. */
  private readonly changing = new Map<object, Set<string>>()
  private queue: Promise<unknown> = Promise.resolve()

  constructor(private readonly options: ObjectHookOptions) {}

  /** `sql` has qualified names and no placeholders. */
  async beforeStatement(session: object, sql: string): Promise<void> {
    if (!MAY_CHANGE_OBJECTS.test(sql)) return
    const dropping = this.changing.getOrInsertComputed(session, () => new Set())
    await this.release(findRemovedObjects(sql, this.options.reader), dropping)
  }

  /** Call it whenever a session is outside a transaction. An object whose DROP had no effect counts as new. */
  async afterTransaction(session: object): Promise<void> {
    if (!this.changing.has(session)) return
    // Wait for earlier catalog reads, which may still list what this session has dropped.
    await this.enqueue(async () => void this.changing.delete(session))
    await this.adoptNew()
  }

  /** Runs the `afterCreate` hooks of the objects that have appeared. */
  adoptNew(): Promise<void> {
    return this.enqueue(async () => {
      const objects = await this.listObjects()
      if (!objects) return
      const existing = new Map(objects.map((object) => [JSON.stringify(object), object]))
      for (const key of this.active.keys()) if (!existing.has(key)) this.active.delete(key)
      for (const [key, object] of existing) {
        const isDropping = [...this.changing.values()].some((keys) => keys.has(key))
        if (this.active.has(key) || isDropping) continue
        if (await this.run('afterCreate', object)) this.active.set(key, object)
      }
    })
  }

  /** Like `adoptNew`, for a table that the node may not list yet. */
  async adoptTable(name: string): Promise<void> {
    await pollUntil(
      () => this.listObjects(),
      (objects) => objects?.some(({ table }) => table === name) ?? true,
    )
    await this.adoptNew()
  }

  /** Runs the `beforeDrop` hooks before the whole scope is dropped. */
  releaseAll(): Promise<void> {
    return this.release(() => true, new Set())
  }

  /** Like `releaseAll`, for objects that a killed run left behind. Returns false if the node has none. */
  async releaseLeftovers(isDropped: (object: HookedObject) => boolean): Promise<boolean> {
    const objects = (await this.listObjects())?.filter(isDropped).reverse() ?? []
    for (const object of objects) await this.run('beforeDrop', object)
    return objects.length > 0
  }

  private release(
    isDropped: (object: HookedObject) => boolean,
    dropping: Set<string>,
  ): Promise<void> {
    return this.enqueue(async () => {
      for (const [key, object] of [...this.active].reverse()) {
        if (!isDropped(object)) continue
        this.active.delete(key)
        dropping.add(key)
        await this.run('beforeDrop', object)
      }
    })
  }

  private async listObjects(): Promise<readonly HookedObject[] | undefined> {
    const { scope, hasDuckDBCatalog, findNode } = this.options
    const node = await findNode()
    return listHookedObjects(scope, hasDuckDBCatalog, (sql) => node.query(sql))
  }

  /** Returns false if the node is unavailable, which is not the hook's fault. */
  private async run(event: 'afterCreate' | 'beforeDrop', object: HookedObject): Promise<boolean> {
    const { hooks, scope, findNode } = this.options
    const hook = `${event}${object.kind}` as const
    const name = quoteTableName({ ...object, name: object.table }, scope)
    for (const sql of hooks[hook] ?? []) {
      const node = await findNode()
      const outcome = await node.query(expandHook(sql, { ...object, name }), { isHook: true })
      if (isSuccess(outcome)) continue
      // If the whole server is down, the case reports that.
      const isDown = outcome.kind === 'unknown' && !isSuccess(await node.query('SELECT 1'))
      if (node.mayFail || isDown) return false
      throw buildHookError(hook, `for ${name} on ${node.address}`, {
        sql,
        message: describeFailureReason(outcome),
      })
    }
    return true
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.queue.then(work)
    this.queue = done.catch(() => undefined)
    return done
  }
}
