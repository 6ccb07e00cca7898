import type { Token } from '../../sql/lexer.js'
import type { ObjectName } from '../../sql/names/object-names.js'
import type { StatementFacts, StatementNode } from '../../sql/names/statement-facts.js'
import type { ContainmentRules } from './rules.js'
import { checkSettingStatement } from './settings.js'
import { checkTableStorage } from './storage.js'

/** Returns why a statement would affect something outside the case, or undefined if it is safe. */
type Check = (
  tokens: readonly Token[],
  names: readonly ObjectName[],
  isPostgres: boolean,
) => string | undefined

const alwaysReject = (because: string) => () => because

const requireTable: Check = (_, names) =>
  names.some(({ kind }) => kind === 'table') ? undefined : 'it affects all tables on the server'

const checkSetting: Check = (tokens, _, isPostgres) => checkSettingStatement(tokens, isPostgres)

function markRulesAsSent(rules: string): Readonly<Record<string, 'sent'>> {
  return Object.fromEntries(rules.split(/\s+/).map((rule) => [rule, 'sent'] as const))
}

/**
 * How each statement kind is handled on a shared server. A kind that is not listed is never sent to
 * any server.
 */
export const STATEMENT_KINDS: Readonly<Record<string, 'sent' | Check>> = {
  ...markRulesAsSent(`SelectStatement InsertStatement UpdateStatement DeleteStatement MergeIntoStatement TruncateStatement
    ExplainStatement PrepareStatement ExecuteStatement DeallocateStatement TransactionStatement CommentStatement
    CallStatement CopyStatement ExportStatement AttachStatement DetachStatement UseStatement`),
  ...markRulesAsSent(`CreateStatement CreateTableStmt CreateViewStmt CreateMacroStmt CreateSequenceStmt CreateTypeStmt
    CreateSchemaStmt CreateIndexStmt CreateTriggerStmt`),
  ...markRulesAsSent(
    `DropStatement DropTable DropTableFunction DropFunction DropSchema DropIndex DropSequence DropType DropTrigger`,
  ),
  ...markRulesAsSent(
    `AlterStatement AlterTableStmt AlterViewStmt AlterSequenceStmt AlterDatabaseStmt AlterSchemaStmt`,
  ),
  ...markRulesAsSent(`DiscardStatement SavepointStatement DeclareStatement FetchStatement CloseStatement SetSchemaStatement
    SessionStatement`),
  SetStatement: checkSetting,
  ResetStatement: checkSetting,
  // A PRAGMA without a value is a function call: PRAGMA show_tables.
  PragmaStatement: (tokens) =>
    tokens[2]?.text === '=' ? checkSettingStatement(tokens) : undefined,
  VacuumStatement: requireTable,
  AnalyzeStatement: requireTable,
  CheckpointStatement: ([first]) =>
    /^force$/i.test(first?.text ?? '') ? 'it aborts the transactions of other sessions' : undefined,
  ResetAllStatement: alwaysReject('it moves the session to a schema outside the case'),
  LoadStatement: alwaysReject('it changes the extensions of the server'),
  UpdateExtensionsStatement: alwaysReject('it changes the extensions of the server'),
  ImportStatement: alwaysReject('it runs statements from a file'),
  CreateSecretStmt: alwaysReject('it changes the secrets of the server'),
  DropSecret: alwaysReject('it changes the secrets of the server'),
  DropCollation: alwaysReject('it drops a collation that the case did not create'),
}

/**
 * Statement kinds that leave permanent files on the machine. They are rejected even if goldeneye
 * owns the server.
 */
const PERMANENT_KINDS: Readonly<Record<string, (first: readonly Token[]) => string | undefined>> = {
  InstallStatement: alwaysReject('it installs an extension permanently'),
  CreateStatement: (first) => {
    const words = first.map(({ text }) => text.toUpperCase())
    const isKept = words.includes('PERSISTENT') && words.includes('SECRET')
    return isKept ? 'it stores a secret permanently' : undefined
  },
}

/** Returns why a statement's kind prevents sending it, or undefined if it may be sent. */
export function checkStatementKind(
  { rule, start, end }: StatementNode,
  tokens: readonly Token[],
  { names }: StatementFacts,
  rules: ContainmentRules,
): string | undefined {
  const { isOwnServer, traits } = rules
  const because =
    PERMANENT_KINDS[rule]?.(tokens.slice(start, start + 5)) ??
    checkTableStorage(rule, tokens.slice(start, end), rules)
  if (because !== undefined) return because
  const check = STATEMENT_KINDS[rule]
  if (!check) return `the effects of ${rule} are unknown`
  if (isOwnServer || check === 'sent') return undefined
  const isPostgres = traits?.has('postgres') === true
  if (rule === 'CheckpointStatement' && isPostgres)
    return 'CHECKPOINT affects the whole PostgreSQL cluster'
  const within = names.filter((name) => name.start >= start && name.end <= end)
  return check(tokens.slice(start, end), within, isPostgres)
}
