import type { Check, Plan, Step } from '../../src/building-blocks.js'
import {
  checkOf,
  defineContradictionOracle,
  extractCheckableQuery,
  sampleEvenly,
} from '../contradictions/contradiction-oracle.js'
import { aggregate, distinct, having, where } from './rules.js'

const ORACLE = 'partitioning'

/**
 * Each check scans the tables five times, so runs with a reference get only one check per forty
 * steps of a long file.
 */
const CHECKED_MIN = 6
const STEPS_PER_CHECK = 40

export const partitioning = defineContradictionOracle({
  name: ORACLE,
  summary:
    'The rows for which a condition is true, false and NULL add up to all rows, and a filter keeps exactly the true ones. Without a reference, this also covers HAVING, aggregates and DISTINCT.',
  rules: [where, having, distinct, aggregate],
  besideReference: buildFilterChecks,
})

/**
 * Checks a sample of the filters at the end of a plan. The checks hold for any rows, so their
 * timing does not matter.
 */
function buildFilterChecks({ steps }: Plan): readonly Check[] {
  const most = Math.max(CHECKED_MIN, steps.length / STEPS_PER_CHECK)
  // Parsing every query of a long file would take longer than the checks themselves.
  const read = sampleEvenly(steps.filter(mayHaveFilter), Math.max(100, most * 4))
  const questions = new Map<string, Check>()
  for (const { session, query } of read.flatMap((step) => extractCheckableQuery(step) ?? [])) {
    const question = where.question(query)
    const asked = { oracle: ORACLE, rule: where, query, after: steps.length, session }
    if (question) questions.set(question, checkOf({ ...asked, question }))
  }
  return sampleEvenly([...questions.values()], most)
}

function mayHaveFilter(step: Step): boolean {
  return step.kind === 'statement' && /\bwhere\b/i.test(step.statement.sql)
}
