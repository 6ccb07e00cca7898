import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseJunit } from '../../../../src/commands/gate/shell/junit.js'
import { createMasker } from '../../../../src/report/mask.js'

const mask = createMasker(['s3cret&value'])
const parse = (xml: string) => parseJunit(xml, mask)

const REPORT = `<?xml version="1.0"?>
<testsuites name="all" failures="1" errors="1"><testsuite name="raft">
  <testcase classname="raft" name="elects"><system-out><![CDATA[<failure/>]]></system-out></testcase>
  <testcase name="retries"><flakyFailure/></testcase>
  <testcase name="later"><skipped/></testcase>
  <testcase name="disabled" status="notrun"/>
  <testsuite name="log">
    <testcase classname="Log" name="a &lt; b"><failure message="not equal">at log.go:7</failure></testcase>
    <testcase name="opens"><error message="&#27;[31mkey\u001b[0m s3cret&amp;value\u0000&#x1;"/></testcase>
  </testsuite>
</testsuite></testsuites>`

test('reads nested suites, removes control characters and masks decoded secrets', () => {
  expect(parse(REPORT)).toEqual({
    tests: {
      passed: ['raft › elects', 'raft › retries'],
      skipped: ['raft › later', 'raft › disabled'],
      failed: [
        { name: 'raft › log › Log › a < b', message: 'not equal\nat log.go:7' },
        { name: 'raft › log › opens', message: 'key ***' },
      ],
    },
  })
})

test.each([
  ['<testsuite name="s" errors="1"><testcase name="a"/></testsuite>', 's › (suite)'],
  ['<testsuite name="s"><error/><testcase name="a"/></testsuite>', 's › (suite)'],
  ['<testsuites failures="2"><testcase name="a"/></testsuites>', '(suite)'],
  ['<testsuite><testcase name="a" status="fail"/></testsuite>', 'a'],
  ['<testsuite><testcase><skipped/><failure/></testcase></testsuite>', '(unnamed)'],
])('finds the failure in %s', (xml, name) => {
  expect(parse(xml)).toMatchObject({ tests: { failed: [{ name }] } })
})

test.each([
  ['is empty', ' \n'],
  ['is not well-formed XML (line 1', 'ok 1 - elects'],
  ['is not JUnit XML', '<html><testcase/></html>'],
  [
    'is not well-formed',
    '<!DOCTYPE t [<!ENTITY a "b">]><testsuite><testcase name="&a;"/></testsuite>',
  ],
  ['is not well-formed', '<testsuite><testcase/></testsuite><testsuite failures="1"/>'],
  ['is nested too deeply', '<testsuite>'.repeat(50_000)],
  ['has more than 100,000 tests', `<testsuite>${'<testcase/>'.repeat(100_001)}</testsuite>`],
])('reports a file that %s', (problem, xml) => {
  expect(parse(xml)).toEqual({ problem: expect.stringContaining(problem) })
})

test('long names are truncated but stay distinct', () => {
  const cases = ['a', 'b'].map((end) => `<testcase name="${'x'.repeat(900)}${end}"/>`)
  const result = parse(`<testsuite>${cases.join('')}</testsuite>`)
  const names = 'tests' in result ? result.tests.passed : []
  expect(new Set(names).size).toBe(2)
  expect(names[0]?.length).toBeLessThan(320)
})

test('no truncated file yields results', () => {
  for (let length = 0; length < REPORT.length; length++)
    expect(parse(REPORT.slice(0, length))).toHaveProperty('problem')
})

test('a damaged file never throws', async () => {
  const damage = fc.oneof(
    fc.string({ unit: 'binary-ascii' }),
    fc.constantFrom('&#xFFFFFFFF;', '<!--', ']]>', '<a __proto__="1"/>'),
  )
  await fc.assert(
    fc.property(fc.nat(REPORT.length), fc.nat(20), damage, (at, removed, text) => {
      const result = parse(REPORT.slice(0, at) + text + REPORT.slice(at + removed))
      expect(Object.keys(result)).toEqual([expect.stringMatching(/^(?:tests|problem)$/)])
    }),
    { numRuns: 500 },
  )
})
