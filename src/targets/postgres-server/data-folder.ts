import { spawnSync } from 'node:child_process'
import { chownSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ProcessUser } from '../processes/supervisor.js'

/** The superuser of the cluster, which needs no password. */
export const OWNER = 'goldeneye'

/** Makes the server's account the owner of the paths. */
export function chownToAccount(
  { uid, gid }: ProcessUser,
  paths: readonly (string | undefined)[],
): void {
  if (uid === undefined || gid === undefined) return
  for (const path of paths) if (path !== undefined) chownSync(path, uid, gid)
}

export interface PostgresBinaries {
  readonly directory: string
  readonly account: ProcessUser
}

/**
 * Runs initdb, and allows only the user OWNER to connect, from 127.0.0.1. Throws with initdb's
 * message on failure.
 */
export function runInitdb({ directory, account }: PostgresBinaries, data: string): void {
  // Small WAL segments shrink the folder to a third, which matters because it is copied for each standby.
  const small = ['--wal-segsize=1', '--no-sync']
  runProgramAsAccount(
    join(directory, 'initdb'),
    ['-D', data, '-U', OWNER, '-E', 'UTF8', '--no-locale', '-A', 'trust', ...small],
    account,
  )
  writeFileSync(
    join(data, 'pg_hba.conf'),
    `host all ${OWNER} 127.0.0.1/32 trust
host replication ${OWNER} 127.0.0.1/32 trust
`,
  )
}

/** Copies the primary's data folder for a standby. The primary must not be running. */
export function copyForStandby(account: ProcessUser, primary: string, standby: string): void {
  runProgramAsAccount('cp', ['-R', primary, standby], account)
  writeFileSync(join(standby, 'standby.signal'), '')
  chownToAccount(account, [join(standby, 'standby.signal')])
}

function runProgramAsAccount(
  program: string,
  words: readonly string[],
  account: ProcessUser,
): void {
  const { status, stderr, error } = spawnSync(program, words, {
    ...account,
    cwd: '/',
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`${program} failed: ${error?.message ?? stderr}`)
}
