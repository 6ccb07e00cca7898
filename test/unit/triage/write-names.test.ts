import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { listWriteNames } from '../../../src/triage/group/write-kind.js'

test('a query can be a wrong write only if it advances a sequence', () => {
  const listNames = (text: string) => listWriteNames(parseCase(text, 'case').plan, 'changed')
  expect(listNames('INSERT INTO t VALUES (1); SELECT k FROM t;')).toEqual(['INSERT'])
  expect(listNames("SELECT nextval('s');")).toEqual(['SELECT'])
})
