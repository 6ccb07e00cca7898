import type { Reply } from '../../core/outcome.js'
import type { Capability, Profile } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import type { Limits } from '../../core/target.js'
import { Binder, type FilesDirectory } from '../binder.js'
import { Containment } from '../containment/containment.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { UNPROTECTED } from '../containment/rules.js'
import { probeProfile } from '../profile/probe.js'
import type { ProfileProbeConnection } from '../profile/probe-connection.js'
import { ProbeQuestions } from '../profile/probe-questions.js'
import type { ProbeRetries } from '../profile/probe-retries.js'
import type { ProbeSupport } from './cluster/probe-support.js'
import type { CopyGuard } from './copy-guard.js'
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
  readonly retries: ProbeRetries
  readonly copies: CopyGuard | undefined
}

/**
 * Probes a node's capabilities on temporary connections, so that no session state remains. The
 * probe's objects are named `name`.
 */
export async function probeNode(
  node: PgNode,
  { name, support, retries, copies, ...options }: ProbeOptions,
  base: Profile,
): Promise<Profile> {
  const containment = new Containment(await getSharedStatementReader(), UNPROTECTED)
  // The probe's connection may be the only one that the server allows.
  const checkCopy: PgSessionHost['checkCopy'] =
    copies && ((form, link) => copies.check(form, { node, link: node.isNarrow ? link : undefined }))
  const open = () => probeSession(node, name, { containment, checkCopy, ...support?.() })
  const second = new ProbeSession(open, node.settings)
  let isAlone = false
  const askBeside = (one: Statement, limits: Partial<Limits>): Promise<Reply> =>
    second.ask(one, limits).catch((error: unknown) => {
      if (!isFull(error)) throw error
      isAlone = true
      return NO_SECOND_CONNECTION
    })
  const questions = new ProbeQuestions({
    sessions: [
      new ProbeSession(open, node.settings),
      { setup: [], ask: askBeside, close: () => second.close() },
    ],
    retries,
    isDown: () => node.hasCrashed(),
    onLasting: node.settings.onUnexpected,
  })
  try {
    const probed = await probeProfile({ ...options, ...questions.connection, name }, base)
    const beside = { isBeside: true, timeoutMs: node.limits.timeoutMs }
    if (node.isNarrow) await questions.settle((ask) => ask('SELECT 1', beside))
    return isAlone ? dropCapabilities(probed, 'multi-session') : probed
  } finally {
    await questions.close()
  }
}

async function probeSession(
  node: PgNode,
  name: string,
  parts: Pick<PgSessionHost, 'containment' | 'checkCopy' | 'barrier' | 'retries'>,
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
  outcomes: [{ kind: 'error', errorClass: 'not-sent', message: 'there is no second connection' }],
  status: undefined,
}

export function dropCapabilities(profile: Profile, ...missing: readonly Capability[]): Profile {
  const capabilities = new Set(profile.capabilities)
  for (const capability of missing) capabilities.delete(capability)
  return { ...profile, capabilities }
}
