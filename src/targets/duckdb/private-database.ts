import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import pLimit from 'p-limit'
import type { Outcome } from '../../core/outcome.js'
import type { Step } from '../../core/plan.js'
import { Binder } from '../binder.js'
import { HOME } from '../containment/case-names.js'
import { Containment } from '../containment/containment.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { OWN_PROCESS, UNPROTECTED } from '../containment/rules.js'
import { createManagedFolder } from '../processes/managed-folder.js'
import { resolveCopiesFolder } from '../user-files.js'
import { AnnouncedStatements } from './announced-statements.js'
import { DuckDBChild } from './child-process.js'
import { DuckDBSession, type SessionHost } from './duckdb-session.js'
import { prepareLibraryEnvironment } from './other-versions.js'

/** Executes a step. Returns its last outcome, or undefined if it is not a statement. */
export type RunStep = (step: Step) => Promise<Outcome | undefined>

/** `as-written` sends SQL unchanged. `guarded` rewrites its names and paths, as for any case. */
export type PrivateMode = 'as-written' | 'guarded'

export const PRIVATE_SCHEMA = 'goldeneye_private'
const TIMEOUT_MS = 20_000

/** The files of a folder are loaded concurrently, and each database is a process that may use 1 GB. */
const inTurn = pLimit(4)

/**
 * Lends `work` an empty DuckDB that is neither side of a run. It can access only a temporary
 * folder, which gets copies of the files that statements read. After a timeout or a crash, every
 * outcome is `unknown`. Only a few exist at a time, so `work` must not wait for another.
 */
export function withPrivateDatabase<T>(
  mode: PrivateMode,
  work: (run: RunStep) => Promise<T>,
  library?: string,
): Promise<T> {
  return inTurn(() => lendDatabase(mode, work, library))
}

async function lendDatabase<T>(
  mode: PrivateMode,
  work: (run: RunStep) => Promise<T>,
  library: string | undefined,
): Promise<T> {
  const folder = createManagedFolder('goldeneye-')
  let child: DuckDBChild | undefined
  try {
    const workingDirectory = join(folder.path, 'work')
    mkdirSync(workingDirectory)
    child = await DuckDBChild.start({
      creation: { threads: '1', memory_limit: '1GB' },
      global: {},
      folders: [folder.path],
      workingDirectory,
      reusesPrepared: false,
      ...(library && { library, environment: prepareLibraryEnvironment(library, folder.path) }),
    })
    if (mode === 'guarded') await child.run(`CREATE SCHEMA ${PRIVATE_SCHEMA}`)
    const files = {
      kind: 'shared',
      directory: folder.path,
      copies: resolveCopiesFolder(folder.path),
    } as const
    const host: SessionHost = {
      child,
      binder: new Binder(PRIVATE_SCHEMA, { files, secrets: (name) => `secret_${name}` }),
      containment: new Containment(
        await getSharedStatementReader(),
        mode === 'guarded' ? OWN_PROCESS : UNPROTECTED,
      ),
      announced: new AnnouncedStatements(),
      interruptGraceMs: 0,
      log: ignore,
      onIncident: ignore,
      onClose: ignore,
    }
    return await work(createStepRunner(host, mode === 'guarded' ? PRIVATE_SCHEMA : 'main'))
  } finally {
    await child?.close()
    await folder.close()
  }
}

function createStepRunner(host: SessionHost, schema: string): RunStep {
  const sessions = new Map<string, DuckDBSession>()
  let count = 0
  return async (step) => {
    if (step.kind === 'close') {
      await sessions.get(step.session)?.close()
      sessions.delete(step.session)
    }
    if (step.kind !== 'statement') return undefined
    if (step.statement.sql.includes(HOME))
      await host.child.run(`CREATE SCHEMA IF NOT EXISTS ${PRIVATE_SCHEMA}`).catch(ignore)
    if (!sessions.has(step.session)) {
      count += 1
      await host.child
        .request({ op: 'open', session: count, schema })
        .catch((error: Error) => host.child.kill(error.message))
      sessions.set(step.session, new DuckDBSession(count, host))
    }
    const reply = await sessions.get(step.session)?.send(step.statement, { timeoutMs: TIMEOUT_MS })
    const outcome = reply?.outcomes.at(-1)
    if (outcome?.kind === 'unknown') await host.child.kill()
    return outcome
  }
}

function ignore(): void {}
