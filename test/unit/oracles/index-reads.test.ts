import { expect, test } from 'vitest'
import { indexReads } from '../../../oracles/integrity/index-reads.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { evidenceOf } from './evidence.js'

test.for([
  ['Failed to delete all rows from index. Only deleted 1 out of 2 rows.', 'mismatch'],
  ['Unknown compression type', 'agree'],
])('the invalid input "%s" gives %s', ([text, kind]) => {
  const message = `Invalid Input Error: ${text}`
  const error: Outcome = { kind: 'error', errorClass: 'invalid-input', message }
  const side = { answers: [{ outcomes: [error], status: 'I' as const }] }
  const evidence = evidenceOf(side, side, [statement('DELETE FROM t')])
  expect(indexReads.judge(evidence, generic).kind).toBe(kind)
})
