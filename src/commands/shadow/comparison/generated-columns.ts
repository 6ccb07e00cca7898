import { findUnstableCall, getUnstableFunctionNames } from '../../../compare/determined/volatile.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import {
  findClosingBracket,
  type PlacedToken,
  placedTokens,
  splitAtCommas,
} from '../../../sql/query-tokens.js'

export interface TableColumn {
  readonly name: string
  /**
   * How the server generates the value: from a sequence, from a clock or random default, or as a
   * timestamp in a trigger.
   */
  readonly made: 'number' | 'default' | 'trigger' | undefined
}

type Tokens = readonly PlacedToken[]

/** DuckDB's nondeterministic functions, plus these PostgreSQL ones. */
const UNSTABLE = getUnstableFunctionNames({
  volatile: new Set(['clock_timestamp', 'timeofday', 'uuid_generate_v1', 'uuid_generate_v4']),
  withinQuery: new Set(['statement_timestamp']),
})
const AFTER_SET = new Set(['WHERE', 'FROM', 'RETURNING'])

/**
 * Finds the columns that a statement fills with server-generated values. `isElsewhere` means that
 * it also uses such a value in another clause, so that any row may differ.
 */
export function findGeneratedColumns(sql: string, columns: readonly TableColumn[]) {
  const all = placedTokens(sql)
  const end = all.findIndex(({ word, depth }) => word === 'RETURNING' && depth === 0)
  const tokens = end < 0 ? all : all.slice(0, end)
  const listed = readColumnList(tokens) ?? columns.map(({ name }) => name.toLowerCase())
  const given = [...listInsertedValues(tokens, listed), ...listAssignments(tokens)]
  const isInsert = tokens.some(({ word }) => word === 'INSERT' || word === 'COPY')
  const isMade = ({ name: spelled, made }: TableColumn) => {
    const name = spelled.toLowerCase()
    const values = given.filter(([column]) => column === name).map(([, value]) => value)
    if (made === 'trigger' || values.some(isUnstable)) return true
    const isLeftOut = isInsert && values.length === 0
    return made !== undefined && (isLeftOut || values.some(([first]) => first?.word === 'DEFAULT'))
  }
  const placed = new Set(given.flatMap(([, value]) => value))
  const isElsewhere = isUnstable(tokens.filter((token) => !placed.has(token)))
  return { made: columns.filter(isMade), isElsewhere }
}

export function isUnstable(tokens: Tokens): boolean {
  return findUnstableCall(tokens, UNSTABLE) !== undefined
}

/** Reads the column list before VALUES. */
function readColumnList(tokens: Tokens): readonly string[] | undefined {
  const open = tokens.findIndex(({ text, word }) => text === '(' || word === 'VALUES')
  return tokens[open]?.text === '('
    ? splitBracketedList(tokens, open).map(([one]) => normalizeIdentifier(one?.text))
    : undefined
}

function splitBracketedList(tokens: Tokens, open: number): readonly Tokens[] {
  return splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open)))
}

function listInsertedValues(tokens: Tokens, listed: readonly string[]) {
  const given: (readonly [string, Tokens])[] = []
  let at = tokens.findIndex(({ word, depth }) => word === 'VALUES' && depth === 0)
  for (; at >= 0 && tokens[at + 1]?.text === '('; at = findClosingBracket(tokens, at + 1) + 1)
    for (const [place, value] of splitBracketedList(tokens, at + 1).entries())
      given.push([listed[place] ?? '', value])
  return given
}

function listAssignments(tokens: Tokens) {
  const set = tokens.findIndex(({ word, depth }) => word === 'SET' && depth === 0)
  const rest = set < 0 ? [] : tokens.slice(set + 1)
  const end = rest.findIndex(({ word, depth }) => depth === 0 && AFTER_SET.has(word))
  return splitAtCommas(end < 0 ? rest : rest.slice(0, end))
    .filter(([, second]) => second?.text === '=')
    .map((one) => [normalizeIdentifier(one[0]?.text), one.slice(2)] as const)
}
