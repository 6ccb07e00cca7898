import { expect, test } from 'vitest'
import { compareGates } from '../../../../src/report/gate/compare.js'
import { renderGatePage } from '../../../../src/report/gate/page.js'
import { buildGateRecord, type GateCommand } from '../../../../src/report/gate/record.js'

function buildCommand(again: string, { passed = '', failed = '', skipped = '' }): GateCommand {
  const tests = {
    passed: [...passed],
    skipped: [...skipped],
    failed: [...failed].map((name) => ({ name, message: '' })),
  }
  const shell = { seed: '1', output: '', junit: { file: 'out.xml', tests } }
  return { again, exitCode: failed ? 1 : 0, elapsedMs: 1, conclusion: '', shell }
}

function buildGate(...commands: GateCommand[]) {
  const exitCode = Math.max(0, ...commands.map((command) => command.exitCode))
  const facts = {
    tool: '1',
    platform: '',
    startedAt: '2026-01-01T00:00:00Z',
    elapsedMs: 1,
    images: {},
  }
  return buildGateRecord({ ...facts, groups: [{ name: 'own', exitCode, commands }] })
}

test('names the tests that changed, even in a group that already failed', () => {
  const before = buildGate(buildCommand('make', { passed: 'abc', failed: 'de' }))
  const after = buildGate(buildCommand('make', { passed: 'd', failed: 'ae', skipped: 'b' }))
  expect(compareGates(before, after)).toEqual({
    worse: [
      'own: make: now fails: a',
      'own: make: now skipped: b',
      'own: make: executed 3 tests, down from 5',
    ],
    other: ['own: make: now passes: d', 'own: make: no longer reported: c'],
  })
})

test('reordered commands, an edited command and a renamed test are not regressions', () => {
  const lint = buildCommand('lint', { failed: 'x' })
  const before = buildGate(lint, buildCommand('make', { passed: 'a' }))
  expect(compareGates(before, buildGate(buildCommand('make -j', { passed: 'b' }), lint))).toEqual({
    worse: [],
    other: ['own: make -j: replaces make', 'own: make -j: no longer reported: a'],
  })
})

test('a removed command is a regression, and so is one that fails next to an old failure', () => {
  const [lint, make] = [
    buildCommand('lint', { failed: 'x' }),
    buildCommand('make', { passed: 'a' }),
  ]
  expect(compareGates(buildGate(lint, make), buildGate(lint)).worse).toEqual([
    'own: make: was not run',
  ])
  expect(
    compareGates(buildGate(lint, make), buildGate(lint, { ...make, exitCode: 3 })).worse,
  ).toEqual(['own: make: passed before, now: inconclusive'])
})

test('the page escapes everything that a command controls', () => {
  const tag = (where: string) => `<img ${where}>`
  const tests = {
    passed: [],
    skipped: [tag('skipped')],
    failed: [{ name: tag('name'), message: tag('message') }],
  }
  const shell = { seed: '1', output: tag('output'), junit: { file: tag('file'), tests } }
  const gate = buildGate({
    again: tag('again'),
    conclusion: tag('conclusion'),
    exitCode: 1,
    elapsedMs: 1,
    shell,
  })
  const page = renderGatePage(gate, 1, { file: 'old.json', ...compareGates(buildGate(), gate) })
  expect(page).not.toContain('<img')
  for (const where of ['skipped', 'name', 'message', 'output', 'file', 'again', 'conclusion'])
    expect(page).toContain(`&lt;img ${where}&gt;`)
})
