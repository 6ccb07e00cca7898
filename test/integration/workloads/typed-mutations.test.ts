import { describe, expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import type { OptionalSyntax } from '../../../src/core/shared-sql.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { installDuckDB2 } from '../../duckdb-2.js'
import { listKinds, testSequentialPlans } from '../../unit/workloads/plan-rules.js'
import {
  checkOnGrowingSample,
  EVERYTHING,
  POSTGRES,
  printSql,
  sampleOf,
} from '../../unit/workloads/samples.js'
import { STATEMENT_KINDS } from '../../unit/workloads/statement-kinds.js'
import { listWalked } from './walk-steps.js'

const sample = sampleOf(typedMutations)

testSequentialPlans(typedMutations)

/** The kinds of statement that only the lists have, with the reason. */
const ONLY_LISTED: Readonly<Record<string, readonly string[]>> = {
  "a rename gives a database a name that the walk's sessions do not follow": ['ALTER DATABASE'],
  'OWNED BY is an internal error of DuckDB 1.5 once the guard has qualified its name': [
    'ALTER SEQUENCE',
  ],
  'a recursive view reads no table': ['CREATE RECURSIVE'],
}

test('the walk has every kind of statement of the inventory that has no excuse', () => {
  const { basics, listInventory } = getCaseList(typedMutations, EVERYTHING)
  const listed = new Set([...basics, ...(listInventory?.() ?? [])].flatMap(listKinds))
  const missing = [...listed].filter((kind) => !STATEMENT_KINDS['typed-mutations']?.includes(kind))
  expect(missing.sort()).toEqual(Object.values(ONLY_LISTED).flat().sort())
})

test('every form of write is generated', () => {
  expect(
    sample.findMissingForms([
      /MERGE INTO .* WHEN MATCHED .*THEN UPDATE/,
      /MERGE INTO .* WHEN MATCHED .*THEN DELETE/,
      /MERGE INTO .* WHEN NOT MATCHED .*THEN INSERT/,
      /MERGE INTO .* WHEN NOT MATCHED BY SOURCE/,
      /^INSERT .* ON CONFLICT .*DO NOTHING/m,
      /^INSERT .* ON CONFLICT .*DO UPDATE/m,
      /^INSERT OR REPLACE /m,
      /^INSERT OR IGNORE /m,
      /^UPDATE .* FROM \(/m,
      /^DELETE .* USING /m,
      /^((?:INSERT|UPDATE|DELETE) .*)\n\1$/m,
      /DEFAULT nextval\(/,
      /^BEGIN\n(?:(?!COMMIT|ROLLBACK).*\n)*(?:INSERT|UPDATE).*\n(?:(?!COMMIT|ROLLBACK).*\n)*ALTER TABLE/m,
    ]),
  ).toEqual([])
})

test.each(['INSERT', 'UPDATE', 'DELETE', 'MERGE', 'COPY', 'ALTER TABLE', 'ROLLBACK'])(
  'at least a quarter of the cases have %s',
  (kind) =>
    checkOnGrowingSample(100, (count) => {
      const having = sample.take(count).filter((plan) => listKinds(plan).includes(kind))
      expect(having.length).toBeGreaterThanOrEqual(count / 4)
    }),
)

const KEYS = /ON CONFLICT|INSERT OR |PRIMARY KEY|UNIQUE|REFERENCES|CHECK \(/

test.each([
  ['returning', /RETURNING/, KEYS],
  ['on-conflict', KEYS, /RETURNING/],
])('without %s, the other statements remain', (missing, skipped, kept) => {
  const without = sampleOf(typedMutations, { supports: (one) => one !== missing, maxSteps: 100 })
  const all = without.take(20).flatMap(listWalked)
  expect(all.filter(({ sql }) => skipped.test(sql))).toEqual([])
  const forms = [kept, /^UPDATE/m, /^DELETE/m, /^MERGE/m, /^COPY/m, /^ROLLBACK/m]
  expect(without.findMissingForms(forms)).toEqual([])
})

test('PostgreSQL gets the common writes, waiting writers and nothing that only DuckDB has', () => {
  const shared = sampleOf(typedMutations, POSTGRES)
  const wanted = [
    'upsert',
    'merge',
    'update-from',
    'alter-type',
    'index',
    'sequence',
    'concurrent-writers',
  ]
  expect(shared.findMissingFeatures(wanted)).toEqual([])
  const own =
    /TRY_CAST|INSERT OR |BY NAME|BY SOURCE|STRUCT\(|MAP\(|\w\[\d*\]|HUGEINT|MACRO|ATTACH|GENERATED|VARIABLE/
  expect(
    shared
      .take(30)
      .flatMap(listWalked)
      .filter(({ sql }) => own.test(sql)),
  ).toEqual([])
})

describe('newer syntax', () => {
  const FORMS: readonly (readonly [OptionalSyntax, RegExp])[] = [
    ['trigger', /\bTRIGGER\b/],
    ['write-in-cte', /WITH written AS/],
    ['nested-schema', /CREATE SCHEMA \$\{schema\}\./],
    ['secure-view', /SECURE VIEW/],
    ['setval', /setval\(/],
  ]

  test.for(FORMS)(
    "generates %s on the reference's DuckDB if both sides have it, and no other newer syntax",
    async ([name, form], { skip }) => {
      const library = await installDuckDB2(skip)
      const sql = { missingTypes: new Set<string>(), syntax: new Set([name]), library }
      const having = sampleOf(typedMutations, { ...EVERYTHING, sql })
      expect(having.findMissingForms([form])).toEqual([])
      const text = having.take(10).map(printSql).join('\n')
      expect(FORMS.filter(([other, its]) => other !== name && its.test(text))).toEqual([])
    },
  )

  test('is not generated for the bundled DuckDB', () => {
    const text = sample.take(100).map(printSql).join('\n')
    expect(FORMS.filter(([, form]) => form.test(text))).toEqual([])
  })
})

test('DEALLOCATE is never sent in a transaction, which may have failed', () => {
  const plans = sample.filter((plan) =>
    statementsOf(plan).some(({ sql }) => sql.startsWith('DEALLOCATE')),
  )
  const all = plans.take(2).flatMap(listWalked)
  expect(
    all.filter(({ sql, session, open }) => sql.startsWith('DEALLOCATE') && open.includes(session)),
  ).toEqual([])
})
