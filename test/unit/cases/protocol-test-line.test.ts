import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { exportScript } from '../../../src/cases/export/script.js'
import { exportSql } from '../../../src/cases/export/sql.js'
import { exportTest } from '../../../src/cases/export/test.js'
import { anyProtocolTest, planOfTests } from '../../protocol-tests.js'

const parseLine = (value: string) => parseCase(`-- @protocol ${value}\nSELECT 1;\n`, 'a.case.sql')

test('protocol tests survive printing and parsing', async () => {
  await fc.assert(
    fc.property(fc.array(anyProtocolTest, { minLength: 1 }), (tests) => {
      const plan = planOfTests(tests)
      expect(parseCase(printCase({ header: {}, plan }), 'a.case.sql').plan).toEqual(plan)
    }),
  )
})

test.each([
  ['', 'close-statement|close-portal'],
  ['bind-truncated 3', 'invalid bind-truncated N'],
  ['invalid bind-truncated', 'with N from 1 to 14'],
  ['invalid query-length-too-large 999999999', 'with N from 1 to 1000'],
  ['invalid query-empty 1', 'with nothing after it'],
  ['invalid constructor', 'lists the invalid messages'],
])('"@protocol %s" is rejected with a hint', (value, hint) => {
  expect(() => parseLine(value)).toThrow(
    expect.objectContaining({ name: 'UsageError', hint: expect.stringContaining(hint) }),
  )
})

test('every export says that it cannot express a protocol test', () => {
  const whole = parseLine('invalid bind-truncated 3')
  for (const text of [
    exportSql(whole),
    exportTest(whole, { name: 'test/x', answers: [] }),
    exportScript(whole, { answers: [], oids: new Map() }),
  ])
    expect(text).toMatch(/cannot express .*@protocol invalid bind-truncated 3.*goldeneye replay/)
})
