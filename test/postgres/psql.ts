import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'

export const REFUSED = 'refused'

export interface Psql {
  readonly major: number
  /** Runs a query with psql and returns its single value, or REFUSED. */
  readonly answer: (
    url: string,
    query: string,
    environment?: Readonly<Record<string, string>>,
  ) => string
}

/** Looks for psql next to the server binaries, then on the PATH. The npm package does not include it. */
export function findPsql(): Psql | undefined {
  const found = findPostgres({ path: process.env.PATH })
  const own = found.kind === 'found' ? join(found.directory, 'psql') : ''
  const path = existsSync(own) ? own : 'psql'
  const { stdout = '' } = spawnSync(path, ['--version'], { encoding: 'utf8' })
  const major = /\(PostgreSQL\) (\d+)/.exec(stdout)?.[1]
  if (major === undefined) return undefined
  return {
    major: Number(major),
    answer(url, query, environment = {}) {
      const env = { PATH: process.env.PATH, ...environment }
      const { status, stdout } = spawnSync(path, ['-XAtwc', query, url], { env, encoding: 'utf8' })
      return status === 0 ? stdout.trim() : REFUSED
    },
  }
}
