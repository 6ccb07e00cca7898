import { expect, onTestFinished, test } from 'vitest'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { toUrl, useAsyncCluster } from './project.js'

test('the next case finds a leader that has moved without a fault', async () => {
  const { hosts, options } = await useAsyncCluster({ leader: 1, isReadOnly: true })
  const endpoints = parsePgUrl(toUrl(hosts), { environment: {} })
  const target = await openPgTarget({
    name: 'db',
    endpoints,
    files: undefined,
    profile: 'generic',
    check: { unprotected: undefined },
    skipsCancelProbe: true,
  })
  onTestFinished(() => target.close())
  for (const leader of [1, 2, 0]) {
    options.leader = leader
    const scope = { schema: `goldeneye_${leader}`, turn: 0 }
    await target.reset(scope)
    expect((await target.open('any', scope)).node).toBe(hosts[leader])
    await target.clean(scope)
  }
})
