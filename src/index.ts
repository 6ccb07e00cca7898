// The public API. docs/reference/api.md describes each name.

export type { CallOptions, CallResult, SidesOptions, TargetOptions } from './api/call.js'
export {
  type CheckedCase,
  type CheckOptions,
  type CheckResult,
  checkSuite,
} from './api/check.js'
export { defineConfig } from './api/define-config.js'
export { defineOracle } from './api/define-oracle.js'
export {
  type KeptCase,
  type MinimizeOptions,
  type MinimizeResult,
  minimizeCorpus,
} from './api/minimize.js'
export {
  type ReducedCase,
  type ReduceOptions,
  type ReduceResult,
  reduceCase,
} from './api/reduce.js'
export {
  type CampaignOptions,
  type RunFinding,
  type RunResult,
  replayCases,
  runCampaign,
} from './api/run.js'
export { comparableRows } from './compare/rows/cells.js'
export type { ConfigFile } from './config/config.js'
export type { Check } from './core/check.js'
export type { Oracle } from './core/custom-oracle.js'
export { TargetLost, UsageError } from './core/errors.js'
export type { Evidence, History, StepRecord } from './core/history.js'
export type { Cell, Column, Outcome, Row, Rows } from './core/outcome.js'
export type { Plan, Step } from './core/plan.js'
export type { Evaluate, Prediction } from './core/prediction.js'
export type { Capability, Profile } from './core/profile.js'
export { type Parameter, type Statement, statement } from './core/statement.js'
export { agree, type Mismatch, type Verdict, verdictOf } from './core/verdict.js'
export type { Workload, WorkloadContext } from './core/workload.js'
export { defineWorkload } from './generate/define.js'
export type { Dice } from './generate/dice.js'
export { type Intent, type Story, story } from './generate/plan-generator.js'
export { newScript, planFrom, type Script, send } from './generate/script.js'
export { quoteString as quote } from './sql/identifiers.js'
export { wireCanonical } from './values/postgres/wire-canonical.js'

// Earlier releases exported these internals, so they stay (test/promises/). Each name needs its own
// tag, because editors ignore a tag on the whole statement.

export {
  /** @deprecated Internal to goldeneye. */ internalErrors,
} from '../oracles/internal-errors/internal-errors.js'
export {
  /** @deprecated Internal to goldeneye. */ parseCase,
} from './cases/case-file.js'
export {
  /** @deprecated Internal to goldeneye. */ printDelivery,
} from './cases/wire-form.js'
export {
  /** @deprecated Internal to goldeneye. */ type AnsweredWrite,
  /** @deprecated Internal to goldeneye. */ type AskedStatement,
  /** @deprecated Internal to goldeneye. */ askedIn,
  /** @deprecated Internal to goldeneye. */ endOfWrite,
  /** @deprecated Internal to goldeneye. */ wholeReads,
  /** @deprecated Internal to goldeneye. */ writesIn,
} from './compare/answered-writes.js'
export {
  /** @deprecated Internal to goldeneye. */ compareOutcomes,
} from './compare/compare-outcomes.js'
export {
  /** @deprecated Internal to goldeneye. */ distinctIgnored,
} from './compare/define.js'
export {
  /** @deprecated Internal to goldeneye. */ type Described,
  /** @deprecated Internal to goldeneye. */ describeOutcome,
  /** @deprecated Internal to goldeneye. */ describeRow,
  /** @deprecated Internal to goldeneye. */ rowFacts,
  /** @deprecated Internal to goldeneye. */ typeName,
} from './compare/describe.js'
export {
  /** @deprecated Internal to goldeneye. */ determinedBy,
} from './compare/determined/determine.js'
export type {
  /** @deprecated Internal to goldeneye. */ Determined,
  /** @deprecated Internal to goldeneye. */ Ties,
} from './compare/determined/determined.js'
export {
  /** @deprecated Internal to goldeneye. */ hasOneRow,
} from './compare/determined/one-row.js'
export {
  /** @deprecated Internal to goldeneye. */ isTotallyOrdered,
} from './compare/determined/tie-groups.js'
export {
  /** @deprecated Internal to goldeneye. */ volatileCall,
} from './compare/determined/volatile.js'
export {
  /** @deprecated Internal to goldeneye. */ findLostTransactions,
  /** @deprecated Internal to goldeneye. */ listWrites,
} from './compare/lost-transactions.js'
export {
  /** @deprecated Internal to goldeneye. */ mayLeaderBeOld,
} from './compare/old-leader.js'
export {
  /** @deprecated Internal to goldeneye. */ type Question,
  /** @deprecated Internal to goldeneye. */ questionIn,
  /** @deprecated Internal to goldeneye. */ questionText,
} from './compare/oracle-query-header.js'
export {
  /** @deprecated Internal to goldeneye. */ outageIn,
} from './compare/outage.js'
export type {
  /** @deprecated Internal to goldeneye. */ OutcomeVerdict,
} from './compare/outcome-kinds.js'
export {
  /** @deprecated Internal to goldeneye. */ addPostgresRule,
} from './compare/postgres-rule.js'
export {
  /** @deprecated Internal to goldeneye. */ sendsPrecisions,
} from './compare/rows/cells.js'
export {
  /** @deprecated Internal to goldeneye. */ diffRows,
} from './compare/rows/row-diff.js'
export {
  /** @deprecated Internal to goldeneye. */ type Attempt,
  /** @deprecated Internal to goldeneye. */ attemptsOf,
  /** @deprecated Internal to goldeneye. */ hasAttempts,
  /** @deprecated Internal to goldeneye. */ newestOrder,
  /** @deprecated Internal to goldeneye. */ ordersIn,
  /** @deprecated Internal to goldeneye. */ type TellsOrder,
} from './compare/serial/attempts.js'
export {
  /** @deprecated Internal to goldeneye. */ FIRST_POSITION,
  /** @deprecated Internal to goldeneye. */ faultsOf,
  /** @deprecated Internal to goldeneye. */ isWrong,
  /** @deprecated Internal to goldeneye. */ type OrderFault,
  /** @deprecated Internal to goldeneye. */ type StaleRead,
  /** @deprecated Internal to goldeneye. */ staleReads,
} from './compare/serial/order.js'
export {
  /** @deprecated Internal to goldeneye. */ oneSqlstate,
} from './compare/sqlstates.js'
export {
  /** @deprecated Internal to goldeneye. */ type StatementOf,
  /** @deprecated Internal to goldeneye. */ type Transaction,
  /** @deprecated Internal to goldeneye. */ transactionsIn,
} from './compare/transactions.js'
export {
  /** @deprecated Internal to goldeneye. */ type AnswerPlace,
  /** @deprecated Internal to goldeneye. */ comparisonAt,
} from './compare/unrepeated.js'
export {
  /** @deprecated Internal to goldeneye. */ type ClientWait,
  /** @deprecated Internal to goldeneye. */ latestOf,
  /** @deprecated Internal to goldeneye. */ percentile,
  /** @deprecated Internal to goldeneye. */ waitsForAnother,
  /** @deprecated Internal to goldeneye. */ waitsOf,
} from './compare/waits.js'
export type {
  /** @deprecated Internal to goldeneye. */ AllowedPart,
  /** @deprecated Internal to goldeneye. */ AllowedRows,
  /** @deprecated Internal to goldeneye. */ AllowedValues,
} from './core/allowed-rows.js'
export {
  /** @deprecated Internal to goldeneye. */ type Case,
  /** @deprecated Internal to goldeneye. */ type CaseHeader,
  /** @deprecated Internal to goldeneye. */ SUITE_MANIFEST,
} from './core/case.js'
export {
  /** @deprecated Internal to goldeneye. */ type CatalogQuery,
  /** @deprecated Internal to goldeneye. */ findCatalogRejection,
  /** @deprecated Internal to goldeneye. */ formatStandIn,
  /** @deprecated Internal to goldeneye. */ listCatalogRejections,
  /** @deprecated Internal to goldeneye. */ OID_PLACEHOLDER,
  /** @deprecated Internal to goldeneye. */ parseCatalogQuery,
  /** @deprecated Internal to goldeneye. */ STAND_IN,
} from './core/catalog-query.js'
export type {
  /** @deprecated Internal to goldeneye. */ CheckRecord,
} from './core/check.js'
export {
  /** @deprecated Internal to goldeneye. */ type AttemptEnd,
  /** @deprecated Internal to goldeneye. */ type Client,
  /** @deprecated Internal to goldeneye. */ type ClientCall,
  /** @deprecated Internal to goldeneye. */ type ClientEvent,
  /** @deprecated Internal to goldeneye. */ type ClientGroup,
  /** @deprecated Internal to goldeneye. */ type ClientStatement,
  /** @deprecated Internal to goldeneye. */ CONNECT,
  /** @deprecated Internal to goldeneye. */ type Committed,
  /** @deprecated Internal to goldeneye. */ type ConnectionAttempt,
  /** @deprecated Internal to goldeneye. */ type ExpectedWrite,
  /** @deprecated Internal to goldeneye. */ type FaultEvent,
  /** @deprecated Internal to goldeneye. */ type Note,
  /** @deprecated Internal to goldeneye. */ type OwnLoad,
  /** @deprecated Internal to goldeneye. */ type Program,
  /** @deprecated Internal to goldeneye. */ type Request,
  /** @deprecated Internal to goldeneye. */ ROWS_OF_NODE,
  /** @deprecated Internal to goldeneye. */ type RowChange,
  /** @deprecated Internal to goldeneye. */ type TestedGuarantee,
  /** @deprecated Internal to goldeneye. */ type TransactionStep,
} from './core/client.js'
export {
  /** @deprecated Internal to goldeneye. */ clip,
} from './core/clip.js'
export {
  /** @deprecated Internal to goldeneye. */ DecisiveStatements,
} from './core/decisive-statements.js'
export {
  /** @deprecated Internal to goldeneye. */ ERROR_CLASSES,
  /** @deprecated Internal to goldeneye. */ type ErrorClass,
  /** @deprecated Internal to goldeneye. */ isToldToRetry,
  /** @deprecated Internal to goldeneye. */ RACE_SQLSTATES,
  /** @deprecated Internal to goldeneye. */ RETRY_WORDS,
} from './core/error-class.js'
export {
  /** @deprecated Internal to goldeneye. */ AssertionFailure,
  /** @deprecated Internal to goldeneye. */ assert,
  /** @deprecated Internal to goldeneye. */ Interrupted,
  /** @deprecated Internal to goldeneye. */ refuse,
  /** @deprecated Internal to goldeneye. */ unreachable,
} from './core/errors.js'
export {
  /** @deprecated Internal to goldeneye. */ type Concurrent,
  /** @deprecated Internal to goldeneye. */ hasAnswer,
  /** @deprecated Internal to goldeneye. */ statusBefore,
  /** @deprecated Internal to goldeneye. */ type Unrepeated,
  /** @deprecated Internal to goldeneye. */ type UnrepeatedAnswer,
} from './core/history.js'
export {
  /** @deprecated Internal to goldeneye. */ type Known,
  /** @deprecated Internal to goldeneye. */ type KnownCondition,
  /** @deprecated Internal to goldeneye. */ type KnownMatch,
  /** @deprecated Internal to goldeneye. */ VERSION_COMPARISONS,
  /** @deprecated Internal to goldeneye. */ type VersionComparison,
} from './core/known.js'
export type {
  /** @deprecated Internal to goldeneye. */ Anomaly,
  /** @deprecated Internal to goldeneye. */ MismatchCode,
  /** @deprecated Internal to goldeneye. */ MismatchFacts,
} from './core/mismatch-code.js'
export {
  /** @deprecated Internal to goldeneye. */ describeMissingCapabilities,
} from './core/missing-capabilities.js'
export {
  /** @deprecated Internal to goldeneye. */ DAMAGES,
  /** @deprecated Internal to goldeneye. */ type Damage,
  /** @deprecated Internal to goldeneye. */ type FaultAction,
  /** @deprecated Internal to goldeneye. */ type FaultObserver,
  /** @deprecated Internal to goldeneye. */ type FaultState,
  /** @deprecated Internal to goldeneye. */ findUndo,
  /** @deprecated Internal to goldeneye. */ type Guarantees,
  /** @deprecated Internal to goldeneye. */ isUndo,
  /** @deprecated Internal to goldeneye. */ type NodeAction,
  /** @deprecated Internal to goldeneye. */ type NodeControl,
  /** @deprecated Internal to goldeneye. */ RESTORED_NODE,
  /** @deprecated Internal to goldeneye. */ UNDONE_BY,
} from './core/node-control.js'
export {
  /** @deprecated Internal to goldeneye. */ type DeclaredType,
  /** @deprecated Internal to goldeneye. */ type Done,
  /** @deprecated Internal to goldeneye. */ type Failure,
  /** @deprecated Internal to goldeneye. */ isDiskFull,
  /** @deprecated Internal to goldeneye. */ isSuccess,
  /** @deprecated Internal to goldeneye. */ isTimeout,
  /** @deprecated Internal to goldeneye. */ lateAnswer,
  /** @deprecated Internal to goldeneye. */ type Notice,
  /** @deprecated Internal to goldeneye. */ type Reply,
  /** @deprecated Internal to goldeneye. */ type TransactionStatus,
  /** @deprecated Internal to goldeneye. */ UNFINISHED,
  /** @deprecated Internal to goldeneye. */ type Unknown,
  /** @deprecated Internal to goldeneye. */ type Violation,
  /** @deprecated Internal to goldeneye. */ warningOfLoss,
} from './core/outcome.js'
export {
  /** @deprecated Internal to goldeneye. */ aloneIn,
  /** @deprecated Internal to goldeneye. */ type CaseId,
  /** @deprecated Internal to goldeneye. */ type ClientSpec,
  /** @deprecated Internal to goldeneye. */ type Driver,
  /** @deprecated Internal to goldeneye. */ mapStatements,
  /** @deprecated Internal to goldeneye. */ type NodeChoice,
  /** @deprecated Internal to goldeneye. */ planOfSessions,
  /** @deprecated Internal to goldeneye. */ planOfStatements,
  /** @deprecated Internal to goldeneye. */ SCRATCH_DATABASE,
  /** @deprecated Internal to goldeneye. */ type SessionSpec,
  /** @deprecated Internal to goldeneye. */ statementAt,
  /** @deprecated Internal to goldeneye. */ statementsOf,
} from './core/plan.js'
export {
  /** @deprecated Internal to goldeneye. */ CAPABILITIES,
  /** @deprecated Internal to goldeneye. */ CLIENT_CAPABILITIES,
  /** @deprecated Internal to goldeneye. */ ENGINE_CAPABILITIES,
  /** @deprecated Internal to goldeneye. */ type EndpointCapability,
  /** @deprecated Internal to goldeneye. */ type Loss,
  /** @deprecated Internal to goldeneye. */ PROJECTIONS,
  /** @deprecated Internal to goldeneye. */ type Projection,
  /** @deprecated Internal to goldeneye. */ type Refused,
  /** @deprecated Internal to goldeneye. */ type TypeSpelling,
  /** @deprecated Internal to goldeneye. */ type UnstableFunctions,
} from './core/profile.js'
export {
  /** @deprecated Internal to goldeneye. */ describeInvalidMessage,
  /** @deprecated Internal to goldeneye. */ describeProtocolResponse,
  /** @deprecated Internal to goldeneye. */ getAmountRange,
  /** @deprecated Internal to goldeneye. */ INVALID_MESSAGE_NAMES,
  /** @deprecated Internal to goldeneye. */ INVALID_MESSAGES,
  /** @deprecated Internal to goldeneye. */ type InvalidMessage,
  /** @deprecated Internal to goldeneye. */ type InvalidMessageName,
  /** @deprecated Internal to goldeneye. */ type InvalidTest,
  /** @deprecated Internal to goldeneye. */ type InvalidTestResult,
  /** @deprecated Internal to goldeneye. */ isProtocolTestCode,
  /** @deprecated Internal to goldeneye. */ type OtherSessions,
  /** @deprecated Internal to goldeneye. */ PROTOCOL_TEST_CODES,
  /** @deprecated Internal to goldeneye. */ type ProtocolResponse,
  /** @deprecated Internal to goldeneye. */ type ProtocolTest,
  /** @deprecated Internal to goldeneye. */ type ProtocolTestResult,
  /** @deprecated Internal to goldeneye. */ ROBUSTNESS_ORACLE,
  /** @deprecated Internal to goldeneye. */ ROBUSTNESS_WORKLOAD,
  /** @deprecated Internal to goldeneye. */ VALID_TESTS,
  /** @deprecated Internal to goldeneye. */ type ValidTestName,
  /** @deprecated Internal to goldeneye. */ type ValidTestResult,
} from './core/protocol-test.js'
export type {
  /** @deprecated Internal to goldeneye. */ ServerLog,
  /** @deprecated Internal to goldeneye. */ ServerReport,
} from './core/server-report.js'
export type {
  /** @deprecated Internal to goldeneye. */ StateReport,
  /** @deprecated Internal to goldeneye. */ StateUnavailable,
} from './core/state.js'
export {
  /** @deprecated Internal to goldeneye. */ type CellRule,
  /** @deprecated Internal to goldeneye. */ type ColumnRule,
  /** @deprecated Internal to goldeneye. */ type Comparison,
  /** @deprecated Internal to goldeneye. */ type CopyData,
  /** @deprecated Internal to goldeneye. */ DELIVERIES,
  /** @deprecated Internal to goldeneye. */ type Delivery,
  /** @deprecated Internal to goldeneye. */ type Spelling,
  /** @deprecated Internal to goldeneye. */ type WireForm,
} from './core/statement.js'
export {
  /** @deprecated Internal to goldeneye. */ IN_PROCESS,
  /** @deprecated Internal to goldeneye. */ type Kept,
  /** @deprecated Internal to goldeneye. */ type Limits,
  /** @deprecated Internal to goldeneye. */ type NodeAddress,
  /** @deprecated Internal to goldeneye. */ type ProcessUsage,
  /** @deprecated Internal to goldeneye. */ type Scope,
  /** @deprecated Internal to goldeneye. */ type Session,
  /** @deprecated Internal to goldeneye. */ type SessionAttempt,
  /** @deprecated Internal to goldeneye. */ type Shell,
  /** @deprecated Internal to goldeneye. */ type Target,
  /** @deprecated Internal to goldeneye. */ type TargetFacts,
} from './core/target.js'
export {
  /** @deprecated Internal to goldeneye. */ findMarkers,
  /** @deprecated Internal to goldeneye. */ type Marker,
  /** @deprecated Internal to goldeneye. */ nameMarker,
  /** @deprecated Internal to goldeneye. */ nameUntestedFeature,
  /** @deprecated Internal to goldeneye. */ TENANT_FEATURES,
  /** @deprecated Internal to goldeneye. */ TENANT_ORACLE,
  /** @deprecated Internal to goldeneye. */ TENANT_WORKLOAD,
  /** @deprecated Internal to goldeneye. */ type Tenant,
  /** @deprecated Internal to goldeneye. */ type TenantFacts,
  /** @deprecated Internal to goldeneye. */ type TenantFeature,
  /** @deprecated Internal to goldeneye. */ usesSecondLogin,
} from './core/tenants.js'
export {
  /** @deprecated Internal to goldeneye. */ type Agree,
  /** @deprecated Internal to goldeneye. */ type Ignored,
  /** @deprecated Internal to goldeneye. */ type Inconclusive,
  /** @deprecated Internal to goldeneye. */ MISMATCH_KINDS,
  /** @deprecated Internal to goldeneye. */ type MismatchKind,
  /** @deprecated Internal to goldeneye. */ mismatchesIn,
  /** @deprecated Internal to goldeneye. */ OUTAGE_ORACLE,
} from './core/verdict.js'
export {
  /** @deprecated Internal to goldeneye. */ DUCKLAKE_VERSIONS,
  /** @deprecated Internal to goldeneye. */ type DuckLakeVersion,
  /** @deprecated Internal to goldeneye. */ filterSharedTypes,
} from './core/workload.js'
export {
  /** @deprecated Internal to goldeneye. */ committed,
  /** @deprecated Internal to goldeneye. */ rolledBack,
  /** @deprecated Internal to goldeneye. */ type TrackedCatalog,
  /** @deprecated Internal to goldeneye. */ visibleTo,
  /** @deprecated Internal to goldeneye. */ withTable,
  /** @deprecated Internal to goldeneye. */ withTableChanged,
} from './generate/catalog.js'
export {
  /** @deprecated Internal to goldeneye. */ drawPresent,
  /** @deprecated Internal to goldeneye. */ drawValue,
  /** @deprecated Internal to goldeneye. */ type ScalarType,
  /** @deprecated Internal to goldeneye. */ scalar,
  /** @deprecated Internal to goldeneye. */ type TypedText,
} from './generate/columns/scalar.js'
export {
  /** @deprecated Internal to goldeneye. */ NUL_TEXT,
} from './generate/columns/texts.js'
export {
  /** @deprecated Internal to goldeneye. */ COLUMN_TYPES,
  /** @deprecated Internal to goldeneye. */ columnType,
} from './generate/columns/types.js'
export {
  /** @deprecated Internal to goldeneye. */ defineProgram,
  /** @deprecated Internal to goldeneye. */ readArguments,
} from './generate/define.js'
export {
  /** @deprecated Internal to goldeneye. */ diceOf,
} from './generate/dice.js'
export {
  /** @deprecated Internal to goldeneye. */ drawExpression,
  /** @deprecated Internal to goldeneye. */ type ExpressionChoice,
  /** @deprecated Internal to goldeneye. */ type ExpressionColumn,
  /** @deprecated Internal to goldeneye. */ VALUE_KINDS,
  /** @deprecated Internal to goldeneye. */ type ValueKind,
} from './generate/expressions.js'
export {
  /** @deprecated Internal to goldeneye. */ type AnySchema,
  /** @deprecated Internal to goldeneye. */ builder,
  /** @deprecated Internal to goldeneye. */ compiled,
  /** @deprecated Internal to goldeneye. */ typedValue,
} from './generate/kysely.js'
export {
  /** @deprecated Internal to goldeneye. */ anySession,
  /** @deprecated Internal to goldeneye. */ freshNumber,
  /** @deprecated Internal to goldeneye. */ type Numbering,
  /** @deprecated Internal to goldeneye. */ reach,
  /** @deprecated Internal to goldeneye. */ type Telling,
} from './generate/plan-state.js'
export {
  /** @deprecated Internal to goldeneye. */ begin,
  /** @deprecated Internal to goldeneye. */ finish,
  /** @deprecated Internal to goldeneye. */ sessionsIn,
  /** @deprecated Internal to goldeneye. */ type TransactionState,
  /** @deprecated Internal to goldeneye. */ transactionOf,
} from './generate/script.js'
export {
  /** @deprecated Internal to goldeneye. */ caseSeed,
  /** @deprecated Internal to goldeneye. */ deriveSeed,
  /** @deprecated Internal to goldeneye. */ parseSeed,
} from './generate/seed.js'
export {
  /** @deprecated Internal to goldeneye. */ drawStorageSteps,
  /** @deprecated Internal to goldeneye. */ STORAGE_SESSION,
} from './generate/storage/storage-steps.js'
export {
  /** @deprecated Internal to goldeneye. */ addStorage,
  /** @deprecated Internal to goldeneye. */ withStorage,
} from './generate/storage/with-storage.js'
export {
  /** @deprecated Internal to goldeneye. */ keyOf,
  /** @deprecated Internal to goldeneye. */ plainColumns,
  /** @deprecated Internal to goldeneye. */ type TrackedColumn,
  /** @deprecated Internal to goldeneye. */ type TrackedTable,
  /** @deprecated Internal to goldeneye. */ withColumn,
  /** @deprecated Internal to goldeneye. */ withColumnRenamed,
  /** @deprecated Internal to goldeneye. */ withoutColumn,
} from './generate/table.js'
export {
  /** @deprecated Internal to goldeneye. */ asParameter,
  /** @deprecated Internal to goldeneye. */ literal,
  /** @deprecated Internal to goldeneye. */ type StatementWriter,
  /** @deprecated Internal to goldeneye. */ statementWriter,
} from './generate/writer.js'
export {
  /** @deprecated Internal to goldeneye. */ type CopyFormat,
  /** @deprecated Internal to goldeneye. */ type CopyFromStdin,
  /** @deprecated Internal to goldeneye. */ knownCopyFromStdin,
} from './sql/copy-from-stdin.js'
export {
  /** @deprecated Internal to goldeneye. */ identifierName,
  /** @deprecated Internal to goldeneye. */ quoteIdentifier,
  /** @deprecated Internal to goldeneye. */ quoteString,
} from './sql/identifiers.js'
export {
  /** @deprecated Internal to goldeneye. */ significantTokens,
  /** @deprecated Internal to goldeneye. */ type Token,
  /** @deprecated Internal to goldeneye. */ wordOf,
} from './sql/lexer.js'
export type {
  /** @deprecated Internal to goldeneye. */ Grammar,
} from './sql/peg/grammar.js'
export {
  /** @deprecated Internal to goldeneye. */ parseText,
  /** @deprecated Internal to goldeneye. */ type SyntaxNode,
  /** @deprecated Internal to goldeneye. */ type SyntaxTree,
} from './sql/peg/parse.js'
export {
  /** @deprecated Internal to goldeneye. */ lastName,
  /** @deprecated Internal to goldeneye. */ listIn,
  /** @deprecated Internal to goldeneye. */ nodeOf,
  /** @deprecated Internal to goldeneye. */ nodesOf,
  /** @deprecated Internal to goldeneye. */ textOf,
} from './sql/peg/tree.js'
export {
  /** @deprecated Internal to goldeneye. */ splitStatements,
} from './sql/split.js'
export {
  /** @deprecated Internal to goldeneye. */ statementKind,
} from './sql/statement-kind.js'
export {
  /** @deprecated Internal to goldeneye. */ copiedRows,
} from './targets/duckdb/copy-in/read-rows.js'
export {
  /** @deprecated Internal to goldeneye. */ duckdbGrammar,
} from './targets/duckdb/grammar.js'
export {
  /** @deprecated Internal to goldeneye. */ withMirrorDatabase,
} from './targets/ducklake/mirror-database.js'
export {
  /** @deprecated Internal to goldeneye. */ duckdbTextOf,
} from './values/duckdb/canonical-to-duckdb.js'
export {
  /** @deprecated Internal to goldeneye. */ sentText,
} from './values/postgres/cell-encoding.js'
export {
  /** @deprecated Internal to goldeneye. */ columnReader,
} from './values/postgres/column-reader.js'
export {
  /** @deprecated Internal to goldeneye. */ duckTypeOfOid,
} from './values/postgres/wire-canonical.js'
export {
  /** @deprecated Internal to goldeneye. */ type DuckType,
  /** @deprecated Internal to goldeneye. */ parseDuckType,
} from './values/types/duck-type.js'
export {
  /** @deprecated Internal to goldeneye. */ lostOnWire,
} from './values/types/loss-on-wire.js'
export {
  /** @deprecated Internal to goldeneye. */ copyRows,
  /** @deprecated Internal to goldeneye. */ hasCopyForm,
} from './wire/client/copy-writer.js'
