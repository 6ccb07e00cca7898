import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import { startServer } from '../unit/targets/lab-server.js'
import { goldeneye, newPlace } from './cli.js'
import { startRewritingServer } from './rewriting-server.js'

const mapPublic = (sql: string): string => sql.replace("name = 'public'", "name = 'main'")

/** Each bug affects another case. It also lacks `mapPublic`. */
function applyBugs(sql: string): string {
  return sql
    .replace('SET extra_float_digits', 'SET lost_float_digits')
    .replace(/table_schema IN \(.*\)$/, 'true')
    .replace(/ AND c\.relkind = 'v'$/, '')
}

test('check fails for regressions in the compatibility layer', async () => {
  let rewrite = mapPublic
  const url = await startRewritingServer((await startServer()).port, (sql) => rewrite(sql))
  const place = newPlace()
  const check = async (code: number, ...flags: string[]): Promise<void> => {
    const ended = await goldeneye(place, ['check', '--subject', url, ...flags])
    expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  }
  await check(0, '--update', '--workload', 'introspection', '--runs', '1')
  await check(0, '--strict')

  rewrite = applyBugs
  await check(1, '--reduce-budget', '1s')
  const log = readFileSync(join(place.folder, 'reports/latest', EVENTS_FILE), 'utf8')
  expect(log).toContain('lost_float_digits')
  expect(
    readFileSync(join(place.folder, 'reports/latest/junit.xml'), 'utf8').match(
      /name="introspection\/\d+"[^>]*>\s*<failure/g,
    ),
  ).toHaveLength(4)
  expect(log).toMatch(/unexpected row for schema-in in information_schema filters[^"]*pond_lure/i)
  expect(log).toMatch(/unexpected row for relkind in pg_catalog filters/i)
}, 600_000)
