/**
 * The private entry point of the built-in workloads and oracles, which import nothing else from
 * src/. The package exports only the names in index.ts.
 */

export { defineOracle } from './compare/define.js'
export { comparableRows } from './compare/rows/cells.js'
export { defineWorkload } from './generate/define.js'
export type { Dice } from './generate/dice.js'
export { wireCanonical } from './values/postgres/wire-canonical.js'

/** @internal Plan generation. */

export { parseCase } from './cases/case-file.js'
export { printDelivery } from './cases/wire-form.js'
export * from './generate/columns/scalar.js'
export { NUL_TEXT } from './generate/columns/texts.js'
export { COLUMN_TYPES, columnType, describeType } from './generate/columns/types.js'
export { type CorpusContext, MUTATION_FEATURES, mutateSource } from './generate/corpus/mutate.js'
export { findSourceOfTurn } from './generate/corpus/source-order.js'
export { defineProgram, growWithIndex, readArguments } from './generate/define.js'
export { diceOf } from './generate/dice.js'
export * from './generate/plan-generator.js'
export * from './generate/plan-state.js'
export * from './generate/script.js'
export {
  buildAttach,
  buildFileOperation,
  type FileOperation,
  NEWEST_TYPES,
  STORAGE_SESSION,
  STORE,
  STORE_ALIAS,
  VOLATILE_ROWS,
} from './generate/storage/storage-steps.js'
export { addStorage } from './generate/storage/with-storage.js'
export * from './generate/writer.js'

/** @internal Listed combinations. */

export { type CombinationLabel, formatOwnerSuffix, PART_SEPARATOR } from './core/combination.js'
export {
  buildCaseList,
  isSupportedCombination,
  splitEvenly,
} from './generate/combinations/case-list.js'
export * from './generate/combinations/combination.js'
export {
  labelSteps,
  nameCombination,
  recountCombinations,
  SCRATCH,
} from './generate/combinations/listed-plan.js'
export * from './generate/combinations/stored-cases.js'
export { listCoveringPlans } from './generate/variations/covering.js'
export { replaceKeywords, VOLATILE_EXPRESSIONS } from './generate/walk/pools/volatile.js'

/** @internal The query generator. */

export { drawBlock, RESULT_ROWS_MAX } from './generate/queries/blocks.js'
export { drawPredicate } from './generate/queries/conditions.js'
export { drawQuerySwarm, drawSome, type QuerySwarm } from './generate/queries/constructs.js'
export { listWiderTypes } from './generate/queries/conversions.js'
export {
  buildSchemaScope,
  createQueryDraft,
  type Draft,
  listSql,
  type QuerySchema,
  type QueryTable,
} from './generate/queries/draft.js'
export {
  drawBooleanExpression,
  drawTypedExpression,
  formatLiteral,
  type Operand,
  wrapInTry,
} from './generate/queries/expressions.js'
export { type Form, listFunctionNames } from './generate/queries/functions/forms.js'
export { QUERY_TYPES, type QueryType } from './generate/queries/functions/types.js'
export {
  drawParameterizedQuery,
  type ParameterizedQuery,
} from './generate/queries/statements/prepared.js'
export type { QueryKind } from './generate/queries/statements/query.js'
export { drawScanQuery } from './generate/queries/statements/scans.js'
export {
  drawAggregateQuery,
  drawColumnFunctionQuery,
  drawFunctionCallQuery,
  drawMacroQuery,
  drawOperatorQuery,
  drawRandomQuery,
  drawRangeJoinQuery,
  drawWholeTableQuery,
} from './generate/queries/statements/selects.js'
export { drawSpecialFormQuery } from './generate/queries/statements/shapes.js'
export {
  drawDistinctOnQuery,
  drawLimitQuery,
  drawOrderByQuery,
  drawOrderDependentAggregate,
} from './generate/queries/statements/ties.js'

/** @internal The walk. */

export { ANY_ORDER, ONE_ROW, ORDERED } from './generate/comparisons.js'
export { drawEnabled, pickAny, pickSome, shuffle } from './generate/swarm.js'
export { createWriteGenerator } from './generate/walk/given-tables.js'
export { chooseSqlDialect, type Language } from './generate/walk/language.js'
export type { Operation, Privacy, Turn } from './generate/walk/operation.js'
export { ATTACH, STORAGE } from './generate/walk/operations/databases.js'
export { drawGeneratedQuery } from './generate/walk/operations/reads.js'
export { drawRows } from './generate/walk/operations/rows.js'
export { SESSION_SETTINGS } from './generate/walk/operations/sessions.js'
export { drawCondition, drawExpression } from './generate/walk/pools/expressions.js'
export { Names, UNUSUAL_NAMES } from './generate/walk/pools/names.js'
export {
  type Column as WalkColumn,
  listNames,
  listStored,
  type Table as WalkTable,
} from './generate/walk/scene.js'
export { printSql, q } from './generate/walk/sql.js'
export { FAMILIES, type Family as OperationFamily } from './generate/walk/subset.js'
export { drawWalk, type WalkOptions } from './generate/walk/walk.js'
export { Walker } from './generate/walk/walker.js'

/** @internal Judging results. */

export { AffectedObjects } from './compare/affected-objects.js'
export {
  type AnsweredWrite,
  type AskedStatement,
  askedIn,
  endOfWrite,
  isInWrittenTable,
  wholeReads,
  writesIn,
} from './compare/answered-writes.js'
export {
  addModeRejection,
  assertOutcomes,
  compareOutcomes,
  type OutcomeVerdict,
} from './compare/compare-outcomes.js'
export { hasConsequences } from './compare/consequences.js'
export { distinctIgnored } from './compare/define.js'
export {
  type Described,
  describeDifference,
  describeOutcome,
  describeRow,
  describeSides,
  rowFacts,
  summarizeSides,
  typeName,
} from './compare/describe.js'
export { determinedBy } from './compare/determined/determine.js'
export type { Determined } from './compare/determined/determined.js'
export { hasOneRow } from './compare/determined/one-row.js'
export { volatileCall } from './compare/determined/volatile.js'
export { Excuse } from './compare/excuse.js'
export { applyDdl, isReferenced } from './compare/introspection/apply-ddl.js'
export {
  CONNECTION_QUERIES,
  CONNECTION_SETTINGS,
} from './compare/introspection/connection-lookups.js'
export {
  FILTERED_DDL,
  FILTERED_TABLE,
  INFORMATION_SCHEMA_FILTERS,
  PG_CATALOG_FILTERS,
} from './compare/introspection/filter-lookups.js'
export type { LookupGroup } from './compare/introspection/lookup.js'
export { compareItems, type Problem, readText } from './compare/introspection/problem.js'
export {
  type DeclaredColumn,
  EMPTY_TABLE,
  type ForeignKey,
  type Index,
  type Relation,
  type Relations,
} from './compare/introspection/relations.js'
export { findLostTransactions, listWrites } from './compare/lost-transactions.js'
export { hasLaggingWriters, mayLeaderBeOld } from './compare/old-leader.js'
export { hasOneSidedEffect, isSkippedSetting } from './compare/one-sided-effect.js'
export { type Question, questionIn, questionText } from './compare/oracle-query-header.js'
export { outageIn } from './compare/outage.js'
export { listToleratedViolations } from './compare/outcome-kinds.js'
export { addPostgresRule } from './compare/postgres-rule.js'
export { sendsPrecisions } from './compare/rows/cells.js'
export { assertCursorPages } from './compare/rows/cursor-pages.js'
export { diffRows } from './compare/rows/row-diff.js'
export * from './compare/serial/attempts.js'
export { markFaultRejections } from './compare/serial/fault-rejections.js'
export * from './compare/serial/order.js'
export { oneSqlstate } from './compare/sqlstates.js'
export { assertNodes, assertState } from './compare/state-assertions.js'
export {
  buildStateMismatch,
  compareNodes,
  compareWithReference,
  listVaryingState,
} from './compare/state-mismatch.js'
export { type StatementOf, type Transaction, transactionsIn } from './compare/transactions.js'
export {
  explainUnreadState,
  findInternalReadError,
  findUnreadNode,
  hasInjectedFault,
  listReadings,
} from './compare/unread-state.js'
export { comparisonAt } from './compare/unrepeated.js'
export { findUnreportedBegin } from './compare/unreported-transactions.js'
export { type ClientWait, latestOf, percentile, waitsForAnother, waitsOf } from './compare/waits.js'
export { type Assertion, listPrimaryFailures } from './core/assertion.js'
export { LOCATION } from './core/mismatch-location.js'
export {
  findMaintenance,
  isDestructiveMaintenance,
  listLakeCalls,
} from './sql/side-effects.js'

/** @internal The model: plans, results and targets. */

export { listLakeFaultFailures } from './compare/lake-fault-failures.js'
export * from './compare/read-pairs.js'
export * from './core/catalog-query.js'
export * from './core/check.js'
export * from './core/client.js'
export { clip, firstLine } from './core/clip.js'
export { DecisiveStatements } from './core/decisive-statements.js'
export { distinctAnomalies, distinctBy } from './core/distinct.js'
export * from './core/error-class.js'
export * from './core/errors.js'
export { listResetSessions } from './core/fault-step.js'
export * from './core/gap.js'
export * from './core/history.js'
export * from './core/lake-audit.js'
export type { MismatchCode, MismatchFacts } from './core/mismatch-code.js'
export { describeMissingCapabilities } from './core/missing-capabilities.js'
export * from './core/node-control.js'
export * from './core/outcome.js'
export * from './core/plan.js'
export * from './core/prediction.js'
export * from './core/profile.js'
export * from './core/protocol-test.js'
export { listReplicas } from './core/replicas.js'
export * from './core/server-report.js'
export { isFatalMismatch } from './core/severity.js'
export * from './core/statement.js'
export * from './core/tenants.js'
export * from './core/verdict.js'
export * from './core/workload.js'

/** @internal Reading SQL, types and values. */

export {
  type ClientFailure,
  describeUnexpectedFailure,
  listClientFailures,
} from './compare/client-failures.js'
export { buildInternalError, saysInternalError } from './compare/internal-error.js'
export { isTagOfOtherCommand } from './compare/tags.js'
export { type Fault, NODE_FAULTS } from './core/fault-kinds.js'
export { isRepeatable, STEP_SCENARIOS } from './core/fault-scenarios.js'
export { chooseNodes, FAULT_PROGRAM, listNeededActions } from './core/fault-step.js'
export { findDroppedCommit } from './execute/dropped-commits.js'
export { defineDecimalType } from './generate/columns/numbers.js'
export { readAttach } from './sql/attach.js'
export { splitAtCommas } from './sql/brackets.js'
export { type CopyFormat, type CopyFromStdin, knownCopyFromStdin } from './sql/copy-from-stdin.js'
export type { Alteration } from './sql/ddl/alteration.js'
export type { ConstraintDefinition } from './sql/ddl/definitions.js'
export { type Ddl, listDdl, readDdl } from './sql/ddl/read-ddl.js'
export { changesNothing } from './sql/effects.js'
export {
  identifierName,
  normalizeIdentifier,
  quoteIdentifier,
  quoteString,
} from './sql/identifiers.js'
export { getTokenEnd, isIdentifier, significantTokens, type Token } from './sql/lexer.js'
export { formatTextLiteral } from './sql/parameters.js'
export type { Grammar } from './sql/peg/grammar.js'
export { parseText, type SyntaxNode, type SyntaxTree } from './sql/peg/parse.js'
export { lastName, listIn, nodeOf, nodesOf } from './sql/peg/tree.js'
export { isStar, mayBeNondeterministic, type QueryParts, splitQuery } from './sql/query-parts.js'
export { splitStatements } from './sql/split.js'
export { SqlText } from './sql/sql-text.js'
export {
  changesRows,
  changesSchema,
  isDml,
  mayChangeRows,
} from './sql/statement-classes.js'
export {
  endsTransaction,
  isCommitOrRollback,
  listStatementKinds,
  statementKind,
  writesInCte,
} from './sql/statement-kind.js'
export { readTarget } from './sql/statement-target.js'
export { findUnexpectedFailure } from './sql/unexpected-failure.js'
export { copiedRows } from './targets/duckdb/copy-in/read-rows.js'
export { duckdbGrammar } from './targets/duckdb/grammar.js'
export { withMirrorDatabase } from './targets/ducklake/mirror-database.js'
export { listDifferingObjects } from './values/compare/states.js'
export { duckdbTextOf } from './values/duckdb/canonical-to-duckdb.js'
export { sentText } from './values/postgres/cell-encoding.js'
export { columnReader } from './values/postgres/column-reader.js'
export { type DuckType, getBaseTypeName, parseDuckType } from './values/types/duck-type.js'
export { lostOnWire } from './values/types/loss-on-wire.js'
export { findTypeNameByOid, getPgKindOfSharedType } from './values/types/sql-types.js'
export { copyRows, hasCopyForm } from './wire/client/copy-writer.js'
