import { classifyError } from '../../../oracles/lake-model/describe.js'
import { createNumberReplacer } from '../../../src/cases/anonymize/swap.js'
import { anonymizeValue } from '../../../src/cases/anonymize/value.js'
import { toMessageTemplate } from '../../../src/cases/features/case-features.js'
import { loadCase } from '../../../src/cases/import/load.js'
import { readEffect } from '../../../src/cases/import/lost/effect.js'
import { toArrayConstructor } from '../../../src/cases/import/postgres/expressions.js'
import { toStatementTemplate } from '../../../src/cases/import/postgres/statement-template.js'
import { guessSqlstate } from '../../../src/cases/import/server-log/message.js'
import { hasOneRow } from '../../../src/compare/determined/one-row.js'
import { volatileCall } from '../../../src/compare/determined/volatile.js'
import { findRandomUse } from '../../../src/compare/varying/random-uses.js'
import { CATALOGS } from '../../../src/mutants/catalogs.js'
import { QUERIES } from '../../../src/mutants/queries.js'
import { WRITES } from '../../../src/mutants/writes.js'
import { readAttach } from '../../../src/sql/attach.js'
import { countWidestColumnList } from '../../../src/sql/column-count.js'
import { parseCopyFromStdin } from '../../../src/sql/copy-from-stdin.js'
import { parseCopyToStdout } from '../../../src/sql/copy-to-stdout.js'
import { parseCursorStatement } from '../../../src/sql/cursor-statement.js'
import { findAlterHazard } from '../../../src/sql/ddl/catalog-lookups.js'
import { listDdl, mayBuildIndex } from '../../../src/sql/ddl/read-ddl.js'
import { classifyDuckDBError, classifyForwardedError } from '../../../src/sql/duckdb-error.js'
import { readEffects } from '../../../src/sql/effects.js'
import { tokenize } from '../../../src/sql/lexer.js'
import { numberPositionalParameters } from '../../../src/sql/parameters.js'
import { findPlaceholders } from '../../../src/sql/placeholders.js'
import { splitQuery } from '../../../src/sql/query-parts.js'
import { queryShape, stripLimit } from '../../../src/sql/query-shape.js'
import { placedTokens } from '../../../src/sql/query-tokens.js'
import { readPaths } from '../../../src/sql/read-paths.js'
import { toggleOptionalKeywords, useSynonyms } from '../../../src/sql/rewording.js'
import { mayFailOnRow } from '../../../src/sql/row-errors.js'
import { isSameDefinition } from '../../../src/sql/same-definition.js'
import { redactSecrets } from '../../../src/sql/secrets.js'
import { leavesSessionState } from '../../../src/sql/session-state.js'
import { rewriteSetConfig } from '../../../src/sql/set-config.js'
import { changesSearchPath } from '../../../src/sql/setting.js'
import { readsSharedCatalog, restructuresStorage } from '../../../src/sql/shared-state.js'
import { isDestructiveMaintenance } from '../../../src/sql/side-effects.js'
import { skeleton } from '../../../src/sql/skeleton.js'
import { splitStatements } from '../../../src/sql/split.js'
import {
  endsTransaction,
  isRead,
  statementKind,
  writesInCte,
} from '../../../src/sql/statement-kind.js'
import { splitStorageClause } from '../../../src/sql/storage-clause.js'
import { listLiterals } from '../../../src/sql/string-value.js'
import { isUnsupportedError } from '../../../src/sql/unsupported.js'
import { findInsertRowRanges } from '../../../src/sql/values-rows.js'

import { migrateMismatch } from '../../../src/stored/log-mismatches.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'

import {
  type ContainedStatement,
  Containment,
  type ContainmentRefusal,
} from '../../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../../src/targets/containment/session-namespace.js'
import { mayChangeInstance } from '../../../src/targets/duckdb/instance-changes.js'
import { moveCauseFirst } from '../../../src/targets/ducklake/lake-session.js'
import { listAwaitedObjects } from '../../../src/targets/postgres-protocol/cluster/barrier/written-objects.js'
import { parseEarlierInvalidation } from '../../../src/targets/postgres-protocol/invalidated.js'
import { parseRowText } from '../../../src/targets/row-text.js'
import { ReportReader } from '../../../src/targets/server-log/report-reader.js'
import { normalizeJsonText } from '../../../src/values/compare/json-value.js'
import { classifyValueDifference } from '../../../src/values/compare/value-difference.js'
import { getTextReader } from '../../../src/values/postgres/from-pg-text.js'
import { parseArrayText } from '../../../src/values/postgres/pg-array-text.js'
import { anyDuckType } from '../../../src/values/types/duck-type.js'

/** Reads a text. It may reject it with a UsageError. */
export type Scanner = (text: string) => unknown

const reader = await getSharedStatementReader()
const functions = new FunctionCatalog()
await functions.learnFrom(undefined, reader)

function guard(sql: string): ContainedStatement | ContainmentRefusal {
  const rules = { isOwnServer: false, hasFiles: false, functions }
  return new Containment(reader, rules).contain(sql, NEW_SESSION, 'temp')
}

export const SQL_SCANNERS: Readonly<Record<string, Scanner>> = {
  guard,
  tokenize,
  splitStatements,
  skeleton,
  queryShape,
  statementKind,
  readEffects,
  isDestructiveMaintenance,
  parseCopyToStdout,
  parseCopyFromStdin,
  leavesSessionState,
  redactSecrets,
  findPlaceholders,
  readsSharedCatalog,
  restructuresStorage,
  rewriteSetConfig,
  findAlterHazard,
  listDdl,
  mayBuildIndex,
  isRead,
  writesInCte,
  endsTransaction,
  splitQuery,
  readPaths,
  stripLimit,
  splitStorageClause,
  mayFailOnRow,
  listLiterals,
  changesSearchPath,
  parseCursorStatement,
  useSynonyms,
  toggleOptionalKeywords,
  findInsertRowRanges,
  readAttach,
  numberPositionalParameters,
  countWidestColumnList,
  volatileCall,
  hasOneRow,
  listAwaitedObjects,
  mayChangeInstance,
  readEffect,
  toStatementTemplate,
  isSameDefinition: (sql) => isSameDefinition(sql, `${sql} x`),
  findRandomUse: (sql) => findRandomUse(placedTokens(sql), new Set(['a'])),
}

export const MUTANT_REWRITES: Readonly<Record<string, Scanner>> = Object.fromEntries(
  Object.entries({ ...QUERIES, ...WRITES, ...CATALOGS }).flatMap(([name, mutant]) =>
    'rewrite' in mutant ? [[name, mutant.rewrite]] : [],
  ),
)

const TYPES = [
  ...['INTEGER', 'DOUBLE', 'DECIMAL(18,3)', 'VARCHAR', 'BLOB', 'JSON', 'TIMESTAMP', 'INTERVAL'],
  ...['INTEGER[]', 'VARCHAR[][]', 'STRUCT(a VARCHAR)', 'MAP(VARCHAR, INTEGER)'],
]

function compareValue(typeName: string): Scanner {
  const type = anyDuckType(typeName)
  return (text) => classifyValueDifference(null, getTextReader(type)(text) ?? text, type)
}

/** Readers of a server's values, type names and error messages. */
export const VALUE_SCANNERS: Readonly<Record<string, Scanner>> = {
  ...Object.fromEntries(TYPES.map((name) => [name, compareValue(name)])),
  anyDuckType,
  parseArrayText,
  normalizeJsonText,
  parseRowText,
  toArrayConstructor,
  classifyDuckDBError,
  classifyForwardedError,
  guessSqlstate,
  parseEarlierInvalidation,
  moveCauseFirst,
  toMessageTemplate: (message) => toMessageTemplate(message, []),
  isUnsupportedError: (message) =>
    isUnsupportedError({ kind: 'error', errorClass: 'other', message }),
  classifyError: (message) => classifyError({ kind: 'error', errorClass: 'other', message }),
  parseSymptom: (shows) => parseSymptom({ shows }),
  migrateMismatch: (text) =>
    (['value', 'state', 'protocol', 'error-class'] as const).map((mismatch) =>
      migrateMismatch({ mismatch, summary: text, reference: text, subject: `a\ntable:${text}` }),
    ),
  ReportReader: (text) => {
    const reports = new ReportReader()
    for (const line of ['panic: a', ...text.split('\n')]) reports.add(line)
    return reports.take()
  },
}

/** It is the slowest scanner, so it has a test of its own. */
export const ANONYMIZER: Readonly<Record<string, Scanner>> = {
  anonymizeValue: (text) => anonymizeValue(createNumberReplacer(new Uint8Array(1)), text),
}

/** The dialect is given, because choosing one would execute the script. */
function importAs(path: string, embed: (text: string) => string, isDuckDB = false): Scanner {
  return (text) => loadCase(path, { piped: embed(text), isDuckDB })
}

const TIME = '2026-01-02 03:04:05.678 UTC'
const quoteCsv = (text: string) => `"${text.replaceAll('"', '""')}"`

export const IMPORTERS: Readonly<Record<string, Scanner>> = {
  'PostgreSQL script': importAs('a.sql', (text) => text),
  'DuckDB script': importAs('a.sql', (text) => text, true),
  report: importAs('a.md', (text) => `It fails:\n\n\`\`\`sql\nSELECT 1;\n\`\`\`\n\n${text}`),
  transcript: importAs('a.txt', (text) => `db=# SELECT 1;\ndb=# ${text}`),
  'case file': importAs('a.case.sql', (text) => `-- goldeneye case 1\n${text}`),
  ...Object.fromEntries(
    ['goldeneye case', '@driver a', '@params', '@compare', '@delivery', '@session', 'finding:'].map(
      (start) => [start, importAs('a.case.sql', (text) => `-- ${start} ${text}\nSELECT 1;`)],
    ),
  ),
  sqllogictest: importAs('a.test', (text) => `statement ok\n${text}`),
  trace: importAs('a.jsonl', (sql) => `${JSON.stringify({ kind: 'sql', connection: 1, sql })}\n`),
  'stderr log': importAs(
    'a.log',
    (sql) => `${TIME} [7] LOG:  statement: ${sql.replaceAll('\n', '\n\t')}\n`,
  ),
  csvlog: importAs(
    'a.csv',
    (sql) =>
      `${TIME},me,shop,7,[local],6a.7,1,idle,${TIME},3/1,0,LOG,00000,${quoteCsv(`statement: ${sql}`)},,,,,,,,,,client backend,,0\n`,
  ),
  jsonlog: importAs(
    'a.json',
    (sql) =>
      `${JSON.stringify({ timestamp: TIME, session_id: 's', error_severity: 'LOG', message: `statement: ${sql}` })}\n`,
  ),
  'DuckDB log': importAs(
    'a.csv',
    (sql) => `connection_id,type,message\n1,QueryLog,${quoteCsv(sql)}\n`,
  ),
  'dbt log': importAs(
    'dbt.log',
    (sql) => `03:04:05.678 [debug] [MainThread]: On model.a.b: ${sql}\n`,
  ),
  'SQLMesh log': importAs(
    'a.log',
    (sql) =>
      `2026-01-02 03:04:05,678 - MainThread - sqlmesh.core - INFO - Executing SQL: ${sql} (base.py:1)\n`,
  ),
}
