import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit } from './check-project.js'
import { newPlace } from './cli.js'
import { type Rewrite, startRewritingServer } from './rewriting-server.js'
import { replayStreamed } from './streamed.js'

const RECORD = 'check --update --workload none --cases 1 --runs 1 --corpus case.sql'.split(' ')

test.each<[string, string, Rewrite, RegExp]>([
  [
    'a clock that is stored as NULL',
    '-- goldeneye case 1\nCREATE TABLE t (k INTEGER, made TIMESTAMPTZ);\nINSERT INTO t VALUES (1, now());\n',
    (sql) => sql.replace('(1, now())', '(1, NULL)'),
    /got table t \(k, made\): NULL, including \(1 \| NULL\)/,
  ],
  [
    'a local time that is stored eight hours early',
    '-- goldeneye case 1\nCREATE TABLE t (k INTEGER, made TIMESTAMP);\nINSERT INTO t VALUES (1, now());\n',
    (sql) => sql.replace('(1, now())', '(1, now() - INTERVAL 8 HOUR)'),
    /table t \(k, made\)/,
  ],
  [
    'a USE that does nothing',
    "ATTACH ':memory:' AS other;\nUSE other;\nSELECT current_database() AS name;\n",
    (sql) => (/^USE \S*_other\b/.test(sql) ? 'SET VARIABLE unused = 1' : sql),
    /current_database/,
  ],
])('%s fails replay and check', async (_, sql, bug, shown) => {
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
})
