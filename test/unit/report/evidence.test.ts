import { assert, describe, expect, test } from 'vitest'
import { LIVENESS_CHECK } from '../../../src/core/liveness-check.js'
import type { EventBody, EventMismatch } from '../../../src/report/events.js'
import { formatResults } from '../../../src/report/evidence/results.js'
import { FULL_SCRIPT, formatScript } from '../../../src/report/evidence/script.js'
import { type FindingSummary, groupFindings } from '../../../src/report/findings.js'
import { HARMS, rankHarm } from '../../../src/report/harm.js'
import { buildTitle } from '../../../src/report/headline/headline.js'
import { migrateEvent } from '../../../src/stored/event-log.js'
import { parseOutcomes } from '../../../src/stored/log-outcomes.js'
import { finishedCase, numbered } from './synthetic-run.js'

const PLACE = { workload: 'queries', index: 0, oracle: 'differential' }
const SIDES = { reference: 'done', subject: 'done' }
const CRASH = { mismatch: 'crash', code: 'connection-closed', stepIndex: 0 }

/** An unreduced finding, whose typed facts are read from its texts. The events in `between` follow its first sighting. */
function buildFinding(
  given: Partial<EventMismatch>,
  texts: readonly string[],
  between: readonly EventBody[] = [],
): FindingSummary {
  const mismatch: EventMismatch = {
    kind: 'mismatch',
    mismatch: 'state',
    summary: '',
    ignored: [],
    ...SIDES,
    ...given,
  }
  const steps = texts.map((text) => ({ session: 'a', text, ...SIDES }))
  const [finding] = groupFindings(
    numbered(
      (
        [
          { type: 'mismatch-seen', ...PLACE, mismatch },
          ...between,
          { type: 'finding-opened', finding: 'F1', ...PLACE, mismatch },
          {
            type: 'finding-closed',
            finding: 'F1',
            id: 'GE-00000001',
            status: 'confirmed',
            case: '',
            originalCase: '',
            mismatch,
            steps,
          },
        ] satisfies EventBody[]
      ).map(migrateEvent),
    ),
  ).findings
  assert(finding)
  return finding
}

test('a minimal case that is too long to print says that it needs the other steps', () => {
  const texts = ['CREATE SCHEMA s', 'USE s', 'CREATE TYPE p AS ENUM ()', 'CHECKPOINT']
  const finding = { ...buildFinding({}, texts), reduced: { minimal: true } } as FindingSummary
  expect(formatScript(finding, { columns: 100, stepsMax: 2, linesPerStepMax: 1 })[0]).toBe(
    '-- without 2 other steps of the case; the bug needs all of them',
  )
})

test('an unreduced finding shows the steps that touch the differing table', () => {
  const facts = { variant: 'rows', name: '${schema}.t', nodes: ['reference', 'n1'] }
  const own = ['CREATE TABLE ${schema}.t (i INT)', 'BEGIN', 'DELETE FROM T -- all', 'FROM t']
  const others = Array.from({ length: 20 }, () => 'INSERT INTO u VALUES (1)')
  expect(
    formatScript(buildFinding({ code: 'wrong-final-state', facts }, [...own, ...others])),
  ).toEqual([
    '-- without 21 other steps of the case',
    'CREATE TABLE t (i INT);',
    'BEGIN;',
    'DELETE FROM T; -- all',
    '-- the client disconnects without COMMIT',
    'SELECT * FROM t;  -- in a new session',
  ])
})

test('a long statement is not broken inside a string or a comment', () => {
  const finding = buildFinding(CRASH, ["SELECT 1, 'a b c d e f' -- one; two\nWHERE true"])
  expect(formatScript(finding, { columns: 20, stepsMax: 1, linesPerStepMax: 4 })).toEqual([
    'SELECT 1,',
    "  'a b c d e f'",
    '  -- one; two',
    '  WHERE true;',
  ])
})

test('each statement in flight has its own line', () => {
  const facts = { inFlight: ['queries #0: SELECT 1', 'types #3: SELECT\n2'] }
  expect(formatScript(buildFinding({ ...CRASH, facts }, ['SELECT 1']))).toEqual([
    '-- in flight in queries #0: SELECT 1',
    '-- in flight in types #3: SELECT 2',
  ])
})

const RESTART = { type: 'incident', kind: 'node-restarted', target: 'db', detail: '' } as const

test.each([
  ['at once', [RESTART], 'The server crashes at SELECT 1'],
  [
    'only after it ran another case',
    [finishedCase(1), RESTART],
    'The server closes the connection at SELECT 1',
  ],
])('the title of a lost connection if the server is restarted %s', (_, between, title) => {
  expect(buildTitle(buildFinding(CRASH, ['SELECT 1'], between))).toBe(title)
})

test('a wrong table is not blamed on a write without an experiment', () => {
  const facts = { variant: 'rows', name: 't', nodes: [], expected: '1 row', actual: '0 rows' }
  const finding = buildFinding({ code: 'wrong-final-state', facts }, [
    'BEGIN',
    'DELETE FROM t',
    'DELETE FROM u',
    'COMMIT',
  ])
  expect(buildTitle(finding)).toBe('Table t ends with 0 rows instead of 1 row')
  expect(formatScript(finding).slice(-2)).toEqual([
    'COMMIT;',
    'SELECT * FROM t;  -- in a new session',
  ])
})

test.each([
  [{ code: 'wrong-final-state', facts: { variant: 'index', actual: 'on t (i)' } }, 'Wrong results'],
  [
    { code: 'wrong-final-state', facts: { variant: 'index', actual: 'absent' } },
    'Lost or corrupted data',
  ],
  [{ mismatch: 'row-count', code: 'wrong-row-count', stepIndex: 1 }, 'Lost or corrupted data'],
])('the harm of %j before triage is: %s', (mismatch, harm) => {
  const finding = buildFinding(mismatch, ['DELETE FROM t WHERE i = 2', 'SELECT i FROM t'])
  expect(HARMS[rankHarm({ ...finding, status: 'unconfirmed' })]).toBe(harm)
})

test('transactions on other tables do not crowd out the steps of a table on which nodes differ', () => {
  const facts = { variant: 'rows', name: '${schema}.t', nodes: ['n1', 'n2'] }
  const noise = ['BEGIN', 'INSERT INTO u VALUES (1)', 'COMMIT', '-- close session a', 'CHECKPOINT']
  const own = ['CREATE TABLE t AS FROM u', 'BEGIN', 'DELETE FROM t', 'ROLLBACK']
  const finding = buildFinding({ mismatch: 'nodes', code: 'nodes-diverge', facts }, [
    'CREATE TABLE u (i INT)',
    'CREATE TABLE v AS FROM u',
    ...own,
    ...noise,
    ...noise,
  ])
  const print = (stepsMax: number) =>
    formatScript(finding, { columns: 100, stepsMax, linesPerStepMax: 1 })
      .slice(1, -1)
      .map((line) => line.replace(/;$/, ''))
  expect(print(4)).toEqual(own)
  expect(print(15)).toEqual(['CREATE TABLE u (i INT)', ...own, 'CHECKPOINT', 'CHECKPOINT'])
})

describe('the SQL can be pasted into psql', () => {
  const print = (...texts: readonly string[]) =>
    formatScript(buildFinding({ ...CRASH, stepIndex: texts.length - 1 }, texts))

  test('a confirmed case keeps the setup that its last statement does not name', () => {
    const texts = ["CREATE TYPE mood AS ENUM ('ok')", 'CREATE TABLE t (m mood)', 'FROM t']
    expect(print(...texts)).toEqual(texts.map((text) => `${text};`))
  })

  test('a reconnection is printed only if its session has been used', () => {
    expect(print('-- close session a', 'BEGIN', '-- close session a', 'FROM t')).toEqual([
      'BEGIN;',
      '-- close session a  -- done',
      'FROM t;',
    ])
  })

  test('a statement that the guard has blocked is only a comment', () => {
    const finding = buildFinding({ ...CRASH, stepIndex: 1 }, ['DROP SCHEMA main', 'FROM t'])
    const steps = finding.steps.map((step, at) =>
      at === 0
        ? { ...step, outcomes: { expected: [], actual: parseOutcomes('not sent: it is not ours') } }
        : step,
    )
    expect(formatScript({ ...finding, steps })).toEqual([
      '-- DROP SCHEMA main',
      '-- not sent: it is not ours',
      'FROM t;',
    ])
  })

  test('a batch stays one query', () => {
    expect(print("BEGIN; SELECT ';'; COMMIT;")).toEqual([
      "BEGIN\\; SELECT ';'\\; COMMIT;  -- as one query",
    ])
  })

  test('a schema that a query names is created', () => {
    expect(print("FROM duckdb_tables() WHERE schema_name = '${schema}'")).toEqual([
      'CREATE SCHEMA goldeneye_case;',
      "SET search_path = 'goldeneye_case';",
      "FROM duckdb_tables() WHERE schema_name = 'goldeneye_case';",
    ])
  })

  test('the indentation enters neither a string nor the rows of a COPY', () => {
    const texts = ["SELECT 'a\nb'", 'COPY t FROM STDIN']
    const finding = {
      ...buildFinding({ ...CRASH, stepIndex: 1 }, texts),
      case: `${texts.join(';\n')};\n7\n\\.\n`,
    }
    expect(formatScript(finding, { ...FULL_SCRIPT, indent: '  ' })).toEqual([
      "  SELECT 'a",
      "b';",
      '  COPY t FROM STDIN;',
      '7',
      '\\.',
    ])
  })

  test("goldeneye's own statement after a crash is left out", () => {
    const given = { ...CRASH, stepIndex: 1, subject: 'unknown (connection-lost): gone' }
    const finding = buildFinding(given, ['SELECT 4', LIVENESS_CHECK])
    expect([...formatScript(finding), ...formatResults(finding)]).toEqual([
      'SELECT 4;',
      '-- the next statement fails',
      'expected  the server keeps answering',
      'got       gone',
    ])
  })

  test('COPY is followed by its rows', () => {
    const finding = buildFinding(CRASH, ['COPY t FROM STDIN'])
    const lines = ['COPY t FROM STDIN;', '7\tx', '\\.']
    expect(formatScript({ ...finding, case: `${lines.join('\n')}\n` })).toEqual(
      lines.with(0, 'COPY t FROM STDIN;  -- with a tab between the columns'),
    )
    expect(formatScript(finding)).toEqual(['COPY t FROM STDIN;  -- with the rows in the case file'])
  })
})

describe('expected and got never print alike', () => {
  const print = (mismatch: Partial<EventMismatch>) =>
    formatResults(buildFinding(mismatch, ['FROM t']), { columns: 70, linesPerSideMax: 1 })

  test('if the difference lies beyond the printed lines', () => {
    const [reference, subject] = ['a', 'b'].map((end) => `error io: ${'long '.repeat(60)}${end}`)
    expect(print({ mismatch: 'error-class', reference, subject })).toEqual([
      'expected  …long long a',
      'got       …long long b',
    ])
  })

  test('if one column of a wide table differs', () => {
    const [reference, subject] = [5, 6].map(
      (last) =>
        `n1\nrows:t: 1 row, 1 only here\n| a | b | c | d | e | f\n| 0 | 1 | 2 | 3 | 4 | ${last}`,
    )
    expect(print({ code: 'wrong-final-state', reference, subject })).toEqual([
      'expected  table t (a, f): 1 row: (0 | 5)',
      'got       table t (a, f): 1 row: (0 | 6)',
    ])
  })

  test('if the log has the same text for both', () => {
    const side = 'n1\nrows:t: 3 rows'
    expect(print({ code: 'wrong-final-state', reference: side, subject: side })).toEqual([
      'expected  table t: 3 rows',
      'got       a different result, whose difference was not recorded',
    ])
  })
})

test('an error before a closed connection is shown', () => {
  const closed = 'unknown (connection-lost): closed'
  const finding = buildFinding({ ...CRASH, subject: closed }, ['FROM t'])
  const steps = finding.steps.map((step) => ({
    ...step,
    outcomes: { expected: [], actual: parseOutcomes(`error other: no; ${closed}`) },
  }))
  expect(formatResults({ ...finding, steps }).slice(1)).toEqual([
    'got       closed',
    '          after the error: no',
  ])
})
