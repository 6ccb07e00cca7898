import { DelegatingSession } from '../../src/lab/delegating-session.js'
import { EngineError, type EngineSession } from '../../src/lab/engine.js'
import { foldPostgresIdentifier, quoteString } from '../../src/sql/identifiers.js'
import { significantTokens, wordOf } from '../../src/sql/lexer.js'
import type { TextEdit } from '../../src/sql/text-edits.js'
import type { Description } from '../../src/targets/duckdb/describe.js'
import { OID } from '../../src/values/types/sql-types.js'
import type { WireMessage } from '../../src/wire/server/frame-reader.js'
import { readFrontendMessage } from '../../src/wire/server/frontend-message.js'
import { buildWireMessage } from '../../src/wire/server/messages.js'
import type { BuggySession, ServerBug } from './bug.js'
import { LostAutocommitSession } from './lost-autocommit.js'
import { ENDLESS, refusing, rewriting, type Statement } from './sessions.js'
import {
  type Call,
  flatten,
  hasParameter,
  isSubquery,
  listCalls,
  listColumns,
  listSelects,
  type Nodes,
  replace,
  surround,
  textOf,
  unwrap,
} from './syntax.js'

const COMMITS = 'https://github.com/dolthub/doltgresql/commit'
const INT4_ONE = Buffer.from([0, 0, 0, 1])
const INSERT_TWO = 'INSERT INTO t VALUES ($1, $2) RETURNING a'
/** After these, INDEX is the keyword, or a label that may be any word. */
const BEFORE_ALLOWED_INDEX = /^(?:CREATE|UNIQUE|DROP|ALTER|REPLACE|USING|AS|\.)$/

export const DOLTGRES_BUGS: readonly ServerBug[] = [
  {
    name: 'declared-types-dropped',
    source: `${COMMITS}/98e4fc36f62dfe5bbba0c8783c9744a467f4a8f8`,
    infect: (session, acted) =>
      Object.assign(new DelegatingSession(session), {
        receive: (frame: WireMessage) => dropDeclaredTypes(frame, acted),
      }),
    example: {
      setup: ['CREATE TABLE t (a BIGINT, b BOOLEAN)'],
      trigger: { sql: INSERT_TWO, values: [INT4_ONE, null], oids: [OID.int4, 0] },
      right: '1',
      wrong: /incorrect binary data format/,
      nearMiss: { sql: INSERT_TWO, values: [INT4_ONE, null], oids: [OID.int4, OID.bool] },
    },
  },
  {
    name: 'use-keeps-quotes',
    source: `${COMMITS}/19d234ee10dd8918f2108e56f9fa3d473bc0bda6`,
    infect: refusing(refuseQuotedDatabase),
    example: {
      setup: [`ATTACH ':memory:' AS "my-db"`, `ATTACH ':memory:' AS plain`],
      trigger: 'USE "my-db"',
      right: '',
      wrong: /no database/,
      nearMiss: 'USE "plain"',
    },
  },
  {
    name: 'index-is-reserved',
    source: `${COMMITS}/bc5cd2ce4f1dd4000667d8abf889c4658fdd872d`,
    infect: reserveIndex,
    example: {
      setup: ['CREATE TABLE t ("index" INTEGER)', 'CREATE INDEX i ON t ("index")'],
      trigger: 'CREATE TABLE u (index INTEGER)',
      right: '',
      wrong: /syntax error/,
      nearMiss: 'SELECT t.index AS index FROM t',
    },
  },
  {
    name: 'autocommit-lost-after-ddl',
    source: `${COMMITS}/e6c1465d8fb9ecea1e41502804b9051ce5efd098`,
    infect: (session, acted) => new LostAutocommitSession(session, acted),
    example: {
      setup: [
        'CREATE TABLE t (a INTEGER)',
        'INSERT INTO t VALUES (1)',
        { sql: 'CREATE TABLE u (a INTEGER)' },
        'INSERT INTO t VALUES (2)',
      ],
      trigger: { sql: 'SELECT a FROM t ORDER BY a', isOnOtherConnection: true },
      right: '1; 2',
      wrong: '1',
      nearMiss: 'SELECT a FROM t ORDER BY a',
    },
  },
  {
    name: 'series-cannot-descend',
    source: `${COMMITS}/e0f37893988bb6e36ef14fac9862cb14123e1af1`,
    infect: rewriting(({ sql, nodes }) =>
      listSelects(nodes).flatMap(({ FROM = [] }) =>
        listCalls(FROM)
          .filter(({ name }) => name.word === 'GENERATE_SERIES' && FROM.includes(name))
          .flatMap((call) => stopOnlyAboveEnd(sql, call)),
      ),
    ),
    example: {
      setup: [],
      trigger: 'SELECT * FROM generate_series(3, 1, -1)',
      right: '3; 2; 1',
      wrong: '',
      nearMiss: 'SELECT * FROM generate_series(-1, 3, 3 - 1)',
    },
  },
  {
    name: 'in-stops-at-null',
    source: `${COMMITS}/6cd2bf734f0ae68fe8800f890f1733ee454db598`,
    infect: rewriting((statement) =>
      listCalls(statement.nodes, { entersSubqueries: true })
        .filter(({ name, parentheses }) => name.word === 'IN' && !isSubquery(parentheses.inside))
        .flatMap(({ args }) => hideItemsAfterNull(statement, args)),
    ),
    example: {
      setup: ['CREATE TABLE t AS SELECT 2 AS a, NULL::INTEGER AS b'],
      trigger: 'SELECT a IN (1, NULL, 2), a IN (b, 2) FROM t',
      right: 't,t',
      wrong: 'NULL,NULL',
      nearMiss: 'SELECT a IN (2, NULL, 1), a IN (a + 1, 2) FROM t',
    },
  },
]

/**
 * One undeclared parameter makes the server infer the types of all. A binary value of another
 * width is then refused, whereas Doltgres stored a wrong value that its fix does not show.
 */
function dropDeclaredTypes(frame: WireMessage, acted: () => void): WireMessage {
  const message = readFrontendMessage(frame)
  if (message.kind !== 'parse') return frame
  const { name, sql, parameterOids: oids } = message
  if (!oids.includes(0) || oids.every((oid) => oid === 0)) return frame
  acted()
  return buildWireMessage('P', (writer) => {
    writer.cstring(name).cstring(sql).uint16(oids.length)
    for (const _ of oids) writer.uint32(0)
  })
}

/** A name that needs quotes is looked up with them. */
async function refuseQuotedDatabase({
  nodes,
  session,
}: Statement): Promise<EngineError | undefined> {
  if (nodes.length !== 2 || nodes[0]?.word !== 'USE' || session.status() === 'E') return undefined
  const name = foldPostgresIdentifier(nodes[1]?.token.text ?? '')
  if (/^[\p{Ll}\p{Lo}_][\p{Ll}\p{Lo}\d_$]*$/u.test(name) || name.startsWith("'")) return undefined
  const { rows } = await session.execute(
    `SELECT 1 FROM duckdb_databases() WHERE database_name = ${quoteString(name)}`,
    [],
  )
  if (rows.length === 0) return undefined
  return new EngineError(`there is no database ""${name}""`, 'catalog', '3D000')
}

function reserveIndex(session: EngineSession, acted: () => void): BuggySession {
  const parse = (sql: string): void => {
    const words = significantTokens(sql).map((token) => wordOf(token) || token.text)
    const isName = (word: string, at: number): boolean =>
      word === 'INDEX' &&
      !BEFORE_ALLOWED_INDEX.test(words[at - 1] ?? '') &&
      words[at - 2] !== 'COMMENT'
    if (!words.some(isName)) return
    acted()
    throw new EngineError('syntax error at or near "index"', 'parser', '42601')
  }
  return new (class extends DelegatingSession {
    override async split(sql: string): Promise<readonly string[]> {
      parse(sql)
      return super.split(sql)
    }

    override async describe(
      sql: string,
      types: readonly (string | undefined)[],
    ): Promise<Description> {
      parse(sql)
      return super.describe(sql, types)
    }
  })(session)
}

/**
 * With a negative step, a series that starts above its end is empty. Any other one never ended,
 * which is an error here so that the benchmark keeps its memory.
 */
function stopOnlyAboveEnd(sql: string, { args }: Call): readonly TextEdit[] {
  const [start, end, step] = args.map((arg) => `(${textOf(sql, arg)})`)
  const stepNodes = args[2] ?? []
  if (!step?.includes('-') && !hasParameter(stepNodes) && listColumns(stepNodes).length === 0)
    return []
  const isNegative = `${step} < -${step}`
  const cases =
    `CASE WHEN ${isNegative} AND ${start} > ${end} THEN -${step} ` +
    `WHEN ${isNegative} AND ${start} <= ${end} THEN error('${ENDLESS}') ELSE `
  return surround(stepNodes, cases, ' END')
}

/** The search ends at the first NULL, so a later item cannot match. */
function hideItemsAfterNull(statement: Statement, items: readonly Nodes[]): readonly TextEdit[] {
  const nullTests: string[] = []
  let isAfterNull = false
  return items.flatMap((item) => {
    const edits = hideItem(item, isAfterNull ? 'true' : nullTests.join(' OR '))
    isAfterNull ||= unwrap(item).length === 1 && hasNull(statement, item)
    if (hasNull(statement, item) || listColumns(item).length > 0 || hasFunction(item))
      nullTests.push(`(${textOf(statement.sql, item)}) IS NULL`)
    return edits
  })
}

function hideItem(item: Nodes, condition: string): readonly TextEdit[] {
  if (condition === '') return []
  // In a CASE, a string literal would no longer take the type of the other side.
  if (condition === 'true' && item.length === 1 && item[0]?.token.kind === 'string')
    return [replace(item, 'NULL')]
  return surround(item, `CASE WHEN ${condition} THEN NULL ELSE `, ' END')
}

function hasNull({ parameters }: Statement, item: Nodes): boolean {
  return flatten(item).some(
    ({ word, token }) =>
      word === 'NULL' ||
      (token.kind === 'parameter' && parameters[Number(word.slice(1)) - 1]?.text === null),
  )
}

function hasFunction(item: Nodes): boolean {
  return (
    isSubquery(item) || listCalls(item).some(({ name }) => !/^(?:CAST|DECIMAL)$/.test(name.word))
  )
}
