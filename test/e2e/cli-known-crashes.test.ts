import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectExit } from './check-project.js'
import { eventsOf, newPlace, type Place } from './cli.js'
import { type UnrulyOptions, unrulyServer } from './unruly-server.js'

const TABLE =
  'CREATE TABLE acct (id INT PRIMARY KEY, bal INT);\nINSERT INTO acct VALUES (1, 100);\n'
const DUPLICATE = 'INSERT INTO acct VALUES (1, 1)'
const OTHER_DUPLICATE = 'INSERT INTO acct SELECT 1, 77'
const CAST = "SELECT 'x'::INTEGER"

async function listFlags(options: UnrulyOptions): Promise<readonly string[]> {
  const { url } = await unrulyServer({ backAfterMs: 300, ...options })
  return ['--wait', '5m', '--subject', url]
}

/** Replays one statement, at which the server misbehaves. */
async function replay(place: Place, sql: string, how: Omit<UnrulyOptions, 'at'>, code: number) {
  writeFileSync(join(place.folder, 'a.sql'), `${TABLE}${sql};\nSELECT 1 AS one;\n`)
  const at = new RegExp(RegExp.escape(sql.replace('INSERT INTO acct', '')))
  const flags = await listFlags({ ...how, at })
  return expectExit(place, ['replay', 'a.sql', '--reduce-budget', '0', ...flags], code)
}

/** Accepts the first finding of the latest run, and returns the file of the entry. */
async function accept(place: Place): Promise<string> {
  const id = String(eventsOf(place).find(({ type }) => type === 'finding-closed')?.id)
  const why = ['--issue', 'https://example.org/1', '--reason', 'later']
  const printed = await expectExit(place, ['known', 'add', id, ...why], 0)
  return join(place.folder, /corpus\/known\/\S+/.exec(printed)?.[0] ?? '')
}

const [CLOSES, CRASHES] = [{ does: 'hangs up' }, { does: 'ends' }] as const

test('a known closed connection covers its class of error, and no crash', async () => {
  const place = newPlace()
  await replay(place, DUPLICATE, CLOSES, 1)
  await accept(place)
  await replay(place, OTHER_DUPLICATE, CLOSES, 0)
  await replay(place, CAST, CLOSES, 1)
  await replay(place, CAST, CRASHES, 1)
  await replay(place, DUPLICATE, { ...CRASHES, isOnce: true }, 1)
})

test('a known crash covers only its statement', { tags: 'slow' }, async () => {
  const place = newPlace()
  await replay(place, DUPLICATE, CRASHES, 1)
  await accept(place)
  await replay(place, DUPLICATE, CRASHES, 0)
  await replay(place, OTHER_DUPLICATE, CRASHES, 1)
})

test('an entry for any error covers the statements of its case, until known check names the class', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  await replay(place, DUPLICATE, CLOSES, 1)
  const file = await accept(place)
  const current = readFileSync(file, 'utf8')
  writeFileSync(file, current.replace(/error constraint was right".*/, 'error * was right"'))
  await replay(place, DUPLICATE, CLOSES, 0)
  await replay(place, CAST, CLOSES, 1)
  await replay(place, OTHER_DUPLICATE, CRASHES, 1)
  const flags = await listFlags({ ...CLOSES, at: /VALUES \(1, 1\)/ })
  await expectExit(place, ['known', 'check', ...flags], 0)
  expect(readFileSync(file, 'utf8')).toBe(current)
})

test('an entry without lost covers a crash only if its own case crashes', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  await replay(place, DUPLICATE, CRASHES, 1)
  const file = await accept(place)
  writeFileSync(file, readFileSync(file, 'utf8').replace(/ lost=\S+/, ''))
  await replay(place, DUPLICATE, CRASHES, 0)
  await replay(place, 'INSERT INTO acct VALUES (1, 2)', CRASHES, 1)
})

test('a crash that does not recur counts, although --restart has run', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), `${TABLE}SELECT 4242;\n`)
  const backWithFile = join(place.folder, 'start')
  const how = { ...CRASHES, at: /4242/, isOnce: true, backAfterMs: undefined, backWithFile }
  const flags = [...(await listFlags(how)), '--restart', `touch ${backWithFile}`]
  await expectExit(place, ['replay', 'a.sql', '--reduce-budget', '0', ...flags], 1)
})

test('one crash under concurrent clients counts, and its entry covers no other workload', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  const run = async (workload: readonly string[], at: RegExp, code: number) => {
    const flags = await listFlags({ ...CRASHES, at, fromTime: 3, isOnce: true })
    const once = ['--cases', '1', '--sessions', '4', '--confirm', '1', '--reduce-budget', '0']
    return expectExit(place, ['run', ...workload, ...once, ...flags], code)
  }
  const bursts = ['write-bursts', '--commits', '200']
  const write = /(?:INTO|UPDATE|FROM) \S*(?:keyed|plain|counters)\b.* (?:WHERE|VALUES)/
  expect(await run(bursts, write, 1)).toContain('The server exits under concurrent clients')
  expect(readFileSync(await accept(place), 'utf8')).toMatch(/^-- match: .* running="[A-Z]/m)
  await run(['transactions'], /UPDATE \S*(?:lists|registers|accounts)\b/, 1)
})
