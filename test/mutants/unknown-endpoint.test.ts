import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { clock, nextScope } from '../../src/config/surroundings.js'
import { parseTargetSpec } from '../../src/config/target-spec.js'
import type { Plan } from '../../src/core/plan.js'
import { statement } from '../../src/core/statement.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import type { TrialSettings } from '../../src/execute/both-sides/trial-settings.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { type MutantName, NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'

/** One value of each type that clients parse. Each is selected in its own statement. */
const VALUES = [
  '42::INTEGER',
  '2.5::DOUBLE',
  "'-infinity'::DOUBLE",
  'true',
  '7.50::DECIMAL(8,2)',
  "DATE '2031-02-03'",
  "TIMESTAMP '2031-02-03 04:05:06'",
  '[3, 4]::INTEGER[]',
  'INTERVAL (40) DAY + INTERVAL 5 MONTH',
  "UUID '0b0f5d3c-4b4f-4f6e-9d7c-1a2b3c4d5e6f'",
]

const QUERIES = VALUES.map((value) => statement(`SELECT ${value} AS v`))
const EXTENDED = statement('SELECT 9.25::DECIMAL(6,2) AS v', { delivery: 'extended' })
const ERRORS = ['FROM no_such_table', 'SELECT', "SELECT CAST('duck' AS INTEGER)"].map((sql) =>
  statement(sql),
)

const PLAN: Plan = {
  sessions: [{ name: 'a', node: 'any' }],
  steps: [...QUERIES, EXTENDED, ...ERRORS].map((one) => ({
    kind: 'statement',
    session: 'a',
    statement: one,
  })),
  features: [],
}

const settings: TrialSettings = { timeoutMs: 30_000, nowNs: clock.nowNs, nextScope }

let lab: Lab
let opened: OpenedSides
beforeAll(async () => {
  lab = await startLab({ nodes: 1 })
  const [node] = lab.endpoints
  const url = `postgres://goldeneye@${node?.host}:${node?.port}/lab?sslmode=disable`
  const specs = {
    reference: parseTargetSpec('duckdb', '--reference'),
    subject: parseTargetSpec(url, '--subject'),
  }
  opened = await openSides({ ...specs, passwords: new Map() }, () => {})
})
afterAll(async () => {
  await opened.close()
  await lab.close()
})

async function verdictOf(mutant?: MutantName) {
  await lab.mutate(mutant === undefined ? NO_MUTATIONS : new Set([mutant]))
  const { profile, reference, subject } = opened.sides
  const options = { scope: nextScope(), settings, oracles: [], profile }
  const histories = {
    reference: await executeOnTarget(PLAN, reference, options),
    subject: await executeOnTarget(PLAN, subject, options),
  }
  return differential.judge({ plan: PLAN, ...histories }, profile)
}

describe('an endpoint without a profile is compared as its clients read it', () => {
  test('a healthy server passes, and checks that need a profile are listed as skipped', async () => {
    expect(opened.sides.profile.types.size).toBe(0)
    const verdict = await verdictOf()
    expect(verdict).toMatchObject({ kind: 'agree' })
    expect(verdict.ignored.map(({ because }) => because).join()).toContain(
      'goldeneye probe profile',
    )
  })

  test.each([
    ['every-oid-zero', 'type', 'column v has the wrong type: clients read text'],
    ['every-oid-int8', 'type', 'column v has the wrong type: clients read int8'],
    ['every-oid-text', 'type', 'column v has the wrong type: clients read text'],
    ['precision-not-described', 'type', 'it has lost its precision'],
    ['list-in-brackets', 'value', 'node-postgres reads an empty list'],
    ['timestamp-with-t', 'value', 'node-postgres reads null'],
    ['boolean-as-word', 'value', 'psycopg without its C extension reads False'],
    ['decimal-zeros-lost', 'value', "node-postgres reads '7.5'"],
    ['infinity-as-inf', 'value', 'node-postgres reads NaN'],
    ['interval-with-months', 'value', 'node-postgres reads {"months":5}'],
    ['one-sqlstate', 'error-class', 'P0001 for catalog and conversion'],
    ['errors-as-not-supported', 'error-class', 'SQLSTATE 0A000 marks'],
  ] as const)('%s is a difference of kind %s: %s', async (mutant, mismatch, summary) => {
    const verdict = await verdictOf(mutant)
    expect(verdict).toMatchObject({ mismatch, summary: expect.stringContaining(summary) })
  })
})
