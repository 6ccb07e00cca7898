import { OID_PLACEHOLDER, parseCatalogQuery } from '../core/catalog-query.js'
import type { StepRecord } from '../core/history.js'
import type { Reply } from '../core/outcome.js'
import { type Plan, type Step, statementAt } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import { maskOtherNames } from './other-names.js'
import { withhold } from './replies.js'

interface Position {
  readonly plan: Plan
  readonly stepIndex: number
  readonly records: readonly StepRecord[]
}

/**
 * Sends a step. A catalog query first gets the OID that its call looked up, and its response loses
 * all names that are not the case's.
 */
export async function sendWithCatalogLookup(
  position: Position,
  send: (step: Step | undefined) => Promise<Reply>,
): Promise<Reply> {
  const { plan, stepIndex, records } = position
  const step = plan.steps[stepIndex]
  const query = parseCatalogQuery(statementAt(plan, stepIndex))
  if (!query || step?.kind !== 'statement') return send(step)
  const statement = bindOid(step.statement, findOid(position))
  if (statement) return maskOtherNames(await send({ ...step, statement }), plan)
  const message = `${query.call} needs the table's OID, which its first query did not return`
  return withhold(message, records.findLast(({ session }) => session === step.session)?.status)
}

/** Searches only the current call, because an earlier OID may belong to a table that no longer exists. */
function findOid({ plan, stepIndex, records }: Position): string | undefined {
  const own = parseCatalogQuery(statementAt(plan, stepIndex))
  for (let at = stepIndex - 1; at >= 0; at -= 1) {
    const query = parseCatalogQuery(statementAt(plan, at))
    if (!query || query.call !== own?.call || query.table !== own.table) return undefined
    if (query.name !== 'oid') continue
    const outcome = records[at]?.outcomes.at(-1)
    // Without a reference, the stand-in has no result.
    if (!outcome) return '0'
    const cell = outcome.kind === 'rows' && outcome.rows.length === 1 && outcome.rows[0]?.[0]
    // The server's text becomes part of a query, so it must be a number.
    return cell && /^\d{1,10}$/.test(cell) ? cell : undefined
  }
  return undefined
}

const INTEGER_MAX = 2 ** 31 - 1

/** Returns undefined if the statement needs an OID and there is none. */
function bindOid(statement: Statement, oid: string | undefined): Statement | undefined {
  const { postgres = '', params } = statement
  const isNeeded =
    postgres.includes(OID_PLACEHOLDER) || params.some(({ text }) => text === OID_PLACEHOLDER)
  if (!isNeeded) return statement
  if (oid === undefined) return undefined
  const parameter = { type: Number(oid) > INTEGER_MAX ? 'BIGINT' : 'INTEGER', text: oid }
  return {
    ...statement,
    postgres: postgres.replaceAll(OID_PLACEHOLDER, oid),
    params: params.map((one) => (one.text === OID_PLACEHOLDER ? parameter : one)),
  }
}
