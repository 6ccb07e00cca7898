import { expect, test } from 'vitest'
import { BANK, LOST_UPDATE } from '../../../bench/sensitivity/excuses.js'
import type { Misbehavior } from '../../../bench/sensitivity/misbehavior.js'
import { writeFixedWorkloads } from '../../e2e/fixed-workloads.js'
import { useMisbehavingServer } from '../bench/misbehaving.js'

test('other cases run beside a slow statement, whose case is still judged', async () => {
  const server = await useMisbehavingServer({ text: '' })
  const cases = ['SELECT 1 AS first;', `SELECT 2 AS slow;\n${BANK}`, 'SELECT 3 AS middle;']
  writeFixedWorkloads(
    server.place,
    { fixed: [...cases, 'SELECT count(*) > 0 AS last FROM duckdb_schemas();'] },
    { subject: server.url },
  )
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  const slow: Misbehavior = {
    match: /AS slow/,
    act: ({ execute }) => released.then(() => execute()),
  }
  const last: Misbehavior = {
    match: /AS last/,
    act: ({ execute }) => execute().finally(release),
  }
  const flags = `--cases 4 --duration 1h --timeout 10m`
  const command = `run fixed --config goldeneye.config.mjs ${flags}`
  expect(await server.run(command, 1, slow, last, LOST_UPDATE)).toContain('after 4 cases')
})
