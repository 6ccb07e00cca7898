import { expect, test } from 'vitest'
import {
  type Annotation,
  formatAnnotations,
  listProblems,
} from '../../../src/report/annotations.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { findingEvents, numbered, started } from './synthetic-run.js'

const one: Annotation = {
  level: 'error',
  file: 'a,b:c.sql',
  line: 7,
  title: '100 %',
  text: 'x\r\n100 %: y, z',
}

test('escapes characters that would end a workflow command', () => {
  expect(formatAnnotations([one])).toEqual([
    '::error file=a%2Cb%3Ac.sql,line=7,title=100 %25::x%0D%0A100 %25: y, z',
  ])
  expect(formatAnnotations([{ ...one, level: 'warning', line: undefined, text: '' }])).toEqual([
    '::warning file=a%2Cb%3Ac.sql,title=100 %25::',
  ])
})

test('beyond the GitHub limit, the last annotation counts the rest', () => {
  const many = (count: number) => Array.from({ length: count }, () => one)
  expect(formatAnnotations(many(10))).toHaveLength(10)
  const shown = formatAnnotations([...many(16), { ...one, level: 'warning' }])
  expect(shown).toHaveLength(11)
  expect(shown.slice(9)).toEqual([
    '::error::and 7 more, see the report',
    expect.stringMatching(/^::warning file/),
  ])
})

test('a finding is annotated at its line in the replayed file, or else at its case file', () => {
  const events = (files: readonly string[]) => {
    const finding = { id: 'GE-7f3a9c21', index: 1, kind: 'value', summary: 's' }
    const found = findingEvents({ ...finding, reference: 'a', subject: 'b' }).map((event) =>
      event.type === 'finding-opened' ? { ...event, line: 7 } : event,
    )
    const about = { workload: 'b.sql', index: 2, line: 3, because: 'it is broken' }
    const notRun = { type: 'case-not-run' as const, ...about }
    return numbered([{ ...started, config: { files } }, ...found, notRun])
  }
  const places = (files: readonly string[]) =>
    listProblems(summarizeRun(events(files)), 'r').map(({ file, line }) => `${file}:${line}`)
  expect(places(['typed-mutations'])).toEqual(['typed-mutations:7', 'b.sql:3'])
  expect(places([])).toEqual(['r/findings/GE-7f3a9c21/case.sql:undefined', 'b.sql:3'])
})
