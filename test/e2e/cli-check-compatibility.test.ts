import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseCase } from '../../src/cases/case-file.js'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import { introspection } from '../../workloads/introspection/introspection.js'
import { startServer } from '../unit/targets/lab-server.js'
import { goldeneye, newPlace, type Place } from './cli.js'
import { startRewritingServer } from './rewriting-server.js'

const FAST_CHECK = createRequire(import.meta.url).resolve('fast-check')

const mapPublic = (sql: string): string => sql.replace("name = 'public'", "name = 'main'")

/** Each bug affects another case. It also lacks `mapPublic`. */
function applyBugs(sql: string): string {
  return sql
    .replace('SET extra_float_digits', 'SET lost_float_digits')
    .replace(/table_schema IN \(.*\)$/, 'true')
    .replace(/ AND c\.relkind = 'v'$/, '')
}

/** Defines a workload that has the fixed suite cases of `introspection`, and no generated statement. */
function writeLookupWorkload({ folder }: Place): void {
  const plans = introspection.suitePlans?.({ supports: () => true, maxSteps: 80 })
  const config = `import { createRequire } from 'node:module'
const { constant } = createRequire(import.meta.url)(${JSON.stringify(FAST_CHECK)})
const plan = () => constant(${JSON.stringify(parseCase('SELECT 1;', 'one').plan)})
const suitePlans = () => ${JSON.stringify(plans)}
export default { workloads: [{ name: 'lookups', isLarge: true, isVerbatim: true, plan, suitePlans }] }
`
  writeFileSync(join(folder, 'goldeneye.config.mjs'), config)
}

test('check fails for regressions in the compatibility layer', async () => {
  let rewrite = mapPublic
  const url = await startRewritingServer((await startServer()).port, (sql) => rewrite(sql))
  const place = newPlace()
  writeLookupWorkload(place)
  const check = async (code: number, ...flags: string[]): Promise<void> => {
    const ended = await goldeneye(place, ['check', '--subject', url, ...flags])
    expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  }
  await check(0, '--update', '--workload', 'lookups', '--runs', '1')
  await check(0, '--strict')

  rewrite = applyBugs
  await check(1, '--reduce-budget', '0')
  const log = readFileSync(join(place.folder, 'reports/latest', EVENTS_FILE), 'utf8')
  expect(log).toContain('lost_float_digits')
  expect(
    readFileSync(join(place.folder, 'reports/latest/junit.xml'), 'utf8').match(
      /name="lookups\/\d+"[^>]*>\s*<failure/g,
    ),
  ).toHaveLength(4)
  expect(log).toMatch(/unexpected row for schema-in in information_schema filters[^"]*pond_lure/i)
  expect(log).toMatch(/unexpected row for relkind in pg_catalog filters/i)
})
