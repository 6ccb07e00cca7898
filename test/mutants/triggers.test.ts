import { expect, test } from 'vitest'
import { printCase } from '../../src/cases/case-file.js'
import { type Plan, statementsOf } from '../../src/core/plan.js'
import type { WorkloadContext } from '../../src/core/workload.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { CATALOGS } from '../../src/mutants/catalogs.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { QUERIES } from '../../src/mutants/queries.js'
import { STORAGE } from '../../src/mutants/storage.js'
import { WRITES } from '../../src/mutants/writes.js'
import { selectWorkloads } from '../../src/runner/registry.js'
import { splitStatements } from '../../src/sql/split.js'
import { postgres } from '../../src/targets/profile/postgres.js'

// Does a generator reach the statements that trigger a mutant? The other tests here show that the oracles
// then detect it, and bench/mutants.ts measures both together.

/** A search ends when it has found every trigger, so this only limits a failing test. */
const PLANS_MAX = 500

type Trigger = readonly [
  MutantName,
  (plan: { sql: readonly string[]; text: () => string }) => boolean,
]

/** A mutant that rewrites SQL is triggered by any statement that it changes. */
function listRewrites(mutants: Readonly<Record<string, object>>): readonly Trigger[] {
  return Object.entries(mutants).flatMap(([name, mutant]): Trigger[] => {
    const { rewrite } = mutant as { rewrite?: (sql: string) => string }
    return rewrite
      ? [[name as MutantName, ({ sql }) => sql.some((one) => rewrite(one) !== one)]]
      : []
  })
}

/** The patterns are searched in the plan's case file, which also has its protocol modes and parameters. */
function listPatterns(patterns: Partial<Record<MutantName, RegExp>>): readonly Trigger[] {
  return Object.entries(patterns).map(([name, pattern]) => [
    name as MutantName,
    ({ text }) => pattern.test(text()),
  ])
}

const TRIGGERS: Readonly<Record<string, readonly Trigger[]>> = {
  queries: [
    ...listRewrites(QUERIES),
    ...listPatterns({
      'any-value-of-another-group': /\bany_value\(/,
      'names-in-small-letters': /\bAS "[^"]*[A-Z]/,
    }),
  ],
  'typed-mutations': [
    ...listRewrites(WRITES),
    ...listPatterns({
      'generated-column-not-updated': /GENERATED ALWAYS[\s\S]*^UPDATE /m,
      'conflict-counts-all-rows': /ON CONFLICT.*DO NOTHING;/,
      'returning-not-counted': /^(?:INSERT|UPDATE|DELETE).* RETURNING /m,
      'commented-begin-ignored': /^-- @spelling leading-comment\n(?:--.*\n)*BEGIN/m,
      'copy-in-null-is-n': /FROM STDIN[\s\S]*\\N/,
      'copy-in-binary-null-is-zero': /^-- @data hex 5047434f5059\w*ffffffff\w/m,
      'volatile-per-node': /^-- @volatile [\s\S]*\b(?:now|random|uuid)\(\)/m,
    }),
  ],
  'ducklake-metadata': [
    ...listRewrites(CATALOGS),
    ...listPatterns({
      'delete-file-lost': /INSERT INTO \S+ducklake_delete_file/,
      'now-moves-in-batch':
        /^-- @volatile snapshot_time[\s\S]*ducklake_snapshot VALUES \(\d+, NOW\(\)/im,
      'end-lost-on-follower': /SET end_snapshot\s*=/,
      'tag-list-short': /\(\s*SELECT LIST\s*\(/i,
      'changes-list-short': /STRING_AGG\s*\(\s*changes_made/i,
      'probe-fails-transaction': /^BEGIN(?:(?!^COMMIT|^ROLLBACK)[\s\S])*?^-- @expect catalog/m,
      'no-copy': /^-- @delivery copy|^COPY /m,
    }),
  ],
  'attach-storm': [...listRewrites(STORAGE), ...listPatterns({ 'alias-leaks': /^USE /m })],
  types: listPatterns({
    'array-null-unquoted': /\[[^\]]*'+NULL'+/,
    'plus-inf': /'-?inf(?:inity)?'/i,
    'negative-zero-lost': /'-0(?:\.0)?'/,
    'nan-as-null': /'nan'/i,
    'hugeint-as-double': /170141183460469231731687303715884105727/,
    'ubigint-as-bigint': /18446744073709551615/,
    'zero-timestamp-empty': /0001-01-01 00:00:00/,
    'microseconds-dropped': /:\d\d\.\d{5}[1-9]/,
    'timestamp-ns-truncated': /:\d\d\.\d{8}[1-9]/,
    'interval-month-as-days': /\d months?/,
    'bc-year-off': /\(BC\)/,
    'time-24-wraps': /'24:00:00'/,
    'blob-cut-at-nul': /\\x00/,
    'varchar-cut-at-nul': /chr\(0\)|a(?:\0|\\(?:0+|u0000|x00))b/,
    'list-nulls-dropped': /\[[^\]]*\bNULL\b/,
    'numeric-weight-wrong': /results=binary/,
    'int8-parameter-reversed': /params=binary/,
    'copy-out-unescaped': /^-- @delivery copy/m,
  }),
  deliveries: listPatterns({
    'portal-page-repeats': /fetch=\d/,
    'prepared-keeps-first-answer': /^-- @delivery prepared.*\n(?:--.*\n)*(SELECT .*)\n[\s\S]*^\1$/m,
  }),
  'protocol-states': listPatterns({
    'cancel-hits-next-statement': /^-- @cancel /m,
    'cancelled-as-complete': /cancel=\d/,
    'error-skips-nothing': /^-- @delivery pipeline/m,
    'stale-plan-after-ddl':
      /^-- @delivery prepared[\s\S]*^ALTER TABLE \S+ ADD[\s\S]*^-- @delivery prepared/m,
  }),
  drivers: listPatterns({
    'names-cut': /\w{64}/,
    'backslash-n-as-null': /\\N/,
    'temporary-tables-stay': /CREATE TEMP/,
  }),
  'rare-statements': listPatterns({
    'explain-executes': /^EXPLAIN (?:INSERT|UPDATE|DELETE)/m,
    'deallocate-ignored': /^DEALLOCATE[\s\S]*^EXECUTE/m,
    'variables-lost': /^SET VARIABLE[\s\S]*getvariable/m,
  }),
  'large-results': listPatterns({
    'answer-cut-at-65535-rows': /\b65536\b/,
    'cell-cut-at-1-mib': /\b10485(?:7[7-9]|[89]\d)\b/,
  }),
  introspection: listPatterns({
    'catalog-column-missing': /pgjdbc getColumns/,
    'catalog-keeps-dropped-table': /^DROP TABLE[\s\S]*catalog query tables/m,
  }),
  'protocol-robustness': listPatterns({
    'unknown-format-as-text': /@protocol invalid bind-(?:result-)?format-unknown/,
    'protocol-error-ends-sessions': /@protocol invalid bind-too-few-parameters/,
  }),
}

function listUnreached(
  name: string,
  triggers: readonly Trigger[],
  supports: WorkloadContext['supports'],
) {
  const [workload] = selectWorkloads([name])
  const context = { supports, maxSteps: 80 }
  let unreached = triggers
  for (let index = 0; workload && index < PLANS_MAX && unreached.length > 0; index += 1) {
    const plan = readPlan(planOf(workload, context, caseSeed(1n, name, index)))
    unreached = unreached.filter(([, isTriggered]) => !isTriggered(plan))
  }
  return unreached.map(([mutant]) => mutant)
}

function readPlan(plan: Plan) {
  const sql = statementsOf(plan).flatMap((one) => splitStatements(one.sql).map(({ text }) => text))
  let text: string | undefined
  return { sql, text: () => (text ??= printCase({ header: {}, plan })) }
}

test.each(Object.entries(TRIGGERS))('%s reaches the triggers of its mutants', (name, triggers) => {
  expect(listUnreached(name, triggers, () => true)).toEqual([])
})

const ON_POSTGRES: readonly MutantName[] = [
  ...(['insert-loses-last-row', 'update-applied-twice', 'delete-using-ignores-condition'] as const),
  ...(['merge-condition-ignored', 'conflict-condition-ignored', 'default-drawn-twice'] as const),
  'foreign-key-not-held',
]

test('typed-mutations also reaches triggers in the SQL that PostgreSQL shares', () => {
  const triggers = listRewrites(WRITES).filter(([name]) => ON_POSTGRES.includes(name))
  expect(triggers).toHaveLength(ON_POSTGRES.length)
  expect(
    listUnreached('typed-mutations', triggers, (one) => postgres.capabilities.has(one)),
  ).toEqual([])
})
