import type { Token } from '../../sql/lexer.js'
import type { ObjectName } from '../../sql/names/object-names.js'
import type { StatementFacts, StatementNode } from '../../sql/names/statement-facts.js'
import type { ContainmentRules } from './containment.js'
import { settingRefusal } from './settings.js'

/** Returns why a statement would affect something outside the case, or undefined if it is safe. */
type Check = (tokens: readonly Token[], names: readonly ObjectName[]) => string | undefined

const never = (because: string) => () => because

const withTable: Check = (_, names) =>
  names.some(({ kind }) => kind === 'table') ? undefined : 'it works on all tables of the server'

function allSent(rules: string): Readonly<Record<string, 'sent'>> {
  return Object.fromEntries(rules.split(/\s+/).map((rule) => [rule, 'sent'] as const))
}

/**
 * How each statement kind is handled on a shared server. A kind that is not listed is never sent to
 * any server.
 */
export const STATEMENT_KINDS: Readonly<Record<string, 'sent' | Check>> = {
  ...allSent(`SelectStatement InsertStatement UpdateStatement DeleteStatement MergeIntoStatement TruncateStatement
    ExplainStatement PrepareStatement ExecuteStatement DeallocateStatement TransactionStatement CommentStatement
    CallStatement CopyStatement ExportStatement AttachStatement DetachStatement UseStatement`),
  ...allSent(`CreateStatement CreateTableStmt CreateViewStmt CreateMacroStmt CreateSequenceStmt CreateTypeStmt
    CreateSchemaStmt CreateIndexStmt`),
  ...allSent(
    `DropStatement DropTable DropTableFunction DropFunction DropSchema DropIndex DropSequence DropType`,
  ),
  ...allSent(
    `AlterStatement AlterTableStmt AlterViewStmt AlterSequenceStmt AlterDatabaseStmt AlterSchemaStmt`,
  ),
  ...allSent(`DiscardStatement SavepointStatement DeclareStatement FetchStatement CloseStatement SetSchemaStatement
    SessionStatement`),
  SetStatement: settingRefusal,
  ResetStatement: settingRefusal,
  // A PRAGMA without a value is a function call: PRAGMA show_tables.
  PragmaStatement: (tokens) => (tokens[2]?.text === '=' ? settingRefusal(tokens) : undefined),
  VacuumStatement: withTable,
  AnalyzeStatement: withTable,
  CheckpointStatement: ([first]) =>
    /^force$/i.test(first?.text ?? '') ? 'it ends the transactions of others' : undefined,
  ResetAllStatement: never('it puts the session into a schema that is not of the case'),
  LoadStatement: never('it changes the extensions of the server'),
  UpdateExtensionsStatement: never('it changes the extensions of the server'),
  ImportStatement: never('it runs the statements of a file'),
  CreateSecretStmt: never('it changes the secrets of the server'),
  DropSecret: never('it changes the secrets of the server'),
  DropCollation: never('it drops a collation, and no case makes one'),
}

/**
 * Statement kinds that leave permanent files on the machine. They are rejected even if goldeneye
 * owns the server.
 */
const LEAVES_FOR_GOOD: Readonly<Record<string, (first: readonly Token[]) => string | undefined>> = {
  InstallStatement: never('it installs an extension for good'),
  CreateStatement: (first) => {
    const words = first.map(({ text }) => text.toUpperCase())
    const isKept = words.includes('PERSISTENT') && words.includes('SECRET')
    return isKept ? 'it keeps a secret for good' : undefined
  },
}

/** Returns why a statement's kind prevents sending it, or undefined if it may be sent. */
export function kindRefusal(
  { rule, start, end }: StatementNode,
  tokens: readonly Token[],
  { names }: StatementFacts,
  { isOwnServer, traits }: ContainmentRules,
): string | undefined {
  const because = LEAVES_FOR_GOOD[rule]?.(tokens.slice(start, start + 5))
  if (because !== undefined) return because
  const check = STATEMENT_KINDS[rule]
  if (!check) return `nobody knows what ${rule} changes`
  if (isOwnServer || check === 'sent') return undefined
  if (rule === 'CheckpointStatement' && traits?.has('postgres'))
    return 'CHECKPOINT affects the whole PostgreSQL cluster'
  const within = names.filter((name) => name.start >= start && name.end <= end)
  return check(tokens.slice(start, end), within)
}
