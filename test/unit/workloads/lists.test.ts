import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { UsageError } from '../../../src/core/errors.js'
import {
  listCombinations,
  type Plan,
  SCRATCH_DATABASE,
  statementAt,
  statementsOf,
} from '../../../src/core/plan.js'
import { type OptionalSyntax, SYNTAX_PROBES } from '../../../src/core/shared-sql.js'
import { buildCaseList } from '../../../src/generate/combinations/case-list.js'
import { cross, type Entry, listEntries } from '../../../src/generate/combinations/combination.js'
import { dropUselessLists, getCaseList } from '../../../src/generate/combinations/sequence.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { selectWorkloads, WORKLOADS } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { splitStatements } from '../../../src/sql/split.js'
import { OPERATIONS } from '../../../workloads/ducklake-metadata/operations/all.js'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { FAMILIES } from '../../../workloads/typed-mutations/list/list.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { EVERYTHING, POSTGRES } from './samples.js'

const listBasics = (context = EVERYTHING) =>
  selectWorkloads(MAIN_WORKLOADS).flatMap((one) => getCaseList(one, context).basics)
const listNames = (plans: readonly Plan[]) =>
  plans.flatMap((plan) => [...listCombinations(plan).keys()].map(({ name }) => name))

const BASICS = listBasics()
const NAMES = listNames(BASICS)
const REST = getCaseList(typedMutations, EVERYTHING)
  .listRest(1)
  .map((build) => build())

test('the basics and smoke checks have at most 3,200 statements, also with the newest syntax', () => {
  const sql = {
    missingTypes: new Set<string>(),
    syntax: new Set(Object.keys(SYNTAX_PROBES) as OptionalSyntax[]),
  }
  const plans = [...listBasics({ ...EVERYTHING, sql }), ...buildSmokeChecks(() => true)]
  expect(
    plans.flatMap(statementsOf).flatMap((one) => splitStatements(one.sql)).length,
  ).toBeLessThanOrEqual(3200)
})

test('the basics have every entry of every table', () => {
  const entries = [
    ...FAMILIES.flatMap((list) => list(EVERYTHING).combinations.flatMap(({ parts }) => parts)),
    ...OPERATIONS,
  ]
  const used = new Set(NAMES.flatMap((name) => name.split(' / ')))
  const wanted = new Set(entries.map(({ name }) => name.replace(/^then /, '')))
  expect([...wanted].filter((name) => !used.has(name))).toEqual([])
})

test('every combination is listed once, under a name of its own', () => {
  const all = [...NAMES, ...listNames(REST)].sort()
  expect(all.filter((name, at) => name === all[at + 1])).toEqual([])
})

test('a new entry is crossed with the others, and is a basic where the subject supports it', () => {
  const writes = listEntries<Entry>({ old: {}, new: {} })
  const shapes = listEntries<Entry>({ keyed: { needs: ['on-conflict'] }, plain: {} })
  const combinations = cross(writes, shapes).map((parts) => ({
    parts,
    write: () => ({ lines: ['SELECT 1'] }),
  }))
  const full = buildCaseList([{ name: 'f', combinations }], EVERYTHING)
  expect(listNames(full.basics)).toEqual(['old / keyed', 'old / plain', 'new / keyed'])
  expect(listNames(full.listRest(1).map((build) => build()))).toEqual(['new / plain'])
  const limited = buildCaseList([{ name: 'f', combinations }], {
    ...EVERYTHING,
    supports: () => false,
  })
  expect(listNames(limited.basics)).toEqual(['old / plain', 'new / plain'])
  expect(limited.unsupported).toEqual([{ family: 'f', name: 'old / keyed' }])
})

test('no seed changes the steps of the basics, and listed and random cases take turns after them', () => {
  const { basics } = getCaseList(typedMutations, EVERYTHING)
  const take = (seed: bigint, index: number) =>
    planOfCase(typedMutations, EVERYTHING, { seed, index })
  expect(
    basics.every((plan, index) => [1n, 2n].every((seed) => take(seed, index).steps === plan.steps)),
  ).toBe(true)
  expect(listNames([take(1n, basics.length)])).toEqual([])
  const [one, other] = [1n, 2n].map((seed) => listNames([take(seed, basics.length + 1)]))
  expect(one).not.toEqual([])
  expect(one).not.toEqual(other)
})

test.each(['replication', 'large-writes', 'rare-statements'])(
  '%s lists a part of typed-mutations, unless both run',
  (name) => {
    const list = (...names: string[]) =>
      listNames(
        dropUselessLists(selectWorkloads(names)).flatMap(
          (one) => getCaseList(one, EVERYTHING).basics,
        ),
      )
    expect(list(name)).not.toEqual([])
    expect(list('typed-mutations')).toEqual(expect.arrayContaining(list(name)))
    expect(list(name, 'typed-mutations')).toEqual(list('typed-mutations'))
  },
)

test('no built-in workload has a special first plan', () => {
  expect(WORKLOADS.filter(({ firstPlan }) => firstPlan)).toEqual([])
})

test('a case changes nodes at most twice, and never while a transaction is open', () => {
  for (const plan of [...BASICS, ...REST].filter(({ sessions }) =>
    sessions.some(({ name }) => name === 'peer'),
  )) {
    const open = new Set<string>()
    let changes = 0
    for (const [at, { session, kind }] of plan.steps.entries()) {
      if ((session === 'peer') !== (changes % 2 === 1)) {
        changes += 1
        expect([...open]).toEqual([])
      }
      const sql = statementAt(plan, at)?.sql ?? ''
      if (/^(?:BEGIN|START)/.test(sql)) open.add(session)
      if (kind === 'close' || /(?:^|; )(?:COMMIT|ROLLBACK|END|ABORT)$/.test(sql))
        open.delete(session)
    }
    expect(changes).toBeLessThanOrEqual(2)
  }
})

test("in the server's own database, no combination scans rows after it has changed some", () => {
  const risky =
    /\b(?:UPDATE|DELETE FROM|TRUNCATE) .*(?:CREATE (?:UNIQUE )?INDEX|ADD PRIMARY KEY|SET NOT NULL| TYPE )/s
  const find = (plans: readonly Plan[]) =>
    plans.flatMap((plan) =>
      [...listCombinations(plan)].flatMap(([{ name }, steps]) =>
        risky.test(steps.map((at) => statementAt(plan, at)?.sql.slice(0, 500)).join()) ? name : [],
      ),
    )
  expect(find(REST)).not.toEqual([])
  expect(
    find([...BASICS, ...REST].filter(({ features }) => !features.includes(SCRATCH_DATABASE))),
  ).toEqual([])
})

test('PostgreSQL gets the combinations that it shares, and the others count as unsupported', () => {
  const { basics, unsupported } = getCaseList(typedMutations, POSTGRES)
  expect(listNames(basics)).toContain('update-key / composite key / autocommit')
  expect(unsupported.map(({ name }) => name)).toContain(
    'insert-or-replace / primary key / autocommit',
  )
})

test('a case file keeps the combinations', () => {
  for (const plan of BASICS) {
    const read = parseCase(printCase({ header: {}, plan }), 'listed.sql').plan
    expect(listCombinations(read)).toEqual(listCombinations(plan))
    expect(read.sessions).toEqual(plan.sessions)
  }
})

test.each([
  '',
  'a',
  'a {',
  'a {}',
  '{"family":"f","number":1,"steps":1}',
  'a {"family":"f","number":-1,"steps":1}',
])('@combination %s is an error in a case file, and a comment elsewhere', (value) => {
  const text = `-- @combination ${value}\nSELECT 1;`
  expect(() => parseCase(`-- goldeneye case 1\n${text}`, 'bad.sql')).toThrow(UsageError)
  expect(parseCase(text, 'plain.sql').plan.steps).toHaveLength(1)
})
