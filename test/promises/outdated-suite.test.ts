import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectExit, lab, OLD, read } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { storedCopy } from './stored.js'

const CLOCK = 'corpus/corpus-clock-sql-c9a2fc'
const VALUES = 'corpus/corpus-values-sql-a71f7e'
const NULL_CLOCK = `${OLD}+volatile-as-null`

/** Edits a suite into format 4, which had no checks for the values of a clock. */
function downgrade(suite: string): void {
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(suite, name), change(readFileSync(join(suite, name), 'utf8')))
  for (const name of readdirSync(suite, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.expected'))
      edit(name, (text) =>
        text.replace('expectations 5', 'expectations 4').replaceAll(/ varying:\S+/g, ''),
      )
  edit('goldeneye-suite.json', (text) => text.replaceAll(/"checks":\d+/g, '"checks":1'))
}

test('a clock that is stored as NULL fails a current suite, and makes an outdated one inconclusive', async () => {
  const [place, suite] = [newPlace(), storedCopy('5caffb6f/suite')]
  const check = (args: string, mutants: string, code: number) =>
    expectExit(
      place,
      ['check', ...args.split(' '), '--expected', suite, '--reduce-budget', '0', ...lab(mutants)],
      code,
    )
  await check(CLOCK, NULL_CLOCK, 1)

  downgrade(suite)
  await check(`${CLOCK} ${VALUES}`, `${NULL_CLOCK}+plus-inf`, 1)
  const output = await check(`${CLOCK} ${VALUES} --strict`, NULL_CLOCK, 3)
  expect(output).toMatch(/unrecorded: .*corpus-clock-sql.* varying:.*NULL/)
  expect(output).toMatch(/next +.*check --update/)
  expect(read(place, 'reports/latest/junit.xml')).toMatch(
    /name="corpus\/corpus-clock[^>]*>\s*<error/,
  )
  expect(read(place, 'reports/latest/index.html')).toContain('Unrecorded')

  expect(await check('--last-failed --update --runs 2', NULL_CLOCK, 0)).toMatch(/; 2 cases,/)
  await check(`${CLOCK} ${VALUES} --strict`, NULL_CLOCK, 0)
})
