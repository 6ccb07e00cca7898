import { type Token, wordOf } from '../../sql/lexer.js'
import { getUnqualifiedName, type ObjectName } from '../../sql/names/object-names.js'
import { statementKind } from '../../sql/statement-kind.js'
import { buildObjectKey, toNamePart } from './case-names.js'
import type { SessionNamespace } from './session-namespace.js'

/** The lowercase name after `RENAME TO`, if the statement renames this object. */
export function findNewName({ end }: ObjectName, tokens: readonly Token[]): string | undefined {
  const isRenamed = wordOf(tokens[end]) === 'RENAME' && wordOf(tokens[end + 1]) === 'TO'
  return isRenamed ? getUnqualifiedName({ end: end + 3 }, tokens) : undefined
}

/** The session's temporary names after a statement has succeeded. */
export function followTemporaryNames(
  names: readonly ObjectName[],
  tokens: readonly Token[],
  session: SessionNamespace,
): SessionNamespace {
  const verb = statementKind(wordOf(tokens[0]))
  if (verb === 'BEGIN') return { ...session, committed: session.temporary }
  if (verb === 'COMMIT') return { ...session, committed: undefined }
  if (verb === 'ROLLBACK' && tokens.length <= 2)
    return { at: session.at, temporary: session.committed ?? session.temporary }
  const isTrigger = wordOf(tokens[wordOf(tokens[1]) === 'OR' ? 3 : 1]) === 'TRIGGER'
  if (isTrigger || names.every(({ use }) => use === 'reads')) return session
  const temporary = new Set(session.temporary)
  for (const name of names) {
    const last = getUnqualifiedName(name, tokens)
    if (name.isTemporary) temporary.add(buildObjectKey(name.kind, last))
    const mayBeTemporary =
      name.end === name.start + 1 || toNamePart(tokens[name.start] as Token).isTemporary
    if (name.kind !== 'table' || !mayBeTemporary || !temporary.has(last)) continue
    // An index is in the schema of its table.
    if (verb === 'CREATE' && name.use === 'changes' && wordOf(tokens[name.start - 1]) === 'ON')
      temporary.add(getUnqualifiedName({ end: name.start - 1 }, tokens))
    const renamed = findNewName(name, tokens)
    if (verb === 'DROP' || renamed !== undefined) temporary.delete(last)
    if (renamed !== undefined) temporary.add(renamed)
  }
  return { ...session, temporary }
}
