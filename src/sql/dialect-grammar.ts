/** Syntax that DuckDB's grammar lacks. A rule here replaces DuckDB's rule of the same name. */
const ALSO_POSTGRES = `
PostgresStatement <- DiscardStatement / SavepointStatement / DeclareStatement / FetchStatement / CloseStatement / ResetAllStatement / SetSchemaStatement / SessionStatement
DiscardStatement <- 'DISCARD' ColLabel
ResetAllStatement <- 'RESET' 'ALL'
SetSchemaStatement <- 'SET' SettingScope? 'SCHEMA' StringLiteral
SessionStatement <- SetTransaction / ShowIsolation / DeallocateAll / UnlistenAll
SetTransaction <- 'SET' SessionCharacteristics? 'TRANSACTION' (TransactionMode ','?)+
SessionCharacteristics <- 'SESSION' 'CHARACTERISTICS' 'AS'
ShowIsolation <- 'SHOW' 'TRANSACTION' 'ISOLATION' 'LEVEL'
DeallocateAll <- 'DEALLOCATE' 'PREPARE'? 'ALL'
UnlistenAll <- 'UNLISTEN' '*'
SavepointStatement <- ('SAVEPOINT' / 'RELEASE') 'SAVEPOINT'? Identifier
DeclareStatement <- 'DECLARE' Identifier CursorOption* 'CURSOR' CursorHold? 'FOR' SelectStatementInternal
CursorOption <- 'BINARY' / 'INSENSITIVE' / 'ASENSITIVE' / 'NO' / 'SCROLL'
CursorHold <- ('WITH' / 'WITHOUT') 'HOLD'
FetchStatement <- ('FETCH' / 'MOVE') (ColLabel / NumberLiteral / 'FROM' / 'IN')*
CloseStatement <- 'CLOSE' ColLabel
BeginTransaction <- StartOrBegin Transaction? (TransactionMode ','?)*
TransactionMode <- IsolationMode / AccessMode / DeferrableMode
IsolationMode <- 'ISOLATION' 'LEVEL' ('SERIALIZABLE' / RepeatableMode / ReadMode)
RepeatableMode <- 'REPEATABLE' 'READ'
ReadMode <- 'READ' ('COMMITTED' / 'UNCOMMITTED')
AccessMode <- 'READ' ('ONLY' / 'WRITE')
DeferrableMode <- 'NOT'? 'DEFERRABLE'
RollbackTransaction <- AbortOrRollback Transaction? (RollbackToSavepoint / AndChain)?
CommitTransaction <- CommitOrEnd Transaction? AndChain?
AndChain <- 'AND' 'NO'? 'CHAIN'
RollbackToSavepoint <- 'TO' 'SAVEPOINT'? Identifier
Temporary <- Persistent / TempPersistent / TemporaryPersistent / LocalTemporary
LocalTemporary <- ('LOCAL' / 'GLOBAL') ('TEMP' / 'TEMPORARY')
SettingName <- Identifier ('.' ColLabel)*
VariableList <- List(VariableValue)
VariableValue <- 'ON' / Expression
ShowAllTables <- ShowOrDescribe 'ALL' 'TABLES'?
CommitAction <- CommitActionRows / CommitActionDrop
CommitActionRows <- 'ON' 'COMMIT' PreserveOrDelete 'ROWS'
CommitActionDrop <- 'ON' 'COMMIT' 'DROP'
GenericCopyOption <- CopyOptionName CopyOptionValue?
CopyOptionValue <- Expression / ColLabel
ResultModifiers <- OrderByClause? LockingClause* LimitOffset? FetchFirst? LockingClause*
FetchFirst <- 'FETCH' ('FIRST' / 'NEXT') Expression? RowOrRows 'ONLY'
LockingClause <- 'FOR' LockStrength LockedTables? LockWait?
LockStrength <- 'UPDATE' / 'SHARE' / NoKeyUpdate / KeyShare
NoKeyUpdate <- 'NO' 'KEY' 'UPDATE'
KeyShare <- 'KEY' 'SHARE'
LockedTables <- 'OF' List(Identifier)
LockWait <- 'NOWAIT' / SkipLocked
SkipLocked <- 'SKIP' 'LOCKED'
PrefixOperator <- QualifiedOperator / MinusPrefixOperator / PlusPrefixOperator / TildePrefixOperator / '@'
QualifiedOperator <- 'OPERATOR' Parens(CatalogMatch / AnyOp)
CatalogMatch <- 'PG_CATALOG' '.' '~'
ListOperator <- '&&' / '@>' / '<@' / '<->' / '<=>'
SubstringParameters <- Expression 'FROM' Expression SubstringFor?
SubstringFor <- 'FOR' Expression
TypeLiteral <- (TimeOrTimestamp TypeModifiers? TimeZone StringLiteral) / (LiteralTypeName TypeModifiers? StringLiteral)
LiteralTypeName <- ('DOUBLE' 'PRECISION') / (('CHARACTER' / 'CHAR' / 'BIT') 'VARYING') / ColId
BaseTableRef <- TableAliasColon? 'ONLY'? BaseTableName TableAlias? AtClause? SampleClause?
UpdateTarget <- 'ONLY'? (BaseTableSet / BaseTableAliasSet)
TargetOptAlias <- 'ONLY'? BaseTableName 'AS'? ColId?
TruncateStatement <- 'TRUNCATE' 'TABLE'? 'ONLY'? BaseTableName
AlterTableStmt <- 'TABLE' IfExists? 'ONLY'? BaseTableName List(AlterTableOptions)
ColumnDefinition <- DottedIdentifier (GeneratedColumn / (Type? GeneratedColumn?)) ConstraintNameClause? ColumnConstraint*
CreateColumnList <- Parens(CreateTableColumnList?) PartitionSortedOptions? TableMethod? WithList?
CreateTableAs <- IdentifierList? PartitionSortedOptions? TableMethod? WithList? 'AS' Statement WithData?
TableMethod <- 'USING' ColLabel
SubqueryAny <- 'ANY' / 'SOME'
PositionExpression <- 'POSITION' Parens(BaseExpression 'IN' BaseExpression)
`

/**
 * Syntax that DuckDB 2.0 added, so that the guard and the reducer can parse it. The grammar in 2.0's
 * library cannot replace this: it renames rules by which the guard finds names, such as those of DROP SCHEMA.
 */
const DUCKDB_2 = `
JoinClause <- TypedJoin / RegularJoinClause / JoinWithoutOnClause
TypedJoin <- 'JOIN' 'BY' Parens('TYPE' ColLabel) TableRef JoinQualifier
JoinQualifier <- OnClause / UsingClause / NearestRows
NearestRows <- ('APPROX' / 'EXACT')? 'NEAREST' NumberLiteral? 'BY' ('DISTANCE' / 'SIMILARITY') Expression
UsingKey <- 'USING' 'KEY' Parens(List(Expression))
RowType <- (RowOrStruct ColIdTypeList) / ('TUPLE' Parens(List(Type)))
StringOperator <- '^@' / '||' / '~*' / '!~*'
SubstringExpression <- ('SUBSTRING' Parens(SubstringArguments)) / ('OVERLAY' Parens(OverlayOperands))
OverlayOperands <- Expression 'PLACING' Expression 'FROM' Expression ('FOR' Expression)?
CreateStatementVariation <- CreateTableStmt / CreateMacroStmt / CreateSequenceStmt / CreateTypeStmt / CreateSchemaStmt / CreateViewStmt / CreateIndexStmt / CreateSecretStmt / CreateTriggerStmt
CreateViewStmt <- 'SECURE'? 'RECURSIVE'? 'VIEW' IfNotExists? QualifiedName InsertColumnList? 'AS' SelectStatementInternal
CreateTriggerStmt <- 'TRIGGER' IfNotExists? Identifier TriggerTiming TriggerEvent TriggerTable ('REFERENCING' TransitionTable+)? TriggerLevel? TriggerBody
TriggerTiming <- 'BEFORE' / 'AFTER' / ('INSTEAD' 'OF')
TriggerEvent <- 'INSERT' / 'DELETE' / ('UPDATE' ('OF' List(ColId))?)
TriggerTable <- 'ON' BaseTableName
TransitionTable <- ('NEW' / 'OLD') 'TABLE' 'AS' ColId
TriggerLevel <- 'FOR' 'EACH' ('ROW' / 'STATEMENT')
TriggerBody <- InsertStatement / UpdateStatement / DeleteStatement / MergeIntoStatement
DropEntries <- DropTable / DropTableFunction / DropFunction / DropSchema / DropIndex / DropSequence / DropCollation / DropType / DropSecret / DropTrigger
DropTrigger <- 'TRIGGER' IfExists? Identifier TriggerTable
QualifiedSchemaName <- CatalogQualification* SchemaName
QualifiedIndexName <- CatalogQualification? SchemaQualification* IndexName
QualifiedSequenceName <- CatalogQualification? SchemaQualification* SequenceName
QualifiedTableFunction <- CatalogQualification? SchemaQualification* TableFunctionName
CatalogReservedSchemaIdentifier <- CatalogQualification ReservedSchemaQualification+ ReservedIdentifierOrStringLiteral
CatalogReservedSchemaTable <- CatalogQualification ReservedSchemaQualification+ ReservedTableName
CatalogReservedSchemaFunctionName <- CatalogQualification ReservedSchemaQualification* ReservedFunctionName
`

/** Adds the syntax of DuckDB 2.0 to an older grammar. */
export function addDuckDB2Syntax(duckdb: string): string {
  return duckdb.includes("'NEAREST'") ? duckdb : `${duckdb}\n${DUCKDB_2}`
}

/** Adds the syntax of PostgreSQL's clients to DuckDB's grammar. Both are texts in DuckDB's notation. */
export function addPostgresSyntax(duckdb: string): string {
  const [head, ...rest] = duckdb.split(/^Statement\s*<-/m)
  if (rest.length !== 1) return duckdb
  return `${head}Statement <- PostgresStatement / DuckDBStatement\nDuckDBStatement <-${rest[0]}\n${ALSO_POSTGRES}`
}
