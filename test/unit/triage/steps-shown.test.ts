import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Evidence } from '../../../src/core/history.js'
import { IN_PROCESS } from '../../../src/core/target.js'
import { describeStepsForReport } from '../../../src/triage/explain/steps-shown.js'

test.each([
  ['extended', 'INTEGER', '127.0.0.1:5432', undefined],
  ['extended', 'TINYINT', '127.0.0.1:5432', true],
  ['extended declared=0', 'INTEGER', '127.0.0.1:5432', true],
  ['extended params=binary', 'DATE', '127.0.0.1:5432', undefined],
  ['extended params=binary', 'NO SUCH(', '127.0.0.1:5432', true],
  ['extended', 'TINYINT', IN_PROCESS, undefined],
])(
  '%s with a parameter of type %s at %s is undeclared: %s',
  (delivery, type, address, expected) => {
    const value = type === 'DATE' ? '2000-01-01' : '1'
    const text = `-- @delivery ${delivery}\n-- @params ${type} '${value}'\nSELECT $1;`
    const history = { target: { address }, records: [] }
    const evidence = { plan: parseCase(text, 'a.sql').plan, reference: history, subject: history }
    expect(describeStepsForReport(evidence as unknown as Evidence)[0]?.hasUndeclared).toBe(expected)
  },
)
