/** Limits a known difference to what its own case shows, where its match line alone would cover other bugs. */

import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import type { KnownMatch } from '../../../core/known.js'
import { statementsOf } from '../../../core/plan.js'
import { OUTAGE_ORACLE } from '../../../core/verdict.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { changesSearchPath, readSetting } from '../../../sql/setting.js'
import { skeleton } from '../../../sql/skeleton.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { type DifferenceKey, listPrograms } from '../../key/key.js'
import { hasNeeds } from '../../key/needs.js'
import { hasWrites } from './earlier-writes.js'
import type { KnownCase } from './known-case.js'

export function coversByEntry(entry: KnownCase, key: DifferenceKey): boolean {
  const { match } = entry.known
  const { plan } = entry.case
  if (!hasNeeds(match, key)) return false
  if (match.skeleton !== ANY_STATEMENT && !hasWrites(plan.steps, key.writes)) return false
  if (needsOwnStatement(match, key))
    return statementsOf(plan).some(({ sql }) => skeleton(sql) === key.skeleton)
  // Neither an outage nor a symptom without its code says what the clients did.
  const isVague = key.oracle === OUTAGE_ORACLE || (key.code && match.shows === key.shows)
  return !isVague || !plan.clients || listPrograms(plan).some((one) => key.programs?.includes(one))
}

/** Whether only a replay of the entry's case can show that it has this key's code, or crashes the server too. */
export function needsReplay(
  { known: { match }, case: { plan } }: KnownCase,
  key: DifferenceKey,
): boolean {
  if (key.code) return plan.clients !== undefined && match.shows === key.shows
  return key.lost === 'server' && !match.lost && /connection-lost/.test(match.shows ?? '')
}

/** Without `lost`, a line for any statement shows neither a crash of the server nor a class of error. */
function needsOwnStatement(match: KnownMatch, key: DifferenceKey): boolean {
  if (match.skeleton !== ANY_STATEMENT || match.lost !== undefined) return false
  if (match.request !== undefined) return key.lost === 'server'
  const isUnanswered = key.kind === 'crash' || key.kind === 'hang'
  return isUnanswered && (key.lost === 'server' || (match.shows ?? key.shows) !== key.shows)
}

/** Whether the entry's case has every setting and every form of ALTER among these statements without effect. */
export function showsIgnored(
  { known, case: { plan } }: KnownCase,
  ignored: readonly string[],
): boolean {
  const own = statementsOf(plan).flatMap(({ sql }) => nameForm(sql) ?? [])
  // The search path is set before every case.
  const shown = [...(own.length > 0 ? own : [SEARCH_PATH]), ...(known.match.alike ?? [])]
  return ignored.flatMap((sql) => nameForm(sql) ?? []).every((form) => shown.includes(form))
}

const SEARCH_PATH = 'search_path'

export function nameForm(sql: string): string | undefined {
  const kind = statementKind(sql)
  if (kind.startsWith('ALTER'))
    return skeleton(sql)
      .match(/\b(?:ADD|DROP|RENAME|SET|TYPE|DEFAULT|NULL)\b/g)
      ?.slice(0, 2)
      .join()
  if (!/^(?:SET|RESET|PRAGMA)$/.test(kind)) return undefined
  if (changesSearchPath(sql)) return SEARCH_PATH
  return normalizeIdentifier(readSetting(significantTokens(sql)).name?.text)
}
