import { describe, expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import type { OptionalSyntax } from '../../../src/core/shared-sql.js'
import { SIZES } from '../../../src/generate/dimensions/sizes.js'
import { listStatementKinds } from '../../../src/sql/statement-kind.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { listForeignSchemas, listKinds, testSequentialPlans } from './plan-rules.js'
import { checkOnGrowingSample, EVERYTHING, listSql, printSql, sampleOf } from './samples.js'
import { countBatched, hasMebibyteValue, listExtremeSizes } from './sizes.js'

const sample = sampleOf(typedMutations)
const PLAN_COUNT = 300

testSequentialPlans(typedMutations)

/** Listed here because workloads/features.ts loses a feature when its generator does. */
const STATEMENT_FEATURES = [
  ...['insert', 'insert-select', 'insert-by-name', 'insert-or-ignore', 'insert-or-replace'],
  ...['on-conflict-nothing', 'on-conflict-update', 'returning', 'write-with-cte'],
  ...['update', 'update-from', 'update-tuple', 'update-row', 'key-update'],
  ...['delete', 'delete-using', 'truncate', 'merge', 'merge-by-source', 'merge-shorthand'],
  ...['copy-in-text', 'copy-in-csv', 'copy-in-binary', 'copy-options', 'copy-out-old-syntax'],
  ...['create-table', 'create-table-as', 'table-replaced', 'drop-table', 'rename-table'],
  ...['add-column', 'drop-column', 'rename-column', 'add-primary-key', 'comment'],
  ...['alter-type', 'alter-default', 'alter-not-null', 'alter-struct-field'],
  ...['index', 'unique-index', 'drop-index', 'schema', 'drop-schema', 'drop-object'],
  ...['sequence', 'user-type', 'macro', 'view', 'rename-object', 'commit', 'rollback'],
  ...['filter', 'index-lookup', 'null-order', 'aggregate', 'group-by', 'generated-query', 'echo'],
  ...['checkpoint', 'reopen', 'wal-replay', 'parquet-round-trip', 'database-copied'],
  ...['prepare-in-sql', 'explained-changes', 'described-table', 'variables'],
]

test('every form of statement is generated', () => {
  expect(typedMutations.features).toEqual(expect.arrayContaining(STATEMENT_FEATURES))
  expect(
    sample.findMissingForms([
      /^MERGE INTO .* WHEN MATCHED .*THEN UPDATE/im,
      /^MERGE INTO .* WHEN MATCHED .*THEN DELETE/im,
      /^MERGE INTO .* WHEN NOT MATCHED .*THEN INSERT/im,
      /^MERGE INTO .* WHEN NOT MATCHED BY SOURCE/im,
      /^INSERT .* ON CONFLICT .*DO NOTHING/im,
      /^INSERT .* ON CONFLICT .*DO UPDATE/im,
      /^UPDATE .* FROM /im,
      /^DELETE .* USING /im,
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
  const texts = without.take(100).flatMap(listSql)
  expect(texts.filter((sql) => skipped.test(sql))).toEqual([])
  const forms = [kept, /^UPDATE/m, /^DELETE/m, /^MERGE/m, /^COPY/m, /^ROLLBACK/m]
  expect(without.findMissingForms(forms)).toEqual([])
})

test('no column is added with a default that invalidates the database of DuckDB 1.5.6', () => {
  const addsDefault = (sql: string) => / ADD .* DEFAULT /.test(sql)
  const plans = sample.filter((plan) => listSql(plan).some(addsDefault)).take(40)
  const added = [...plans, ...sample.take(PLAN_COUNT)].flatMap(listSql).filter(addsDefault)
  expect(added.filter((sql) => /(?:\]|(?:STRUCT|MAP)\(.*\)) DEFAULT /.test(sql))).toEqual([])
})

test('an index is built over deleted rows only in a scratch database', () =>
  checkOnGrowingSample(PLAN_COUNT, (count) => {
    const pattern =
      /^(?:DELETE FROM|UPDATE|MERGE INTO) (\w+) [\s\S]*^(?:CREATE.* INDEX \w+ ON \1 |ALTER TABLE \1 ADD (?:CONSTRAINT|PRIMARY))/m
    const risky = sample.take(count).filter((plan) => pattern.test(printSql(plan)))
    expect(risky.length).toBeGreaterThan(0)
    expect(risky.filter(({ features }) => !features.includes('scratch-database'))).toEqual([])
  }))

test('at least 5% of the cases have several transactions that run DDL after their own writes', () =>
  checkOnGrowingSample(PLAN_COUNT, (count) => {
    const repeating = sample.take(count).filter((plan) => {
      const transactions = printSql(plan).match(/^BEGIN$[\s\S]*?^(?:COMMIT|ROLLBACK)$/gm) ?? []
      const migrations = transactions.filter((text) =>
        /^(?:INSERT|UPDATE|DELETE)[\s\S]*^(?:ALTER TABLE|CREATE.* INDEX)/m.test(text),
      )
      return plan.features.includes('scratch-database') && migrations.length >= 3
    })
    expect(repeating.length).toBeGreaterThanOrEqual(count / 20)
  }))

test('a correlated subquery qualifies its outer column, which the inner table may also have', () =>
  checkOnGrowingSample(PLAN_COUNT, (count) => {
    const texts = sample.take(count).flatMap(listSql)
    const links = texts.flatMap((sql) => sql.match(/\bq\.c\d+ [=<] (?:\w+\.)?c\d+/g) ?? [])
    expect(links.length).toBeGreaterThan(20)
    expect(links.filter((link) => / c\d+$/.test(link))).toEqual([])
  }))

test('an emptied table mostly gets new rows before the next update or delete', () =>
  checkOnGrowingSample(PLAN_COUNT, (count) => {
    const next = sample.take(count).flatMap((plan) => {
      const writes = listSql(plan).filter((sql) =>
        /^(?:INSERT INTO|UPDATE|DELETE FROM|TRUNCATE(?: TABLE)?) t0\b/.test(sql),
      )
      return writes.filter((_, at) => /^(?:TRUNCATE|DELETE FROM t0$)/.test(writes[at - 1] ?? ''))
    })
    const inserts = next.filter((sql) => sql.startsWith('INSERT'))
    expect(inserts.length / next.length).toBeGreaterThan(0.6)
  }))

describe('objects', () => {
  test.each(['SCHEMA', 'SEQUENCE', 'TYPE', 'MACRO', 'VIEW'])(
    'a %s is created in a transaction, and created again after a DROP',
    (kind) => {
      const inTransaction = new RegExp(`^BEGIN\n(?:(?!COMMIT|ROLLBACK).*\n)*CREATE ${kind} `, 'm')
      const again = new RegExp(
        `^DROP ${kind} (?:IF EXISTS )?(\\S+)\\s[^]*^CREATE ${kind} \\1`,
        'im',
      )
      expect(sample.findMissingForms([inTransaction, again])).toEqual([])
    },
  )

  test.each([
    /DEFAULT nextval\(/,
    /OWNED BY/,
    /ENUM \(SELECT/,
    /RECURSIVE VIEW/,
    /ALTER VIEW .* RENAME/,
    /VIEW .* FROM view\d/,
    /, \(p0, p1\) AS/,
    /AS TABLE SELECT/,
    /\bSEQUENCE\d/,
    /INDEX I\d/,
    /LIKE '\\/,
  ])('cases contain %s', (form) => {
    expect(sample.findMissingForms([form])).toEqual([])
  })

  test('every schema belongs to its case, even without the guard', () => {
    expect(sample.take(2 * PLAN_COUNT).flatMap(listForeignSchemas)).toEqual([])
  })
})

describe('dimensions', () => {
  const countSizes = ({ features }: Plan) =>
    SIZES.filter(({ name }) => features.includes(name)).length

  test('combine, except for two sizes', () => {
    expect(Math.max(...sample.take(PLAN_COUNT).map(countSizes))).toBe(1)
    const names = ['volatile-values', 'repetition', 'session-changes', 'rare-forms']
    expect(sample.findMissing(names, (plan) => (countSizes(plan) ? plan.features : []))).toEqual([])
  })

  test('a saved case keeps its pause, and few cases have one', async () => {
    const listPauses = (plan: Plan) => statementsOf(plan).flatMap(({ wire }) => wire?.idleMs ?? [])
    for (const plan of sample.withFeatures('pause').take(8)) {
      expect(listPauses(plan)).toHaveLength(1)
      const saved = parseCase(printCase({ header: {}, plan }), 'a.sql').plan
      expect(listPauses(saved)).toEqual(listPauses(plan))
    }
    await checkOnGrowingSample(PLAN_COUNT, (count) => {
      const idle = sample.take(count).filter(({ features }) => features.includes('pause'))
      expect(idle.length).toBeLessThan(count / 15)
    })
  })

  // test/integration/workloads/dimensions.test.ts shows that each of these reveals a server bug.
  test.each([
    ['long-literal', /'[\d ]{4001,}'[\s\S]*^SELECT .*md5\(w\)/m],
    ['parameter-list', /^INSERT .*\$128::[\s\S]*^SELECT /m],
    ['long-batch', /^(?:UPDATE [^;\n]*; ){32}[\s\S]*^SELECT .*md5\(w\)/m],
    ['identical-write', /^(INSERT .*)\n\1$/m],
    ['volatile-write', /CAST\((?:now|random)\(\) AS[\s\S]*^SELECT .*\bv IS NULL/m],
    ['reconnect', /^CREATE TEMPORARY TABLE (own\d+) [\s\S]*^SELECT x FROM \1$/m],
  ])('a case with %s has the trigger of its bug, and a later read', (feature, trigger) => {
    const list = (plan: Plan) => (trigger.test(printSql(plan)) ? plan.features : [])
    expect(sample.findMissing([feature], list)).toEqual([])
  })

  test('the largest sizes include a 1 MiB value, but none that can stall an ordinary server', () => {
    const missing = sample.findMissing(['value', 'batch'], (plan) => {
      expect(listExtremeSizes(plan)).toEqual([])
      return [hasMebibyteValue(plan) && 'value', countBatched(plan) > 256 && 'batch'].map(String)
    })
    expect(missing).toEqual([])
  })

  test('naming large-writes too does not change the cases with the largest sizes', () => {
    const extreme = sampleOf(typedMutations, { ...EVERYTHING, hasExtremeSizes: true })
    const largest = sample.filter((plan) => countBatched(plan) > 256).at(0)
    let index = 0
    while (sample.at(index) !== largest) index += 1
    expect(extreme.at(index)).toEqual(largest)
  })
})

describe('newer syntax', () => {
  const FORMS: readonly (readonly [OptionalSyntax, RegExp])[] = [
    ['trigger', /\bTRIGGER\b/],
    ['write-in-cte', /WITH written AS/],
    ['nested-schema', /CREATE SCHEMA \$\{schema\}\./],
    ['secure-view', /SECURE VIEW/],
    ['setval', /setval\(/],
  ]

  test.each(FORMS)(
    'generates %s if both sides have it, and no other newer syntax',
    (name, form) => {
      const sql = { missingTypes: new Set<string>(), syntax: new Set([name]) }
      const having = sampleOf(typedMutations, { ...EVERYTHING, sql })
      expect(having.findMissingForms([form])).toEqual([])
      const text = having.take(30).map(printSql).join('\n')
      expect(FORMS.filter(([other, its]) => other !== name && its.test(text))).toEqual([])
    },
  )

  test('is not generated for the bundled DuckDB', () => {
    const text = sample
      .take(2 * PLAN_COUNT)
      .map(printSql)
      .join('\n')
    expect(FORMS.filter(([, form]) => form.test(text))).toEqual([])
  })
})

test('DEALLOCATE is never sent in a transaction, which may have failed', () => {
  const plans = sampleOf(typedMutations).filter((plan) => /^DEALLOCATE/m.test(printSql(plan)))
  for (const { steps, sessions } of plans.take(10))
    for (const { name } of sessions) {
      const kinds = steps
        .filter((step) => 'session' in step && step.session === name)
        .flatMap((step) =>
          step.kind === 'statement' ? listStatementKinds(step.statement.sql) : step.kind,
        )
      expect(kinds.join()).not.toMatch(/BEGIN(?:(?!COMMIT|ROLLBACK|close).)*DEALLOCATE/)
    }
})

test('no EXECUTE is repeated after DEALLOCATE, because a prepared one would crash DuckDB', () => {
  const plans = sampleOf(typedMutations).filter((plan) => /^DEALLOCATE/m.test(printSql(plan)))
  for (const plan of plans.take(10))
    expect(printSql(plan)).not.toMatch(/^(EXECUTE .*)\nDEALLOCATE .*\n\1$/m)
})
