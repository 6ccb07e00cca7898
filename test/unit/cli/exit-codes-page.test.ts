import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { EXCUSE_REASONS, mayExcuse, type ObservedKind } from '../../../src/core/excuse.js'
import { EXIT } from '../../../src/core/exit-codes.js'
import { blocksPass, GAP_REASONS } from '../../../src/core/gap.js'

const PAGE = readFileSync(
  join(import.meta.dirname, '../../../docs/reference/exit-codes.md'),
  'utf8',
)

/** Returns the first and the last cell of each row of the table whose header ends with this cell. */
function readTable(lastHeader: string): readonly (readonly [string, string])[] {
  const [, table = ''] = PAGE.split(` ${lastHeader} |\n`)
  const [, ...rows] = (table.split('\n\n')[0] ?? '').split('\n')
  return rows.map((row) => {
    const cells = row.split('|').map((cell) => cell.trim().replaceAll('`', ''))
    return [cells[1] ?? '', cells.at(-2) ?? '']
  })
}

const FATAL: Readonly<Record<string, ObservedKind>> = {
  crashes: { kind: 'crash', isFatal: true },
  hangs: { kind: 'hang', isFatal: true },
  'internal errors': { kind: 'outcome', isFatal: true },
  'server log reports': { kind: 'server-report', isFatal: true },
}

const MISMATCHES: Readonly<Record<string, ObservedKind>> = {
  ...FATAL,
  'wrong data': { kind: 'value' },
  'nodes that differ': { kind: 'nodes' },
  'wrong errors': { kind: 'error-class' },
  'wrong types': { kind: 'type' },
  'protocol violations': { kind: 'protocol' },
  stalls: { kind: 'stall' },
}

function describeNeverExcused(reason: string): string {
  return Object.entries(MISMATCHES)
    .filter(([, one]) => !mayExcuse(reason, one, one))
    .map(([name]) => name)
    .join(', ')
    .replace(Object.keys(FATAL).join(', '), 'fatal mismatches')
    .replace(/^./, (first) => first.toUpperCase())
}

test('the page has every exit code', () => {
  const codes = readTable('Code | Meaning').map(([code]) => Number(code))
  expect(codes.toSorted()).toEqual(Object.values(EXIT).toSorted())
})

test('the page has every excuse, with the mismatches that it never covers', () => {
  expect(readTable('Never excuses').toSorted()).toEqual(
    EXCUSE_REASONS.map((reason) => [reason, describeNeverExcused(reason)]).toSorted(),
  )
})

test('the page has every reason for a gap, and says whether it allows a pass', () => {
  expect(readTable('Allows exit code 0').toSorted()).toEqual(
    GAP_REASONS.map((reason) => [reason, blocksPass({ reason }) ? 'No' : 'Yes']).toSorted(),
  )
})
