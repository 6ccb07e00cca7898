import { assignsValues } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import { fakeTag } from './proxy/fake-responses.js'
import { defineRequestMutant, type Interceptor } from './proxy/fault.js'
import { defineResultMutant, defineStatefulResultMutant } from './proxy/results.js'
import {
  BRACKETS,
  buildUpToKeywordPattern,
  createSqlReplacement,
  restrictToStatementKind,
  rewriteMessages,
  rewriteMutant,
  type SqlRewrite,
  withMaskedLiterals,
} from './proxy/rewriting.js'

const TO_RETURNING = buildUpToKeywordPattern('RETURNING')
const TO_BRANCH = buildUpToKeywordPattern('WHEN|RETURNING')
const BRANCH = new RegExp(`\\bWHEN\\s+MATCHED\\b${TO_BRANCH}`, 'gi')
/** Lazily matches any SQL with balanced parentheses, up to the next part of the pattern. */
const SOME = `(?:[^()]|${BRACKETS})*?`

const CLOCK = String.raw`\b(?:now\(\)|current_timestamp\b)`
const RANDOM = String.raw`\brandom\(\)`
const UUID = String.raw`\b(?:gen_random_uuid|uuid)\(\)`

/** Servers that replicate statements replace the volatile calls in each write. */
function replaceInWrites(...replacements: readonly (readonly [string, string])[]): SqlRewrite {
  const all = replacements.map(([call, value]) => createSqlReplacement(call, value))
  return (sql) =>
    assignsValues(statementKind(sql)) ? all.reduce((text, replace) => replace(text), sql) : sql
}

/** Mutants that apply writes incorrectly or report wrong row counts. */
export const WRITES = {
  'default-as-null': rewriteMutant(
    'DEFAULT in the values of an INSERT is NULL',
    createSqlReplacement('(?<=[(,]\\s*)DEFAULT\\b', 'NULL'),
  ),
  'volatile-as-null': rewriteMutant(
    'now() and random() in a write are NULL',
    replaceInWrites([CLOCK, 'CAST(NULL AS TIMESTAMPTZ)'], [RANDOM, 'CAST(NULL AS FLOAT8)']),
  ),
  'clock-at-epoch': rewriteMutant(
    'now() in a write is the start of 1970',
    replaceInWrites([CLOCK, 'to_timestamp(0)']),
  ),
  'random-as-constant': rewriteMutant(
    'random() and uuid() in a write always have the same value',
    replaceInWrites([RANDOM, 'sqrt(0.5::FLOAT8)'], [UUID, 'CAST(md5(chr(97)) AS UUID)']),
  ),
  'replace-keeps-old-row': rewriteMutant(
    'INSERT OR REPLACE keeps the old row if the key already exists',
    createSqlReplacement('OR REPLACE INTO', 'OR IGNORE INTO'),
  ),
  'merge-deletes-nothing': rewriteMutant(
    'MERGE leaves the rows that it should delete',
    createSqlReplacement('THEN DELETE', 'THEN DO NOTHING'),
  ),
  'conflict-changes-nothing': rewriteMutant(
    'ON CONFLICT DO UPDATE leaves the row as it is',
    createSqlReplacement(`DO UPDATE${TO_RETURNING}`, 'DO NOTHING'),
  ),
  'merge-branches-reversed': rewriteMutant(
    'MERGE tries the branches for matched rows from the last to the first',
    withMaskedLiterals((sql) => {
      const branches = sql.match(BRANCH) ?? []
      return sql.replace(BRANCH, () => branches.pop() ?? '')
    }),
  ),
  'merge-inserts-nothing': rewriteMutant(
    'MERGE does not insert the rows that are not matched',
    createSqlReplacement(`THEN INSERT\\b${TO_BRANCH}`, 'THEN DO NOTHING'),
  ),
  'merge-condition-ignored': rewriteMutant(
    'WHEN MATCHED AND ... applies to every matched row',
    createSqlReplacement(
      `WHEN MATCHED AND\\b${buildUpToKeywordPattern('THEN')}`,
      'WHEN MATCHED AND true',
    ),
  ),
  'update-applied-twice': rewriteMutant(
    'an UPDATE adds twice what it should add',
    restrictToStatementKind(
      'UPDATE',
      createSqlReplacement(
        String.raw`((\w+)\s*=\s*(?:\w+\.)?\2\s*\+\s*)(\d+)`,
        (_, start, _column, number) => `${start}${2 * Number(number)}`,
      ),
    ),
  ),
  'update-default-keeps-value': rewriteMutant(
    'an UPDATE to DEFAULT leaves the value as it is',
    restrictToStatementKind('UPDATE', createSqlReplacement('(\\w+) = DEFAULT\\b', '$1 = $1')),
  ),
  'update-sets-first-column': rewriteMutant(
    'an UPDATE of several columns changes only the first',
    // Keep assignments with parameters, because the client binds values for them.
    restrictToStatementKind(
      'UPDATE',
      createSqlReplacement(
        `(SET (?:(?! (?:FROM|WHERE|RETURNING) )[^(),]|${BRACKETS})*)(,${buildUpToKeywordPattern('FROM|WHERE|RETURNING')})`,
        (all, first, others) => (/[$?]/.test(others) ? all : first),
      ),
    ),
  ),
  'delete-using-ignores-condition': rewriteMutant(
    'DELETE ... USING applies only the first of its conditions',
    restrictToStatementKind(
      'DELETE',
      createSqlReplacement(`(USING ${SOME})\\bAND\\b${TO_RETURNING}`, '$1'),
    ),
  ),
  'returning-shows-old-row': rewriteMutant(
    'RETURNING shows a counter as it was before the UPDATE',
    restrictToStatementKind(
      'UPDATE',
      createSqlReplacement(
        `(\\w+) = \\1 \\+ (\\d+)\\b(${SOME}\\bRETURNING\\b${SOME})\\b\\1\\b`,
        '$1 = $1 + $2$3$1 - $2 AS $1',
      ),
    ),
  ),
  'conflict-counts-all-rows': defineResultMutant(
    'INSERT ... ON CONFLICT also counts the rows that it skipped',
    (result) => {
      const { sql, tag = '', columns, rows } = result
      const isCounted = /\bon\s+conflict\b.{0,1000}\bnothing\b/is.test(sql) && CHANGED.test(tag)
      return isCounted && !columns && rows.length === 0 ? { ...result, tag: fakeTag(sql) } : result
    },
  ),
  'count-of-earlier-write': defineStatefulResultMutant(
    'a write returns the row count of the previous write',
    () => () => {
      let before: string | undefined
      return (result) => {
        const [, verb, count] = CHANGED.exec(result.tag ?? '') ?? []
        if (verb === undefined) return result
        const tag = `${verb} ${before ?? count}`
        before = count
        return { ...result, tag }
      }
    },
  ),
  'default-drawn-twice': rewriteMutant(
    'a default takes two numbers from its sequence for each row',
    createSqlReplacement(
      'INCREMENT (?:BY )?(\\d+)',
      (_, number) => `INCREMENT ${2 * Number(number)}`,
    ),
  ),
  'generated-column-not-updated': defineRequestMutant(
    'a generated column keeps its value when an UPDATE changes its row',
    () => freezeGeneratedColumns,
  ),
  'insert-loses-last-row': rewriteMutant(
    'a multi-row INSERT loses its last row',
    // Keep a row with parameters, because the client binds values for them.
    restrictToStatementKind(
      'INSERT',
      createSqlReplacement(
        `(VALUES\\s*${BRACKETS}(?:\\s*,\\s*${BRACKETS})*?)(\\s*,\\s*${BRACKETS})(?!\\s*,)`,
        (all, kept, last) => (/[$?]/.test(last) ? all : kept),
      ),
    ),
  ),
  'conflict-nothing-fails': rewriteMutant(
    'ON CONFLICT DO NOTHING fails if the key already exists',
    createSqlReplacement('ON CONFLICT DO NOTHING', ''),
  ),
  'conflict-condition-ignored': rewriteMutant(
    'ON CONFLICT DO UPDATE ... WHERE changes every row',
    createSqlReplacement(`(DO UPDATE SET ${SOME})\\bWHERE\\b${TO_RETURNING}`, '$1'),
  ),
  'excluded-is-old-row': rewriteMutant(
    'in ON CONFLICT DO UPDATE, excluded refers to the existing row',
    restrictToStatementKind(
      'INSERT',
      withMaskedLiterals((sql) => {
        const [, table = ''] = /\bINTO\s+(?:\w+\.)*(\w+)/i.exec(sql) ?? []
        return sql.replace(/\bEXCLUDED(?=\.)/gi, table)
      }),
    ),
  ),
  'check-not-held': rewriteMutant(
    'CHECK constraints are accepted but not enforced',
    createSqlReplacement(`(?:,\\s*)?(?:CONSTRAINT \\w+ )?CHECK\\s*${BRACKETS}`, ''),
  ),
  'unique-not-held': rewriteMutant(
    'UNIQUE constraints are accepted but not enforced',
    createSqlReplacement('UNIQUE\\b(?!\\s*\\()', ''),
  ),
  'foreign-key-not-held': rewriteMutant(
    'foreign keys are accepted but not enforced',
    createSqlReplacement(
      `(?:,\\s*(?:CONSTRAINT \\w+ )?FOREIGN KEY\\s*${BRACKETS}\\s*)?REFERENCES [^(]*${BRACKETS}(?: ON \\w+ (?:RESTRICT|NO ACTION))*`,
      '',
    ),
  ),
}

/** Matches the command tag of a write, and captures its row count. */
export const CHANGED = /^(INSERT 0|UPDATE|DELETE|MERGE) (\d+)$/

const TABLE = '((?:\\w+|"[^"]+")(?:\\.(?:\\w+|"[^"]+"))*)'
const INSERTED = new RegExp(`^\\s*insert\\s+into\\s+${TABLE}`, 'i')
const CREATED = new RegExp(`^\\s*create\\s+(?:or\\s+replace\\s+)?table\\s+${TABLE}`, 'i')
/** Matches a generated column, and captures its name, type and parenthesized expression. */
const GENERATED = new RegExp(
  `("[^"]+"|\\b\\w+\\b)([^(),]{0,100}(?:\\([^()]*\\)[^(),]{0,100})?)\\bgenerated\\s+always\\s+as\\s*(${BRACKETS})(?:\\s+virtual)?`,
  'gi',
)

/** Replaces a generated column with a regular one that is computed only once, on insert. */
function freezeGeneratedColumns(): Interceptor {
  const updates: { readonly table: string; readonly sql: string }[] = []
  return async (request, connection) => {
    for (const { sql } of request.statements) {
      const table = CREATED.exec(sql)?.[1]
      for (const [, column, , formula] of table ? sql.matchAll(GENERATED) : [])
        updates.push({
          table: table ?? '',
          sql: `UPDATE ${table} SET ${column} = ${formula} WHERE ${column} IS NULL`,
        })
    }
    const asOrdinary = (sql: string) => (CREATED.test(sql) ? sql.replace(GENERATED, '$1$2') : sql)
    const answer = await connection.exchange(rewriteMessages(request.frames, asOrdinary))
    const inserted = request.statements.map(({ sql }) => INSERTED.exec(sql)?.[1])
    for (const { table, sql } of updates)
      if (inserted.includes(table) && connection.status !== 'E') await connection.ask(sql)
    return answer
  }
}
