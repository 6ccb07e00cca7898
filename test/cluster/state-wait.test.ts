import { expect, onTestFinished, test } from 'vitest'
import { nextScope } from '../../src/config/surroundings.js'
import { listReplicas } from '../../src/core/replicas.js'
import type { StateOptions } from '../../src/core/state.js'
import { statement } from '../../src/core/statement.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { listDifferingObjects } from '../../src/values/compare/states.js'
import { toUrl, useAsyncCluster } from './project.js'

test('an object that differed earlier gets no second wait, but a lagging one beside it does', async () => {
  const { hosts, options } = await useAsyncCluster()
  const target = await openPgTarget({
    name: 'db',
    endpoints: parsePgUrl(toUrl(hosts), { environment: {} }),
    files: undefined,
    profile: 'generic',
    check: { unprotected: undefined },
    skipsCancelProbe: true,
    // A full wait would outlast the test.
    cluster: { reads: 'local', maxLagMs: 3_600_000 },
  })
  onTestFinished(() => target.close())
  const scope = nextScope()
  await target.reset(scope)
  const session = await target.open(0, scope)
  onTestFinished(() => session.close())
  const send = (sql: string) => session.send(statement(sql), { timeoutMs: 600_000 })
  const listDiffering = async (how: StateOptions) =>
    listDifferingObjects(listReplicas(await target.state(scope, how)))

  await send('CREATE TABLE wrong (i INTEGER)')
  expect(await listDiffering({})).toEqual([])
  options.rewrite = (sql, node) => (node === 2 ? sql.replace('(12345)', '(0)') : sql)
  await send('INSERT INTO wrong VALUES (12345)')
  const earlier = await listDiffering({ isLagWaitShort: true })
  expect(earlier).toEqual([expect.stringContaining('wrong')])

  options.lagMs = 500
  await send('CREATE TABLE late AS SELECT 1 AS i')
  expect(await listDiffering({ differedEarlier: new Set(earlier) })).toEqual(earlier)
})
