import { describe, test } from 'vitest'
import { parseTargetSpec, type TargetSpec } from '../../src/config/target-spec.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'

/** A healthy server with no built-in mutants. */
export interface Server {
  /** Without the scheme. */
  readonly url: string
  readonly stop: () => Promise<void>
}

/** Builds the target that `--subject URL --profile NAME --mutant NAME` would give. */
export function subjectByUrl(
  { url }: Server,
  more: { readonly profile: string; readonly mutant: string | undefined },
): TargetSpec {
  const spec = parseTargetSpec(`postgres://${url}?sslmode=disable`, '--subject')
  return { ...spec, ...more } as TargetSpec
}

/** Defines tests that start PostgreSQL. If it is not installed, skips them and prints the reason. */
export function onPostgres(name: string, tests: (start: () => Promise<Server>) => void): void {
  const found = findPostgres({ path: process.env.PATH })
  if (found.kind === 'none') {
    process.stderr.write(`SKIPPED: ${name}; ${found.reason}\n`)
    test.skip(`${name}: ${found.reason}`)
    return
  }
  const start = async () => {
    const only = { programs: found, standbys: 0, replication: 'async' } as const
    const { endpoints, stop } = await startPostgresCluster(only)
    const [{ user, port, database }] = endpoints
    return { url: `${user}@127.0.0.1:${port}/${database}`, stop }
  }
  describe(name, () => tests(start))
}
