import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, read } from './check-project.js'
import { newPlace, type Place } from './cli.js'
import { type Rewrite, startRewritingServer } from './rewriting-server.js'
import { replayStreamed } from './streamed.js'

const RECORD = 'check --update --workload none --cases 1 --runs 1 --corpus case.sql'.split(' ')

/** Removes the checks that earlier releases did not make. */
function removeChecks(place: Place, names: RegExp): void {
  const [folder, manifest] = ['corpus/expected/corpus', 'corpus/expected/goldeneye-suite.json']
  const text = read(place, manifest).replaceAll(/"checks": ?\d+/g, '"checks": 1')
  writeFileSync(join(place.folder, manifest), text)
  for (const name of readdirSync(join(place.folder, folder)).filter((one) =>
    /\.expected$/.test(one),
  ))
    writeFileSync(
      join(place.folder, folder, name),
      read(place, `${folder}/${name}`).replaceAll(names, ''),
    )
}

test.each<[string, string, Rewrite, RegExp, RegExp]>([
  [
    'a clock that is stored as NULL',
    '-- goldeneye case 1\nCREATE TABLE t (k INTEGER, made TIMESTAMPTZ);\nINSERT INTO t VALUES (1, now());\n',
    (sql) => sql.replace('(1, now())', '(1, NULL)'),
    /got table t \(k, made\): NULL, including \(1 \| NULL\)/,
    / varying:\S+/g,
  ],
  [
    'a USE that does nothing',
    "ATTACH ':memory:' AS other;\nUSE other;\nSELECT current_database() AS name;\n",
    (sql) => (/^USE \S*_other\b/.test(sql) ? 'SET VARIABLE unused = 1' : sql),
    /current_database/,
    / (?:value|format):1/g,
  ],
])('%s fails replay and check, but not an older suite', async (_, sql, bug, shown, newChecks) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'case.sql'), sql)
  let rewrite: Rewrite = (text) => text
  const { port } = await startServer()
  const subject = await startRewritingServer(port, (...call) => rewrite(...call))
  const flags = ['--subject', subject, '--reduce-budget', '0']
  await expectExit(place, ['replay', 'case.sql', ...flags], 0)
  await expectExit(place, [...RECORD, '--subject', subject], 0)
  await expectExit(place, ['check', ...flags], 0)
  rewrite = bug
  const output = await expectExit(place, ['replay', 'case.sql', ...flags], 1)
  expect(output.replaceAll(/\s+/g, ' ')).toMatch(shown)
  await replayStreamed(place, 'case.sql', { subject }, 1)
  await expectExit(place, ['check', ...flags], 1)
  removeChecks(place, newChecks)
  expect(await expectExit(place, ['check', ...flags], 0)).toContain('unrecorded')
})
