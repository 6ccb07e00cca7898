import { nextScope } from '../../config/surroundings.js'
import type { QuackSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { OwnNamesOnEndpoint } from '../../targets/postgres-protocol/cleanup/find-own.js'
import { restrictProfile } from '../../targets/postgres-protocol/deployment.js'
import { createManagedFolder } from '../../targets/processes/managed-folder.js'
import { quack, quackAsReference } from '../../targets/profile/quack.js'
import { connectQuack, openQuackTarget } from '../../targets/quack/open-quack.js'
import type { QuackEndpoint } from '../../targets/quack/quack-server.js'
import type { QuackTarget } from '../../targets/quack/quack-target.js'
import { reportTargetReplaced } from './duckdb-side.js'
import type { OpenedSide, SideEnvironment } from './opened-side.js'
import { markRunActive } from './own-run.js'

const TOKEN = 'GOLDENEYE_QUACK_TOKEN'

/** Opens an external DuckDB server, which outlives the run. Throws UsageError if it cannot be used. */
export async function openQuackSide(spec: QuackSpec, around: SideEnvironment): Promise<OpenedSide> {
  const { name: label } = spec
  const place = resolveQuackConnection(spec, around)
  const open = async (name: string): Promise<QuackTarget> => {
    const { directory, extensionDirectory, secrets, containment, unprotected } = around
    const end = markRunActive()
    try {
      const target = await openQuackTarget({
        name,
        label,
        directory,
        extensionDirectory,
        secrets,
        containment,
        unprotected,
        place,
        scratch: around.scratch,
        probe: nextScope(),
        onReplaced: (death) => reportTargetReplaced(label, death, around.onIncident),
      })
      around.onOpened(async () => {
        await target.close()
        for (const warning of target.warnings) around.onWarning(warning)
        end({ isClean: target.leftovers.length === 0 })
      })
      return target
    } catch (error) {
      end({ isClean: true })
      throw error
    }
  }
  const target = await open(around.role)
  const again = async (name: string) => ({ target: await open(name) })
  const profile = restrictProfile(
    around.role === 'reference' ? quackAsReference : quack,
    target.deployment,
  )
  return { target, profile, duckdb: target.duckdb, again }
}

type Secrets = Pick<SideEnvironment, 'passwords' | 'onSecret'>

/** Resolves the server's address, token and TLS mode. Throws UsageError if no token is configured. */
function resolveQuackConnection(spec: QuackSpec, { passwords, onSecret }: Secrets): QuackEndpoint {
  const { name } = spec
  const [address = '', sslMode] = spec.address.split(/\?sslmode=/i)
  const token = passwords.get(spec) ?? process.env[TOKEN]?.trim()
  if (!token)
    throw new UsageError(
      `no token is set for ${name}`,
      `export ${TOKEN}, or name a different variable in the config file: "password": {"env": "..."}`,
    )
  onSecret(token)
  return { address, token, usesTls: sslMode ? sslMode.toLowerCase() === 'require' : undefined }
}

/**
 * Connects in order to list and drop goldeneye's objects on the server. Throws UsageError like
 * `openQuackSide`.
 */
export async function connectForQuackCleanup(
  spec: QuackSpec,
  given: Secrets & Pick<SideEnvironment, 'extensionDirectory'>,
): Promise<OwnNamesOnEndpoint> {
  const place = resolveQuackConnection(spec, given)
  const folder = createManagedFolder('goldeneye-')
  const { extensionDirectory } = given
  const probe = nextScope()
  const options = { name: spec.name, directory: folder.path, extensionDirectory, place, probe }
  const server = await connectQuack(options).catch(async (error: Error) => {
    await folder.close()
    throw error
  })
  const close = async () => {
    await server.client.close()
    await folder.close()
  }
  return new OwnNamesOnEndpoint([{ query: (sql) => server.administer(sql, probe), close }])
}
