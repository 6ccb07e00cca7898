import { normalizeIdentifier } from '../../sql/identifiers.js'
import { type Token, wordOf } from '../../sql/lexer.js'
import { readSetting } from '../../sql/setting.js'
import {
  isOrdinaryStorage,
  namesLocation,
  readOptions,
  readStorageClause,
  type StorageClause,
} from '../../sql/storage-clause.js'
import type { ContainmentRules } from './rules.js'

/**
 * Returns why a statement must not choose this storage for a table. A table method such as `ducklake` keeps data
 * files and snapshots after DROP TABLE.
 */
export function checkTableStorage(
  rule: string,
  tokens: readonly Token[],
  { isOwnServer, isDisposable }: ContainmentRules,
): string | undefined {
  const storage = findStorage(rule, tokens)
  if (!storage || isOrdinaryStorage(storage)) return undefined
  if (namesLocation(storage)) return 'it stores a table at a location outside the case'
  return isOwnServer || isDisposable
    ? undefined
    : 'this kind of table may leave files behind (--scratch <database> allows it)'
}

function findStorage(
  rule: string,
  tokens: readonly Token[],
): Pick<StorageClause, 'method' | 'options'> | undefined {
  if (rule === 'CreateTableStmt') return readStorageClause(tokens)
  if (rule === 'AlterTableStmt') {
    const options = tokens.flatMap((token, at) =>
      wordOf(token) === 'SET' && tokens[at + 1]?.text === '(' ? readOptions(tokens, at + 1) : [],
    )
    return { method: undefined, options }
  }
  if (rule !== 'SetStatement' && rule !== 'PragmaStatement') return undefined
  const { name } = readSetting(tokens)
  if (normalizeIdentifier(name?.text) !== 'default_table_access_method') return undefined
  const value = tokens.slice(tokens.indexOf(name as Token) + 2).map(({ text }) => text)
  const method = value.join(' ').replace(/^(?:'heap'|heap|default)$/i, 'heap')
  return { method, options: [] }
}
