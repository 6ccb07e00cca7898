import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { indexReads } from '../../../oracles/integrity/index-reads.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { TargetLost } from '../../../src/core/errors.js'
import { SCRATCH_DATABASE, statementsOf } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import type { ReferenceVariant } from '../../../src/triage/confirm/investigation.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { Findings } from '../../../src/triage/findings.js'
import { lyingTarget, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('variants', 1)

const { plan: QUERIES } = parseCase(
  'SELECT 7 AS a;\nSELECT abs(-5) AS b;\nSELECT 8 AS c;\n',
  'a.sql',
)

function replaceAbs(target: Target, replacement: () => string): Target {
  return mistakenTarget(target, (sql) => sql.replace('abs(', `${replacement()}(`))
}

/** Triages a plan completely, and returns its findings. */
async function triage(
  reference: Target,
  subject: Target,
  variant: Omit<ReferenceVariant, 'what'>,
  plan = QUERIES,
) {
  const sides = { reference, subject, profile: duckdb }
  const options = {
    settings: two.settings,
    oracles: [differential],
    known: new KnownDifferences([]),
    confirm: 1,
    reduceBudgetMs: 1,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [{ what: 'in another way', ...variant }],
  }
  const record = new Recorded()
  const findings = new Findings(sides, options, record)
  await findings.consider(await tryPlan(plan, sides, options.oracles, two.settings), FROM)
  while (await findings.next());
  return { failing: findings.count, all: record.findings }
}

const unoptimized = { path: 'optimizer', open: async () => two.honest } as const

test('reduces a wrong result of the optimizer and reports it as upstream', async () => {
  const reference = replaceAbs(two.reference, () => '')
  const { failing, all } = await triage(reference, two.honest, unoptimized)
  const { name } = reference.facts
  const targets = { subject: name, reference: `${name}:perturbed=optimizers` }
  expect(failing).toBe(0)
  expect(all).toMatchObject([{ status: 'confirmed', attribution: { blame: 'upstream', targets } }])
  expect(all.map((one) => statementsOf(one.case.plan).length)).toEqual([1])
})

test('does not blame the optimizer for nondeterminism, an error or a third result', async () => {
  let calls = 0
  const changing = replaceAbs(two.reference, () => `${++calls} * `)
  const failing = replaceAbs(two.reference, () => 'error')
  const third = replaceAbs(two.honest, () => '3 * ')
  for (const [reference, subject] of [
    [changing, two.honest],
    [failing, two.honest],
    [replaceAbs(two.reference, () => ''), third],
  ] as const)
    expect((await triage(reference, subject, unoptimized)).all).toEqual([])
})

test.each([
  ['the same wrong result', '', 0, 'upstream'],
  ['a different wrong result', '2 * ', 1, 'genuine'],
  ['the right result', 'abs', 1, 'genuine'],
  ['no response', undefined, 1, 'genuine'],
])('a lake client has %s on a healthy catalog server', async (_, replacement, count, blame) => {
  const reference = wrapWithOverrides(two.reference, {
    facts: { ...two.reference.facts, profile: 'ducklake' },
  })
  const open = async () => {
    if (replacement === undefined) throw new TargetLost('lab', 'it does not come up')
    return replaceAbs(two.honest, () => replacement)
  }
  const subject = replaceAbs(two.honest, () => '')
  const { failing, all } = await triage(reference, subject, { path: 'catalog', open })
  expect(failing).toBe(count)
  expect(all).toMatchObject([{ attribution: { blame } }])
})

/** Returns an internal error for the first `times` calls of abs. */
function failInternally(target: Target, times: number): Target {
  let left = times
  const message = 'INTERNAL Error: an index is out of range'
  return lyingTarget(target, (sql) =>
    sql.includes('abs(') && left-- > 0
      ? { kind: 'error', errorClass: 'internal', message }
      : undefined,
  )
}

test('confirms an upstream bug in a scratch case that builds an index', async () => {
  const text = `ATTACH ':memory:' AS \${db:store}; USE \${db:store};
    CREATE TABLE t (i INTEGER); CREATE INDEX x ON t (i); SELECT abs(i) FROM t;`
  const plan = { ...parseCase(text, 'a.sql').plan, features: [SCRATCH_DATABASE] }
  const reference = failInternally(two.reference, Infinity)
  const { all } = await triage(reference, two.honest, unoptimized, plan)
  expect(all).toMatchObject([{ status: 'confirmed', attribution: { blame: 'upstream' } }])
})

test('an internal error of the reference is upstream even if it does not recur', async () => {
  const { all } = await triage(failInternally(two.reference, 1), two.honest, unoptimized)
  expect(all).toMatchObject([{ status: 'flaky', attribution: { blame: 'upstream' } }])
})

test('an internal error is upstream only at the step where the reference has it too', async () => {
  const deleteRow = (table: string, keys: string) =>
    `BEGIN; CREATE TABLE ${table} (c INTEGER PRIMARY KEY); INSERT INTO ${table} VALUES (0); DELETE FROM ${table} USING (VALUES ${keys}); ROLLBACK;`
  const { plan } = parseCase(`${deleteRow('t', '(0), (0)')}\n${deleteRow('u', '(1)')}`, 'a.sql')
  const listFailedSteps = async (subject: Target) => {
    const sides = { reference: two.reference, subject, profile: duckdb }
    const { evidence, verdicts } = await tryPlan(plan, sides, [indexReads], two.settings)
    expect(evidence.upstreamFrom).toBe(3)
    return verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map((one) => one.stepIndex)
  }
  expect(await listFailedSteps(two.honest)).toEqual([])
  const doubling = mistakenTarget(two.honest, (sql) => sql.replace('(1)', '(1), (1)'))
  expect(await listFailedSteps(doubling)).toEqual([8])
})
