import { determinedBy, type Rows, splitStatements } from '../../src/building-blocks.js'
import { defineContradictionOracle } from '../contradictions/contradiction-oracle.js'
import type { Contradiction, Rule } from '../contradictions/rule.js'
import { compareRowsOf } from '../wire/same-rows.js'

/**
 * Settings that select different execution paths: more threads, different join and aggregate
 * algorithms, and any row order within operators.
 */
const PATHS = {
  threads: '2',
  preserve_insertion_order: 'false',
  nested_loop_join_threshold: '0',
  merge_join_threshold: '0',
  prefer_range_joins: 'true',
  perfect_ht_threshold: '0',
  late_materialization_max_rows: '0',
  index_scan_max_count: '0',
}

export const settings = defineContradictionOracle({
  name: 'settings',
  summary:
    'Without a reference: a query returns the same rows with optimizers disabled, and with different thread, join and ordering settings.',
  rules: [
    defineSettingsRule('optimizers', 'PRAGMA disable_optimizer', 'PRAGMA enable_optimizer'),
    defineSettingsRule(
      'paths',
      Object.entries(PATHS)
        .map(([name, value]) => `SET ${name} = ${value}`)
        .join('; '),
      Object.keys(PATHS)
        .map((name) => `RESET ${name}`)
        .join('; '),
    ),
  ],
})

function defineSettingsRule(name: string, set: string, reset: string): Rule {
  return {
    name,
    afterError: reset,
    says: ['these settings must not change what a query returns.'],
    // With its optimizers off, DuckDB 1.5.6 crashes on an ASOF join none of whose columns are used.
    // Without them, it also runs a comma join as a cross product.
    question: ({ sql, isDetermined, parts }) =>
      isDetermined &&
      !(name === 'optimizers' && parts?.isJoinedByCondition) &&
      !/\bASOF\b/i.test(sql)
        ? [sql, set, sql, reset].join(';\n')
        : undefined,
    wrongIn: (answers, question) => {
      const texts = splitStatements(question).map(({ text }) => text)
      const [sql = ''] = texts
      const [first, other] = [answers[0], answers[texts.lastIndexOf(sql)]]
      if (first?.kind !== 'rows') return undefined
      // With optimizers off, unused values may be evaluated, so any other error can be legitimate.
      if (other?.kind === 'error' && other.errorClass === 'internal')
        return {
          code: 'setting-causes-error',
          facts: { variant: name },
          summary: `a query fails with an internal error under different settings (${name})`,
          details: other.message,
        }
      return other?.kind === 'rows' ? findResultDifference(first, other, { sql, name }) : undefined
    },
  }
}

function findResultDifference(
  first: Rows,
  other: Rows,
  { sql, name }: { readonly sql: string; readonly name: string },
): Contradiction | undefined {
  const { rows, columns, ties } = determinedBy({ sql }, first)
  const isCut = ties?.cut.first || ties?.cut.last
  const asked = rows === 'ties' ? (isCut ? 'count' : 'bag') : rows === 'columns' ? 'none' : rows
  const { firstDifference: found } = compareRowsOf(first, other, { rows: asked, columns })
  if (!found) return undefined
  const what = found.mismatch === 'value' ? 'different values' : `a different ${found.mismatch}`
  const summary = `a query has ${what} under other settings (${name})`
  const facts = { variant: name, detail: found.mismatch }
  return {
    code: 'setting-changes-result',
    facts,
    summary,
    details: `${found.first}\nbecame\n${found.other}`,
  }
}
