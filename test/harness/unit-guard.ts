import childProcess from 'node:child_process'
import { syncBuiltinESMExports } from 'node:module'
import { Server, Socket } from 'node:net'
import { DuckDBInstance, DuckDBInstanceCache } from '@duckdb/node-api'
import { afterAll, afterEach } from 'vitest'

// The unit project's setup file. It fails a test that starts a process, opens a socket or creates a
// DuckDB instance. DuckDB's value and type classes and libpg-query need none of these, so they are
// allowed. DuckDB's parser needs an instance, so it is not.

const violations: Error[] = []

function forbid<T extends object>(owner: T, methods: readonly (keyof T)[], action: string): void {
  const reject = (): never => {
    const error = new Error(
      `A unit test must not ${action}. Move this test to the same subpath in test/integration/.`,
    )
    violations.push(error)
    throw error
  }
  for (const method of methods) Object.assign(owner, { [method]: reject })
}

/** The code under test may catch the error, so it is thrown again when the test ends. */
function throwFirstViolation(): void {
  const [first] = violations.splice(0)
  if (first) throw first
}

forbid(
  childProcess,
  ['spawn', 'spawnSync', 'exec', 'execSync', 'execFile', 'execFileSync', 'fork'],
  'start a process',
)
forbid(Socket.prototype, ['connect'], 'open a socket')
forbid(Server.prototype, ['listen'], 'open a socket')
forbid(DuckDBInstance, ['create'], 'create a DuckDB instance')
forbid(DuckDBInstanceCache.prototype, ['getOrCreateInstance'], 'create a DuckDB instance')
syncBuiltinESMExports()

afterEach(throwFirstViolation)
afterAll(throwFirstViolation)
