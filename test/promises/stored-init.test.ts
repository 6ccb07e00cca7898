import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { buildConfigJsonSchema, loadConfig } from '../../src/config/config.js'
import { useLab } from '../cluster/project.js'
import { expectExit, newProject, SMALL } from '../e2e/check-project.js'
import { storedPath, storedText } from './stored.js'

const CONFIG = 'ba236bae/init/goldeneye.config.json'

test('reads the config file that init wrote', () => {
  expect(loadConfig(storedPath(CONFIG))).toEqual(JSON.parse(storedText(CONFIG)))
})

/** Lists the type and the choices of each setting, such as `/properties/seed/type=string`. */
function listSettings(schema: unknown, path = ''): readonly string[] {
  if (typeof schema !== 'object' || schema === null)
    return /\/(?:type|enum|const)$/.test(path) ? [`${path}=${schema}`] : []
  return Object.entries(schema).flatMap(([key, inner]) =>
    listSettings(inner, /^(?:\d+|anyOf|oneOf)$/.test(key) ? path : `${path}/${key}`),
  )
}

test('every setting in the schema that init wrote still exists, or is migrated', () => {
  const stored = listSettings(JSON.parse(storedText('ba236bae/init/goldeneye.schema.json')))
  const current = listSettings(buildConfigJsonSchema())
  expect(stored).toContain('/properties/subject/type=string')
  expect(stored.filter((setting) => !current.includes(setting))).toEqual([
    '/properties/targets/additionalProperties/properties/faults/properties/maxLag/type=string',
  ])
})

test('the command of the stored workflow checks the server in the stored config', async () => {
  const { hosts } = await useLab()
  const place = newProject()
  const config = storedText(CONFIG).replace(/127\.0\.0\.1:\d+/, String(hosts[0]))
  writeFileSync(join(place.folder, 'goldeneye.config.json'), config)
  const [, command = '', name = '', value] =
    /--no-install goldeneye (.+)\s+env:\s+(\w+): (.+)/.exec(
      storedText('ba236bae/init/goldeneye.yml'),
    ) ?? []
  await expectExit(place, ['check', ...SMALL], 0)
  expect(await expectExit(place, command.split(' '), 0, { [name]: value })).toContain('reports/2')
})
