import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { PASSWORD, startBoilStream } from './cluster.js'
import { documentedConfig } from './documented.js'
import { MOMENTS } from './node.js'

test('a default run passes although every session loses its search path', async ({ skip }) => {
  const boilstream =
    (await startBoilStream({ moments: MOMENTS.slice(-1) })) ?? skip('there is no openssl')
  onTestFinished(() => boilstream.close())
  const listObjects = () => Promise.all(boilstream.nodes.map((node) => node.things()))
  const before = await listObjects()
  const place = newPlace()
  writeFileSync(join(place.folder, 'goldeneye.config.json'), documentedConfig(boilstream.url()))
  expect(
    await expectExit(place, 'run --cases 3 --seed 1'.split(' '), 0, {
      BOILSTREAM_PASSWORD: PASSWORD,
    }),
  ).toContain('0 findings after 3 cases')
  expect(await listObjects()).toEqual(before)
})
