import { expect, test } from 'vitest'
import { maskResult, requireEvidence } from '../../../../src/report/command-result.js'
import { formatRows } from '../../../../src/report/console/summary-layout.js'
import { createMasker } from '../../../../src/report/mask.js'

test.each([
  [0, 1, 0],
  [0, 0, 3],
  [1, 0, 1],
])('exit code %i with %i verified cases becomes %i', (exitCode, verified, expected) => {
  const claims = [{ what: 'it works', unit: 'case', asked: 1, verified }]
  const result = requireEvidence({ exitCode, conclusion: 'done', claims })
  expect(result.exitCode).toBe(expected)
  expect(result.conclusion.startsWith('inconclusive')).toBe(expected === 3)
})

test('masks a secret that the server quotes', () => {
  const result = { exitCode: 1, conclusion: 'got hunter2-x', rows: [['a', ['hunter2-x']]] } as const
  expect(JSON.stringify(maskResult(result, createMasker(['hunter2-x'])))).not.toContain('hunter2')
})

test('a row keeps its indentation, and escapes a line break', () => {
  const layout = { paint: (_: unknown, text: string) => text, columns: Infinity }
  expect(formatRows([['evidence', ['got  1', '     then\nmore']]], layout)).toEqual([
    'evidence  got  1',
    '               then\\nmore',
  ])
})
