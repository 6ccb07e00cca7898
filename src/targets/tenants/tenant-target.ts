import { statement } from '../../core/statement.js'
import type { Kept, Scope, Target } from '../../core/target.js'
import type { TenantFacts } from '../../core/tenants.js'
import { wrapWithOverrides } from '../../core/wrap.js'

const PROBE_TIMEOUT_MS = 30_000

/**
 * Combines the targets of two logins. A session whose scope names tenant 2 opens on `second`, and
 * everything else goes to `first`. The second login is not used until a case opens such a session.
 */
export function combineTenants(first: Target, second: Target, tenants: TenantFacts): Target {
  /** The scopes that the second login has entered, by schema. */
  const entered = new Map<string, Promise<void>>()
  const select = async (scope: Scope): Promise<Target> => {
    if (scope.tenant !== 2) return first
    // In a shared database, the first login has created the schema already.
    const create = async () => (tenants.isDatabaseShared ? undefined : second.reset(scope))
    if (!entered.has(scope.schema)) entered.set(scope.schema, create())
    await entered.get(scope.schema)
    return second
  }
  /** Returns whether the second login has entered the scope. */
  const leave = async ({ schema }: Scope): Promise<boolean> => {
    // A schema that is still being created would appear after the cleanup. `select` reports its errors.
    await entered.get(schema)?.catch(() => undefined)
    return entered.delete(schema)
  }
  const [attemptFirst, attemptSecond] = [first, second].map((one) => one.attempt?.bind(one))
  const [keepFirst, keepSecond] = [first, second].map((one) => one.keep?.bind(one))
  return wrapWithOverrides(first, {
    facts: { ...first.facts, tenants },
    open: async (node, scope, driver) => (await select(scope)).open(node, scope, driver),
    attempt:
      attemptFirst &&
      attemptSecond &&
      (async (node, scope, onConnected) =>
        ((await select(scope)) === first ? attemptFirst : attemptSecond)(node, scope, onConnected)),
    clean: async (scope) => {
      try {
        await first.clean(scope)
      } finally {
        if (await leave(scope)) await second.clean(scope)
      }
    },
    keep:
      keepFirst &&
      keepSecond &&
      (async (scope, folder, how) => {
        const kept = await keepFirst(scope, folder, how)
        return (await leave(scope)) ? mergeKept(kept, await keepSecond(scope, folder, how)) : kept
      }),
    close: async () => {
      await first.close().finally(() => second.close())
    },
  })
}

function mergeKept(one: Kept, other: Kept): Kept {
  return {
    shells: [...one.shells, ...other.shells],
    cleanUp: [...one.cleanUp, ...other.cleanUp],
    notes: [...one.notes, ...other.notes],
  }
}

/**
 * Creates the same schema under both logins, and returns whether the second finds the name taken.
 * Unlike a catalog query, this does not depend on what the second login may list. Throws TargetLost.
 */
export async function detectSharedDatabase(
  first: Target,
  second: Target,
  scope: Scope,
): Promise<boolean> {
  await first.reset(scope)
  try {
    const attempt = await second.attempt?.('leader', scope, () => undefined)
    if (attempt?.kind !== 'open') return false
    const { outcomes } = await attempt.session
      .send(statement('CREATE SCHEMA ${schema}'), { timeoutMs: PROBE_TIMEOUT_MS })
      .finally(() => attempt.session.close())
    return outcomes.some(
      (one) =>
        one.kind === 'error' &&
        (one.sqlstate === DUPLICATE_SCHEMA || /already exists/i.test(one.message)),
    )
  } finally {
    await first.clean(scope).finally(() => second.clean(scope))
  }
}

const DUPLICATE_SCHEMA = '42P06'
