import { expect, test } from 'vitest'
import { createProject } from '../../../cluster/project.js'
import { type Reaction, useAnsweringRelay } from '../../../harness/answering-relay.js'

const SETUP =
  'CREATE TABLE acct (id INT PRIMARY KEY, bal INT);\nINSERT INTO acct VALUES (1, 100), (2, 200), (3, 300);\n'
const CURSOR =
  'BEGIN;\nDECLARE c CURSOR FOR SELECT id FROM acct ORDER BY id;\nFETCH 1 FROM c;\nFETCH 2 FROM c;\nCOMMIT;'
const SYNTAX_ERROR = { sqlstate: '42601', message: 'syntax error at or near "FETCH"' }
const TRANSLATED = 'the server rejected the original'

async function useProject(react: (sql: string) => Reaction) {
  return createProject((await useAnsweringRelay(react)).url)
}

test.each([
  [
    'COPY acct TO STDOUT;',
    /^COPY \S+acct TO/,
    { sqlstate: '58030', message: 'could not read block' },
  ],
  [CURSOR, /^FETCH 2/, { sqlstate: 'XX001', message: 'checksum does not match' }],
  [CURSOR, /^FETCH 2/, SYNTAX_ERROR],
  [
    'UPDATE acct SET bal = $1 WHERE id = $2 \\bind 7 1 \\g',
    /bal = \$1/,
    { sqlstate: '22P02', message: 'Conversion Error: bad input' },
  ],
])('an error of %j at %s is a finding, and check records it', async (script, at, error) => {
  let isBuggy = true
  const project = await useProject((sql) => (isBuggy && at.test(sql) ? error : undefined))
  const output = await project.replay(SETUP + script, 1, '--reduce-budget 0')
  expect(output).toContain(error.message)
  expect(output).not.toContain(TRANSLATED)
  await project.run('check --update --workload none --corpus script.sql --runs 1', 0)
  isBuggy = false
  expect(await project.run('check', 0)).toContain('fixed')
})

test('an original is translated after two rejections, and not after one', async () => {
  let rejections = 2
  const project = await useProject((sql) =>
    /^DECLARE c /.test(sql) && rejections-- > 0 ? SYNTAX_ERROR : undefined,
  )
  expect(await project.replay(SETUP + CURSOR, 0)).toContain(TRANSLATED)
  rejections = 1
  expect(await project.replay(SETUP + CURSOR, 1, '--reduce-budget 0')).not.toContain(TRANSLATED)
})
