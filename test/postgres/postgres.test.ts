import { afterAll, describe, test } from 'vitest'
import { allowedLists } from './allowed-lists.js'
import { catalogInvariants } from './catalog-invariants.js'
import { copyIn } from './copy-in.js'
import { deliveries } from './deliveries.js'
import { recordedDrivers } from './drivers.js'
import { ducklakeFitness } from './ducklake-fitness.js'
import { catalogIntrospection } from './introspection.js'
import { leftInLog } from './left-in-log.js'
import { messages } from './messages.js'
import { realNodePostgres } from './node-postgres.js'
import { overloads } from './overloads.js'
import { parameters } from './parameters.js'
import { postgresWords } from './postgres-words.js'
import { protocolRobustness } from './protocol-robustness.js'
import { protocolStates } from './protocol-states.js'
import { secureConnections } from './secure-connections.js'
import { startPostgres } from './server.js'
import { serverLogs } from './server-logs.js'
import { typeMatrix } from './type-matrix.js'
import { typedChanges } from './typed-changes.js'
import { types } from './types.js'
import { unknownEndpoint } from './unknown-endpoint.js'
import { wireOracle } from './wire-oracle.js'
import { workload } from './workload.js'

/** One server for all of these tests. */
const postgres = await startPostgres()

if ('reason' in postgres) {
  process.stderr.write(`SKIPPED: the tests against a real PostgreSQL; ${postgres.reason}\n`)
  test.skip(`a real PostgreSQL: ${postgres.reason}`)
} else {
  afterAll(() => postgres.stop())
  describe(`PostgreSQL ${postgres.major}`, () => {
    describe('protocol states', () => protocolStates(postgres))
    describe('protocol robustness', () => protocolRobustness(postgres))
    describe('the messages of a client', () => messages(postgres))
    describe('protocol modes', () => deliveries(postgres))
    describe('COPY FROM STDIN', () => copyIn(postgres))
    describe('types', () => types(postgres))
    describe('parameters', () => parameters(postgres))
    describe('the type matrix', () => typeMatrix(postgres))
    describe('the overloads of shared functions', () => overloads(postgres))
    describe('the wire oracle', () => wireOracle(postgres))
    describe('the protocol-states workload', () => workload(postgres))
    describe('recorded driver traffic', () => recordedDrivers(postgres))
    describe('the real node-postgres client', () => realNodePostgres(postgres))
    describe('catalog introspection', () => catalogIntrospection(postgres))
    describe('the typed-mutations workload', () => typedChanges(postgres))
    describe('an endpoint without a profile', () => unknownEndpoint(postgres))
    describe('PostgreSQL variants', () => postgresWords(postgres))
    describe('catalog invariants', () => catalogInvariants(postgres))
    describe('allowlists for shared servers', () => allowedLists(postgres))
    describe('as a DuckLake catalog', () => ducklakeFitness(postgres))
    describe('importing server logs', () => serverLogs(postgres))
    describe('TLS and passwords', () => secureConnections(postgres))
    describe('connection errors in the server log', () => leftInLog(postgres))
  })
}
