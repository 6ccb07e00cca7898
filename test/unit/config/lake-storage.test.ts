import { expect, test } from 'vitest'
import { lakeStorageSchema, mergeRepairCommands } from '../../../src/config/lake-storage.js'
import { STORAGE_NODE } from '../../../src/core/node-control.js'
import { findRepairCommand } from '../../../src/runner/open-targets/fault-journal.js'

const VALID = {
  endpoint: 'https://s3.example',
  prefix: 's3://lake/a/b/',
  keyId: { env: 'ID' },
  secret: { env: 'KEY' },
}

test.each([
  { endpoint: undefined },
  { endpoint: 'https://me:key@s3.example' },
  { endpoint: 'https://s3.example:99999' },
  { prefix: 's3://lake/a/../b' },
  { prefix: 's3://lake/*' },
  { prefix: "s3://lake/it's" },
  { keyId: undefined },
  { secret: 'the key itself' },
  { faults: { 'stop-storage': 'stop' } },
])('rejects %o', (wrong) => {
  const { error } = lakeStorageSchema.safeParse({ ...VALID, ...wrong })
  expect(error?.issues.map(({ path }) => path[0])).toEqual(Object.keys(wrong))
})

test('finds the repair commands of the storage and of the nodes', () => {
  const commands = mergeRepairCommands({
    faults: { nodes: { n1: 'db:1' }, start: 'start {node}' },
    lakeStorage: lakeStorageSchema.parse({
      ...VALID,
      faults: { 'stop-storage': 'down', 'start-storage': 'up {port}' },
    }),
  })
  const find = (action: string, node: string) =>
    findRepairCommand({ action, node, isRepaired: false }, commands)
  expect([find('kill', 'n1'), find('stop-storage', STORAGE_NODE)]).toEqual(['start n1', 'up 443'])
})
