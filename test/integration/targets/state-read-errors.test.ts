import { expect, onTestFinished, test } from 'vitest'
import { nextScope } from '../../../src/config/surroundings.js'
import type { UnexpectedFailure } from '../../../src/core/expected-failure.js'
import type { NodeState } from '../../../src/core/state.js'
import { statement } from '../../../src/core/statement.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { useAnsweringRelay } from '../../harness/answering-relay.js'

const INTERNAL = { sqlstate: 'XX000', message: 'INTERNAL Error: no such block' }

test('an internal error in a read counts once, unless the reference has one too', async () => {
  let left = 0
  const { url } = await useAnsweringRelay(
    (sql) => (sql.includes('md5_number') && left-- > 0 ? INTERNAL : undefined),
    { nodes: 2 },
  )
  const reported: UnexpectedFailure[] = []
  const onUnexpected = (one: UnexpectedFailure): void => void reported.push(one)
  const target = await openPgTarget({
    name: 'subject',
    endpoints: parsePgUrl(url, { environment: {} }).map((one) => ({ ...one, onUnexpected })),
    profile: 'generic',
    files: undefined,
    cluster: { reads: 'linearizable' },
    skipsCancelProbe: true,
  })
  onTestFinished(() => target.close())
  const countReports = async (failures: number, reference: NodeState): Promise<number> => {
    const scope = nextScope()
    await target.reset(scope)
    const session = await target.open('any', scope)
    await session.send(statement('CREATE TABLE t AS SELECT 1 AS i'), { timeoutMs: 300_000 })
    left = failures
    await target.state(scope, { expected: [reference] })
    await target.clean(scope)
    return reported.splice(0).length
  }
  const read = { node: 'reference', kind: 'state', objects: new Map() } as const
  const outcome = { kind: 'error', errorClass: 'internal', ...INTERNAL } as const
  expect(await countReports(0, read)).toBe(0)
  expect(await countReports(1, read)).toBe(1)
  expect(await countReports(1, { ...read, isPartial: true })).toBe(0)
  expect(await countReports(1, { ...read, kind: 'unavailable', reason: '', outcome })).toBe(0)
  // The oracles report one that lasts.
  expect(await countReports(Infinity, read)).toBe(0)
})
