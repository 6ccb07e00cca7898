import {
  type Check,
  type Evidence,
  isSuccess,
  type Plan,
  questionText,
  statement,
} from '../../src/building-blocks.js'
import type { Declaration } from './declarations.js'
import { listInForce } from './in-force.js'
import { defineIntegrityOracle } from './integrity-oracle.js'

const ORACLE = 'constraints'

export const constraints = defineIntegrityOracle({
  name: ORACLE,
  summary:
    'No committed row violates a key, NOT NULL, CHECK or foreign key that the subject accepted.',
  code: 'constraint-violated',
  describe: (kind) => `committed rows violate a ${kind} constraint`,
  listChecks,
  isValid,
})

/** Checks a constraint at the last step where it is in force, and also when it is added to existing rows. */
function listChecks(plan: Plan): readonly Check[] {
  const inForce = listInForce(plan, () => true)
  return [...new Set(inForce.flat())].flatMap((declared) => {
    const { kind: label, table: about, session, isAdded } = declared
    if (label === 'index') return []
    const first = inForce.findIndex((list) => list.includes(declared))
    const last = inForce.findLastIndex((list) => list.includes(declared))
    const check = {
      oracle: ORACLE,
      label,
      about,
      session,
      statement: statement(buildQuery(declared)),
    }
    return [...new Set([isAdded ? first : last, last])].map((after) => ({ ...check, after }))
  })
}

function isValid({ after, session, statement: sent }: Check, { plan, subject }: Evidence): boolean {
  const inForce = listInForce(plan, (index) => {
    const outcomes = subject.records[index]?.outcomes ?? []
    return outcomes.length > 0 && outcomes.every(isSuccess)
  })
  return (inForce[after] ?? []).some(
    (one) => one.session === session && buildQuery(one) === sent.sql,
  )
}

function buildQuery(declaration: Declaration): string {
  const sql = `SELECT count(*) AS violations FROM ${buildViolations(declaration)} HAVING count(*) > 0`
  return questionText(
    { oracle: ORACLE, rule: declaration.kind },
    ['Returns a row only if the constraint is violated.'],
    sql,
  )
}

function buildViolations({ kind, table, terms, parent }: Declaration): string {
  if (kind === 'check') return `${table} WHERE NOT ${terms[0]}`
  if (kind === 'not-null')
    return `${table} WHERE ${terms.map((term) => `${term} IS NULL`).join(' OR ')}`
  const present = terms.map((term) => `${term} IS NOT NULL`).join(' AND ')
  if (!parent)
    return `(SELECT 1 FROM ${table} WHERE ${present} GROUP BY ${terms.join(', ')} HAVING count(*) > 1) AS duplicates`
  const matches = terms
    .map((term, at) => `parent.${parent.terms[at]} = child.${term}`)
    .join(' AND ')
  return `${table} AS child WHERE ${present} AND NOT EXISTS (SELECT 1 FROM ${parent.table} AS parent WHERE ${matches})`
}
