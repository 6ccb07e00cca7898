import { expect, onTestFinished, test } from 'vitest'
import { parseUrlMutants } from '../../../src/config/mutant.js'
import { startFaultProxies } from '../../../src/targets/postgres-protocol/faulty-endpoints.js'
import {
  formatAddress,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'

test("displays the server's address instead of the fault proxy's", async () => {
  const url = 'postgres://me@127.0.0.1:5432,127.0.0.1:5433/db'
  const upstream = parsePgUrl(url, { environment: {}, home: '/', systemUser: undefined })
  const { endpoints, stop } = await startFaultProxies(upstream, parseUrlMutants('nan-as-null'))
  onTestFinished(stop)
  expect(endpoints.map(formatAddress)).toEqual(upstream.map(formatAddress))
  expect(endpoints.map(({ port }) => port)).not.toEqual(upstream.map(({ port }) => port))
})
