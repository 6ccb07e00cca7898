import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { History } from '../../../src/core/history.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Mismatch } from '../../../src/core/verdict.js'
import { ORACLES } from '../../../src/runner/registry.js'
import type { InvestigationResult } from '../../../src/triage/confirm/investigation.js'
import { buildFindingEvents } from '../../../src/triage/group/finding-events.js'

const PLAN: Plan = { sessions: [{ name: 'a', node: 'any' }], steps: [], features: [] }
const TARGET = { name: 'x', version: '', profile: 'duckdb', address: '', nodes: ['x'] }
const HISTORY: History = { target: TARGET, records: [], state: [] }
const MISMATCH: Mismatch = {
  kind: 'mismatch',
  mismatch: 'lost-commit',
  stepIndex: undefined,
  summary: 'a commit is lost',
  reference: '1',
  subject: '0',
  ignored: [],
}

/** Builds the result of investigating a mismatch whose minimal case is judged by the given oracle. */
function concludedBy(oracle: string): Extract<InvestigationResult, { kind: 'finding' }> {
  const one = {
    header: { finding: 'GE-00000001', oracle, kind: 'lost-commit' as const },
    plan: PLAN,
  }
  return {
    kind: 'finding',
    id: 'GE-00000001',
    oracle,
    signature: [],
    status: 'confirmed',
    seen: 1,
    of: 1,
    instead: [],
    reduction: undefined,
    tiers: undefined,
    reduceMs: 0,
    case: one,
    original: one,
    mismatch: MISMATCH,
    attribution: undefined,
    trial: { evidence: { plan: PLAN, reference: HISTORY, subject: HISTORY }, verdicts: [] },
  }
}

test('the record names the oracle that the case file names', () => {
  const events = buildFindingEvents(concludedBy('commit-order'), 'F1', { workload: 'w', index: 0 })
  const [opened] = events.filter((event) => event.type === 'finding-opened')
  const [closed] = events.filter((event) => event.type === 'finding-closed')
  expect(opened?.oracle).toBe('commit-order')
  expect(parseCase(closed?.case ?? '', 'a.case.sql').header.oracle).toBe(opened?.oracle)
})

test('oracles that name a commit or an invariant run before the state oracle', () => {
  const order = ORACLES.map(({ name }) => name)
  const state = order.indexOf('state')
  for (const name of ['commit-order', 'commit-protocol', 'differential', 'catalog-invariants'])
    expect(order.indexOf(name), name).toBeLessThan(state)
})
