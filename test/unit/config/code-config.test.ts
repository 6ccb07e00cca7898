import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { loadConfig } from '../../../src/config/config.js'
import { prepareConfig } from '../../../src/config/find-config.js'
import { UsageError } from '../../../src/core/errors.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Profile } from '../../../src/core/profile.js'
import { planOf } from '../../../src/generate/sample.js'
import { listAllOracles, listAllWorkloads } from '../../../src/runner/registry.js'

function written(name: string, text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-config-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, name)
  writeFileSync(file, text)
  return file
}

const OWN = `{ name: 'own-one', summary: '', requires: [], features: [], plan: () => { throw 0 } }`

test('a TypeScript config file has settings, custom workloads and names of built-in ones', async () => {
  const file = written(
    'goldeneye.config.ts',
    `const own: object = ${OWN}\nexport default { subject: 'duckdb', workloads: [own, 'queries'] }`,
  )
  await prepareConfig(file)
  expect(loadConfig(file)).toMatchObject({
    subject: 'duckdb',
    workloads: ['own-one', 'queries'],
  })
  expect(listAllWorkloads().map(({ name }) => name)).toContain('own-one')
})

test.each([
  ['export const a = 1', /exports no config/],
  ['export default { workloads: 1 }', /workloads must be an array/],
  [`export default { workloads: [{ name: 'x' }] }`, /has no "plan"/],
  ['export default {', /cannot be loaded/],
  ["throw new Error('no database')", /cannot be loaded: no database/],
  [
    `export default { workloads: [{ name: 'x', requires: ['schemmas'], features: [], plan() {} }] }`,
    /the workload x requires "schemmas", which is not a capability/,
  ],
  [
    `export default { workloads: [{ name: 'x', leavesOut: { portal: 'pages' }, plan() {} }] }`,
    /the workload x names in leavesOut "portal", which is not a capability/,
  ],
])('a config file with %s is rejected with a reason', async (text, reason) => {
  await expect(prepareConfig(written('goldeneye.config.mjs', text))).rejects.toThrow(reason)
})

test.each([
  [
    'own-a',
    "plan: () => { throw new Error('no table') }",
    /own-a failed: no table \(own\.config\.ts, line 2\)/,
  ],
  ['own-b', 'plan: () => 1', /own-b failed: plan\(\) did not return a fast-check arbitrary/],
  [
    'own-c',
    'plan: () => fc.constant({ steps: [] })',
    /own-c failed: .* plan without a list of sessions/,
  ],
])('a mistake in the custom workload %s, with %s, is a usage error', async (name, plan, reason) => {
  const file = written(
    'own.config.ts',
    `import * as fc from 'fast-check'
export default { workloads: [{ name: '${name}', summary: '', requires: [], features: [], ${plan} }] }`,
  )
  symlinkSync(join(process.cwd(), 'node_modules'), join(dirname(file), 'node_modules'))
  await prepareConfig(file)
  const own = listAllWorkloads().find((one) => one.name === name)
  if (!own) throw new Error('the workload was not loaded')
  const context = { supports: () => true, maxSteps: 10 }
  expect(() => planOf(own, context, 1n)).toThrow(UsageError)
  expect(() => planOf(own, context, 1n)).toThrow(reason)
})

test('a TypeScript config without a default export is rejected', async () => {
  const file = written('goldeneye.config.ts', 'export const subject = 1')
  await expect(prepareConfig(file)).rejects.toThrow(/exports no config/)
})

test('an unknown setting is rejected, as in JSON', async () => {
  const file = written('goldeneye.config.mjs', `export default { subjekt: 'duckdb' }`)
  await prepareConfig(file)
  expect(() => loadConfig(file)).toThrow(/not a valid config/)
})

test('plain objects work as workloads and oracles', async () => {
  const file = written(
    'plain.config.ts',
    `import * as fc from 'fast-check'
const steps = [{ kind: 'statement', session: 'a', statement: { sql: 'SELECT 1' } }]
const plan = () => fc.constant({ sessions: [{ name: 'a', node: 'any' }], steps })
const judge = () => { throw new Error('no rows') }
// A config stays loaded, and other tests of this process have no cases for it.
const appliesTo = () => false
export default { workloads: [{ name: 'plain-one', plan }], oracles: [{ name: 'plain-judge', judge, appliesTo }] }`,
  )
  symlinkSync(join(process.cwd(), 'node_modules'), join(dirname(file), 'node_modules'))
  await prepareConfig(file)
  const own = listAllWorkloads().find(({ name }) => name === 'plain-one')
  expect(own).toMatchObject({ summary: '', requires: [], features: [] })
  const context = { supports: () => true, maxSteps: 10 }
  const [step] = own ? planOf(own, context, 1n).steps : []
  expect(step).toMatchObject({ statement: { sql: 'SELECT 1', params: [] } })
  const oracle = listAllOracles().find(({ name }) => name === 'plain-judge')
  const history = { records: [] } as unknown as History
  const evidence = { reference: history, subject: history } as Evidence
  const verdict = oracle?.judge(evidence, {} as Profile)
  expect(verdict).toMatchObject({
    kind: 'inconclusive',
    because: expect.stringContaining('no rows'),
  })
})

test.each(['ts', 'mjs'])(
  'a syntax error in an imported .%s file is reported with its file and line',
  async (extension) => {
    const file = written(
      `goldeneye.config.${extension}`,
      `import { own } from './own.${extension}'\nexport default { workloads: [own] }`,
    )
    writeFileSync(join(dirname(file), `own.${extension}`), 'export const own = {\n  a: 1\n  b: 2 }')
    await expect(prepareConfig(file)).rejects.toThrow(
      new RegExp(`cannot be loaded: .*own\\.${extension}, line 3`),
    )
  },
)
