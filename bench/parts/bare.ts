import type { Plan, Step } from '../../src/model/plan.js'
import { type Statement, statement } from '../../src/model/statement.js'
import { quoteIdentifier } from '../../src/sql/identifiers.js'
import { findPlaceholders } from '../../src/sql/placeholders.js'
import { applySpelling } from '../../src/sql/spelling.js'
import { Binder, type FilesDirectory } from '../../src/targets/binder.js'

/** A driver on its own: no guard, history, comparison or final state. */
export interface BareDriver {
  readonly files: FilesDirectory
  connect(session: number): Promise<BareConnection>
  close(): Promise<void>
}

export interface BareConnection {
  /** Rejects if the statement fails. */
  send(statement: Statement): Promise<unknown>
  close(): Promise<void>
}

/** A plan whose placeholders are bound beforehand, so that only the driver's work is measured. */
export interface BareScript {
  readonly schema: string
  readonly sessions: readonly string[]
  readonly steps: readonly Step[]
  readonly cleanup: readonly string[]
  readonly binder: Binder
}

export function buildBareScript(plan: Plan, schema: string, files: FilesDirectory): BareScript {
  const binder = new Binder(schema, { files })
  const cleanup = new Set<string>()
  const bind = (one: Statement): Statement => {
    for (const { kind, name } of findPlaceholders(one.sql)) {
      if (kind === 'db') cleanup.add(`DETACH DATABASE IF EXISTS ${schema}_${name}`)
      if (kind === 'schema' && name) cleanup.add(`DROP SCHEMA IF EXISTS ${schema}_${name} CASCADE`)
    }
    const params = one.params.map(({ text, ...rest }) => ({
      ...rest,
      text: text === null ? null : binder.bind(text),
    }))
    return { ...one, sql: binder.bind(applySpelling(one).sql), params }
  }
  const steps = plan.steps.map((step) =>
    step.kind === 'statement' ? { ...step, statement: bind(step.statement) } : step,
  )
  cleanup.add(`DROP SCHEMA ${quoteIdentifier(schema)} CASCADE`)
  const sessions = plan.sessions.map(({ name }) => name)
  return { schema, sessions, steps, cleanup: [...cleanup], binder }
}

/**
 * Runs a script in its own schema, and drops what it created. Like goldeneye, it opens the sessions
 * concurrently and reuses `admin` between cases. Returns the number of statements that failed.
 */
export async function runBareScript(
  script: BareScript,
  { driver, admin }: { readonly driver: BareDriver; readonly admin: BareConnection },
): Promise<number> {
  const sessions = new Map<string, BareConnection>()
  const open = async (name: string) => {
    const session = await driver.connect(script.sessions.indexOf(name))
    sessions.set(name, session)
    await session.send(statement(`SET search_path = '${script.schema}'`))
  }
  let failures = 0
  await admin.send(statement(`CREATE SCHEMA ${script.schema}`))
  try {
    await Promise.all(script.sessions.map(open))
    for (const step of script.steps) {
      const session = sessions.get(step.session)
      if (step.kind === 'open' && !session) await open(step.session)
      if (step.kind === 'close' && sessions.delete(step.session)) await session?.close()
      if (step.kind === 'statement') await session?.send(step.statement).catch(() => failures++)
    }
  } finally {
    await Promise.all([...sessions.values()].map((session) => session.close()))
    for (const sql of script.cleanup) await admin.send(statement(sql)).catch(() => undefined)
    script.binder.removeDirectories()
  }
  return failures
}
