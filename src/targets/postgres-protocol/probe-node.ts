import type { Reply } from '../../core/outcome.js'
import type { Capability, Profile } from '../../core/profile.js'
import { type Statement, statement } from '../../core/statement.js'
import { Binder, type FilesDirectory } from '../binder.js'
import { Containment } from '../containment/containment.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { UNPROTECTED } from '../containment/rules.js'
import { probeProfile } from '../profile/probe.js'
import type { ProfileProbeConnection } from '../profile/probe-connection.js'
import type { ProbeSupport } from './cluster/probe-support.js'
import { isFull, type PgNode } from './pg-node.js'
import { PgSession, type PgSessionHost } from './pg-session.js'
import { ProbeSession } from './probe-session.js'

/**
 * A fallback path that an endpoint rejects, or creates under its working directory. Only a replayed
 * case can use it.
 */
export const NO_FILES: FilesDirectory = { kind: 'endpoint', directory: '.' }

interface ProbeOptions extends Pick<ProfileProbeConnection, 'name' | 'files' | 'skipsCancel'> {
  readonly support?: ProbeSupport
}

/**
 * Probes a node's capabilities on temporary connections, so that no session state remains. The
 * probe's objects are named `name`.
 */
export async function probeNode(
  node: PgNode,
  { name, support, ...options }: ProbeOptions,
  base: Profile,
): Promise<Profile> {
  const containment = new Containment(await getSharedStatementReader(), UNPROTECTED)
  const open = () => probeSession(node, name, { containment, ...support?.() })
  const [session, second] = [1, 2].map(() => new ProbeSession(open, node.settings)) as [
    ProbeSession,
    ProbeSession,
  ]
  const ask = (question: Statement, timeoutMs?: number) => session.ask(question, timeoutMs)
  let isAlone = false
  const askBeside = async (question: Statement, timeoutMs: number): Promise<Reply> => {
    try {
      return await second.ask(question, timeoutMs)
    } catch (error) {
      if (!isFull(error)) throw error
      isAlone = true
      return NO_SECOND_CONNECTION
    }
  }
  try {
    const found = await probeProfile({ ask, askBeside, name, ...options }, base)
    if (node.isNarrow) await askBeside(statement('SELECT 1'), node.limits.timeoutMs)
    return isAlone ? dropCapabilities(found, 'multi-session') : found
  } finally {
    await session.close()
    await second.close()
  }
}

async function probeSession(
  node: PgNode,
  name: string,
  parts: Pick<PgSessionHost, 'containment' | 'barrier' | 'retries'>,
): Promise<PgSession> {
  return new PgSession({
    link: await node.connect(),
    node: node.address,
    binder: new Binder(name, { files: NO_FILES }),
    ...parts,
    cancelGraceMs: node.limits.cancelGraceMs,
    onClose: () => undefined,
  })
}

const NO_SECOND_CONNECTION: Reply = {
  outcomes: [{ kind: 'error', errorClass: 'io', message: 'there is no second connection' }],
  status: undefined,
}

export function dropCapabilities(profile: Profile, ...missing: readonly Capability[]): Profile {
  const capabilities = new Set(profile.capabilities)
  for (const capability of missing) capabilities.delete(capability)
  return { ...profile, capabilities }
}
