import { expect, test } from 'vitest'
import { useLoggingHooks } from './logging-hooks.js'

test('the main workloads pass with hooks, and every created object is released', async () => {
  const { project, listCalls } = await useLoggingHooks()
  await project.run(
    'run ducklake-metadata attach-storm typed-mutations attach-storm-concurrent --cases 8 --seed 1 --oracle differential',
    0,
  )
  const calls = (await listCalls()) ?? []
  const [created, dropped] = ['afterCreate', 'beforeDrop'].map((when) =>
    calls
      .filter((call) => call.startsWith(when))
      .map((call) => call.slice(when.length))
      .sort(),
  )
  for (const kind of ['Database', 'Table'])
    expect(created).toContainEqual(expect.stringMatching(`^${kind} `))
  expect(dropped).toEqual(created)
})
