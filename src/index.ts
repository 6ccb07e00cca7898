/** The public API, name by name. Released names stay: test/promises/ checks them. */

export {
  type CampaignOptions,
  defineConfig,
  type RunFinding,
  type RunResult,
  replayCases,
  runCampaign,
  type SidesOptions,
} from './api/public/run.js'
export { parseCase } from './cases/case-file.js'
export { printDelivery } from './cases/wire-form.js'
export type { ConfigFile } from './config/config.js'
export {
  committed,
  rolledBack,
  type TrackedCatalog,
  visibleTo,
  withTable,
  withTableChanged,
} from './generate/catalog.js'
export {
  drawPresent,
  drawValue,
  type ScalarType,
  scalar,
  type TypedText,
} from './generate/columns/scalar.js'
export { NUL_TEXT } from './generate/columns/texts.js'
export { COLUMN_TYPES, columnType } from './generate/columns/types.js'
export { defineProgram, defineWorkload, readArguments } from './generate/define.js'
export { type Dice, diceOf } from './generate/dice.js'
export {
  drawExpression,
  type ExpressionChoice,
  type ExpressionColumn,
  VALUE_KINDS,
  type ValueKind,
} from './generate/expressions.js'
export { type AnySchema, builder, compiled, typedValue } from './generate/kysely.js'
export { type Intent, type Story, story } from './generate/plan-generator.js'
export {
  anySession,
  freshNumber,
  type Numbering,
  reach,
  type Telling,
} from './generate/plan-state.js'
export {
  begin,
  finish,
  newScript,
  planFrom,
  type Script,
  send,
  sessionsIn,
  type TransactionState,
  transactionOf,
} from './generate/script.js'
export { caseSeed, deriveSeed, parseSeed } from './generate/seed.js'
export { drawStorageSteps, STORAGE_SESSION } from './generate/storage/storage-steps.js'
export { addStorage, withStorage } from './generate/storage/with-storage.js'
export {
  keyOf,
  plainColumns,
  type TrackedColumn,
  type TrackedTable,
  withColumn,
  withColumnRenamed,
  withoutColumn,
} from './generate/table.js'
export { asParameter, literal, type StatementWriter, statementWriter } from './generate/writer.js'
export {
  type AnsweredWrite,
  type AskedStatement,
  askedIn,
  endOfWrite,
  wholeReads,
  writesIn,
} from './judge/answered-writes.js'
export { compareOutcomes } from './judge/compare-outcomes.js'
export { defineOracle, distinctIgnored } from './judge/define.js'
export {
  type Described,
  describeOutcome,
  describeRow,
  rowFacts,
  typeName,
} from './judge/describe.js'
export { type Determined, determinedBy, type Ties } from './judge/determined/determine.js'
export { hasOneRow } from './judge/determined/one-row.js'
export { isTotallyOrdered } from './judge/determined/tie-groups.js'
export { volatileCall } from './judge/determined/volatile.js'
export { internalErrors } from './judge/internal-error.js'
export { findLostTransactions, listWrites } from './judge/lost-transactions.js'
export { mayLeaderBeOld } from './judge/old-leader.js'
export { type Question, questionIn, questionText } from './judge/oracle-query-header.js'
export { outageIn } from './judge/outage.js'
export type { OutcomeVerdict } from './judge/outcome-kinds.js'
export { addPostgresRule } from './judge/postgres-rule.js'
export { comparableRows, sendsPrecisions } from './judge/rows/cells.js'
export { diffRows } from './judge/rows/row-diff.js'
export {
  type Attempt,
  attemptsOf,
  hasAttempts,
  newestOrder,
  ordersIn,
  type TellsOrder,
} from './judge/serial/attempts.js'
export {
  FIRST_POSITION,
  faultsOf,
  isWrong,
  type OrderFault,
  type StaleRead,
  staleReads,
} from './judge/serial/order.js'
export { oneSqlstate } from './judge/sqlstates.js'
export { type StatementOf, type Transaction, transactionsIn } from './judge/transactions.js'
export { type AnswerPlace, comparisonAt } from './judge/unrepeated.js'
export { type ClientWait, latestOf, percentile, waitsForAnother, waitsOf } from './judge/waits.js'
export type { AllowedPart, AllowedRows, AllowedValues } from './model/allowed-rows.js'
export { type Case, type CaseHeader, SUITE_MANIFEST } from './model/case.js'
export {
  type CatalogQuery,
  findCatalogRejection,
  formatStandIn,
  listCatalogRejections,
  OID_PLACEHOLDER,
  parseCatalogQuery,
  STAND_IN,
} from './model/catalog-query.js'
export type { Check, CheckRecord } from './model/check.js'
export {
  type AttemptEnd,
  type Client,
  type ClientCall,
  type ClientEvent,
  type ClientGroup,
  type ClientStatement,
  CONNECT,
  type Committed,
  type ConnectionAttempt,
  type ExpectedWrite,
  type FaultEvent,
  type Note,
  type OwnLoad,
  type Program,
  type Request,
  ROWS_OF_NODE,
  type RowChange,
  type TestedGuarantee,
  type TransactionStep,
} from './model/client.js'
export { clip } from './model/clip.js'
export { DecisiveStatements } from './model/decisive-statements.js'
export {
  ERROR_CLASSES,
  type ErrorClass,
  isToldToRetry,
  RACE_SQLSTATES,
  RETRY_WORDS,
} from './model/error-class.js'
export {
  AssertionFailure,
  assert,
  Interrupted,
  refuse,
  TargetLost,
  UsageError,
  unreachable,
} from './model/errors.js'
export { groupBy } from './model/group-by.js'
export {
  type Concurrent,
  type Evidence,
  type History,
  hasAnswer,
  type StepRecord,
  statusBefore,
  type Unrepeated,
  type UnrepeatedAnswer,
} from './model/history.js'
export {
  type Known,
  type KnownCondition,
  type KnownMatch,
  VERSION_COMPARISONS,
  type VersionComparison,
} from './model/known.js'
export type { Anomaly, MismatchCode, MismatchFacts } from './model/mismatch-code.js'
export { describeMissingCapabilities } from './model/missing-capabilities.js'
export {
  DAMAGES,
  type Damage,
  type FaultAction,
  type FaultObserver,
  type FaultState,
  findUndo,
  type Guarantees,
  isUndo,
  type NodeAction,
  type NodeControl,
  RESTORED_NODE,
  UNDONE_BY,
} from './model/node-control.js'
export {
  type Cell,
  type Column,
  type DeclaredType,
  type Done,
  type Failure,
  isDiskFull,
  isSuccess,
  isTimeout,
  lateAnswer,
  type Notice,
  type Outcome,
  type Reply,
  type Row,
  type Rows,
  type TransactionStatus,
  UNFINISHED,
  type Unknown,
  type Violation,
  warningOfLoss,
} from './model/outcome.js'
export {
  aloneIn,
  type CaseId,
  type ClientSpec,
  type Driver,
  mapStatements,
  type NodeChoice,
  type Plan,
  planOfSessions,
  planOfStatements,
  SCRATCH_DATABASE,
  type SessionSpec,
  type Step,
  statementAt,
  statementsOf,
} from './model/plan.js'
export type { Evaluate, Prediction } from './model/prediction.js'
export {
  CAPABILITIES,
  type Capability,
  CLIENT_CAPABILITIES,
  ENGINE_CAPABILITIES,
  type EndpointCapability,
  type Loss,
  PROJECTIONS,
  type Profile,
  type Projection,
  type Refused,
  type TypeSpelling,
  type UnstableFunctions,
} from './model/profile.js'
export {
  describeInvalidMessage,
  describeProtocolResponse,
  getAmountRange,
  INVALID_MESSAGE_NAMES,
  INVALID_MESSAGES,
  type InvalidMessage,
  type InvalidMessageName,
  type InvalidTest,
  type InvalidTestResult,
  isProtocolTestCode,
  type OtherSessions,
  PROTOCOL_TEST_CODES,
  type ProtocolResponse,
  type ProtocolTest,
  type ProtocolTestResult,
  ROBUSTNESS_ORACLE,
  ROBUSTNESS_WORKLOAD,
  VALID_TESTS,
  type ValidTestName,
  type ValidTestResult,
} from './model/protocol-test.js'
export type { ServerLog, ServerReport } from './model/server-report.js'
export type { StateReport, StateUnavailable } from './model/state.js'
export {
  type CellRule,
  type ColumnRule,
  type Comparison,
  type CopyData,
  DELIVERIES,
  type Delivery,
  type Parameter,
  type Spelling,
  type Statement,
  statement,
  type WireForm,
} from './model/statement.js'
export {
  IN_PROCESS,
  type Kept,
  type Limits,
  type NodeAddress,
  type ProcessUsage,
  type Scope,
  type Session,
  type SessionAttempt,
  type Shell,
  type Target,
  type TargetFacts,
} from './model/target.js'
export {
  findMarkers,
  type Marker,
  nameMarker,
  nameUntestedFeature,
  TENANT_FEATURES,
  TENANT_ORACLE,
  TENANT_WORKLOAD,
  type Tenant,
  type TenantFacts,
  type TenantFeature,
  usesSecondLogin,
} from './model/tenants.js'
export {
  type Agree,
  agree,
  type Ignored,
  type Inconclusive,
  MISMATCH_KINDS,
  type Mismatch,
  type MismatchKind,
  mismatchesIn,
  type Oracle,
  OUTAGE_ORACLE,
  type Verdict,
  verdictOf,
} from './model/verdict.js'
export {
  DUCKLAKE_VERSIONS,
  type DuckLakeVersion,
  filterSharedTypes,
  type Workload,
  type WorkloadContext,
} from './model/workload.js'
export { type CopyFormat, type CopyFromStdin, knownCopyFromStdin } from './sql/copy-from-stdin.js'
export {
  identifierName,
  quoteIdentifier,
  quoteString,
  quoteString as quote,
} from './sql/identifiers.js'
export { significantTokens, type Token, wordOf } from './sql/lexer.js'
export type { Grammar } from './sql/peg/grammar.js'
export { parseText, type SyntaxNode, type SyntaxTree } from './sql/peg/parse.js'
export { lastName, listIn, nodeOf, nodesOf, textOf } from './sql/peg/tree.js'
export { splitStatements } from './sql/split.js'
export { statementKind } from './sql/statement-kind.js'
export { copiedRows } from './targets/duckdb/copy-in/read-rows.js'
export { duckdbGrammar } from './targets/duckdb/grammar.js'
export { withMirrorDatabase } from './targets/ducklake/mirror-database.js'
export { type DuckType, parseDuckType } from './types/duck-type.js'
export { lostOnWire } from './types/loss-on-wire.js'
export { duckdbTextOf } from './values/duckdb/canonical-to-duckdb.js'
export { sentText } from './values/postgres/cell-encoding.js'
export { columnReader } from './values/postgres/column-reader.js'
export { duckTypeOfOid, wireCanonical } from './values/postgres/wire-canonical.js'
export { copyRows, hasCopyForm } from './wire/client/copy-writer.js'
