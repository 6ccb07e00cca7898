import { expect, test } from 'vitest'
import { renderDiff } from '../../../../src/report/html/findings/diff.js'
import { HOSTILE } from '../synthetic-run.js'

function render(expected: string, actual: string): string {
  return renderDiff({ text: expected }, { text: actual }).text
}

/** Returns the diff's lines, with `[]` around marked cells and `{}` around underlined characters. */
function listLines(expected: string, actual: string): readonly string[] {
  const signs: Record<string, string> = { '<mark>': '[', '</mark>': ']', '<u>': '{', '</u>': '}' }
  const [block = ''] = /<pre.*<\/pre>/s.exec(render(expected, actual)) ?? []
  return block
    .replaceAll(/<[^>]+>/g, (tag) => signs[tag] ?? '')
    .trimEnd()
    .split('\n')
}

test.each([
  ['a wrong cell', 'h\n1 | a\nz', 'h\n1 | b\nz', ['  h', '- 1 | [a]', '+ 1 | [b]', '  z']],
  ['a missing row', 'h\n1\n2\n3', 'h\n1\n3', ['  h', '  1', '- [2]', '  3']],
  ['a duplicated row', 'h\n1', 'h\n1\n1', ['  h', '  1', '+ [1]']],
  ['a wrong order', 'h\n1\n2', 'h\n2\n1', ['  h', '- [1]', '- [2]', '+ [2]', '+ [1]']],
  ['a wrong row among shuffled ones', '1\n2\n3', '2\n1\n4', ['  1', '  2', '- [3]', '+ [4]']],
  ['an empty result', '', 'x', ['- [(empty)]', '+ [x]']],
  ['a trailing space', 'a ', 'a', ['- [a␣]', '+ [a]']],
])('shows %s', (_what, expected, actual, lines) => {
  expect(listLines(expected, actual)).toEqual(lines)
})

test('underlines whole characters in similar values, and keeps the spaces around them', () => {
  expect(listLines('the quick brown 🦊 jumps', 'the quick brown 🦆 jumps')).toEqual([
    '- [the quick brown {🦊} jumps]',
    '+ [the quick brown {🦆} jumps]',
  ])
})

test('keeps a difference deep inside a long value visible', () => {
  const [padding, context] = ['x'.repeat(5_000), 'x'.repeat(80)]
  expect(listLines(`${padding}A${padding}`, `${padding}B${padding}`)).toEqual([
    `- […${context}{A}${context}…]`,
    `+ […${context}{B}${context}…]`,
  ])
})

test('shows the differing rows of a long result, and counts the hidden ones', () => {
  const rows = Array.from({ length: 1_000 }, (_, index) => String(index))
  const [expected, actual] = [rows.join('\n'), rows.with(777, 'wrong').join('\n')]
  expect(listLines(expected, actual).slice(0, 3)).toEqual(['  0', '- [777]', '+ [wrong]'])
  expect(render(expected, actual)).toContain('Lines not shown: 993 expected, 993 actual')
})

test('escapes shared, changed and underlined text', () => {
  const diff = render(`${HOSTILE}\n${HOSTILE} | ${HOSTILE}`, `${HOSTILE}\n1 | ${HOSTILE}<img>`)
  expect(diff).not.toMatch(/<img|<\/script|[^\P{Cc}\n]/u)
})
