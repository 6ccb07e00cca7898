import { describe, expect, test } from 'vitest'
import { commitProtocol } from '../../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { wire } from '../../../oracles/wire/wire.js'
import type { Statement } from '../../../src/core/statement.js'
import type { Session, Target } from '../../../src/core/target.js'
import { parseViolation } from '../../../src/stored/log-outcomes.js'
import { getTextReader } from '../../../src/values/postgres/from-pg-text.js'
import { parseDuckType } from '../../../src/values/types/duck-type.js'
import {
  type Lie,
  lyingTarget,
  mistakenTarget,
  together,
  wrongCells,
} from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('once', 1)
const triageText = createTriage(two)
const HONEST: Lie = () => undefined

test('a NULL parameter that loses the rows is one cause, whatever its type', async () => {
  const text = ['VARCHAR', 'UUID']
    .map(
      (type, at) => `-- @delivery extended\n-- @params ${type} NULL\nSELECT $1${', 1'.repeat(at)};`,
    )
    .join('\n')
  const lie: Lie = (_sql, outcome, sent) =>
    outcome.kind === 'rows' && sent?.params.some((one) => one.text === null)
      ? { ...outcome, rows: [] }
      : undefined
  expect((await triageText(text, lie)).cases).toEqual(['SELECT $1'])
})

test('an error that needs a table is reduced for each clause that causes it', {
  tags: 'slow',
}, async () => {
  const text = `
CREATE TABLE t (i INTEGER, v VARCHAR);
UPDATE t SET i = DEFAULT;
UPDATE t SET v = DEFAULT WHERE i > 1 RETURNING i;
DELETE FROM t WHERE true;`
  const quoting = mistakenTarget(two.honest, (sql) => sql.replace(/DEFAULT|true/, '"$&"'))
  const { cases } = await triageText(text, HONEST, quoting)
  expect([...new Set(cases.map((one) => one.split('; ')[1]))]).toEqual([
    'UPDATE t SET c = DEFAULT',
    'UPDATE t SET c = DEFAULT RETURNING 0',
    'DELETE FROM t WHERE true',
  ])
})

test('two unreadable cells of a row do not make a wrong value with another row', async () => {
  const text = `SELECT b, DATE '2000-01-01' FROM (VALUES (true), (false)) x(b);`
  const lie = together(
    wrongCells('BOOLEAN', (cell) => (cell === 'true' ? 'not BOOLEAN: yes' : cell)),
    wrongCells('DATE', () => 'not DATE: today'),
    (_sql, one) => (one.kind === 'rows' ? { ...one, rows: one.rows.toReversed() } : undefined),
  )
  expect((await triageText(text, lie)).cases.toSorted()).toEqual([
    "SELECT '2000-01-01'::DATE",
    "SELECT 'true'::BOOLEAN",
  ])
})

test('a lost offset is reproduced with an ordinary time, so that it does not explain a wrong 24:00', async () => {
  const text = `SELECT '12:34:56+02'::TIMETZ;\nSELECT '24:00:00'::TIME;`
  const lie = together(
    wrongCells('TIME WITH TIME ZONE', (cell) =>
      /^00.*\+00:00:00$/.test(cell) ? cell : 'not TIME WITH TIME ZONE: 00:00:00',
    ),
    wrongCells('TIME', (cell) => cell.replace(/^24/, '00')),
  )
  expect((await triageText(text, lie)).causes).toBe(2)
})

test('a wrong current_schema is blamed on the SET with which each session begins', async () => {
  const deaf = mistakenTarget(two.honest, (sql) =>
    sql.replace(/current_schema(?:\(\))?/, `'public' AS "$&"`),
  )
  expect((await triageText('SELECT current_schema();', HONEST, deaf)).diagnoses).toEqual([
    'an earlier SET search_path has no effect',
  ])
})

test('a wrong type modifier does not hide a wrong value in the same result', async () => {
  const type = { kind: 'pg', oid: 1700, modifier: 0 } as const
  const modifier: Lie = (_sql, outcome) => {
    if (outcome.kind !== 'rows') return undefined
    const columns = outcome.columns.map((one) =>
      one.type.kind === 'duckdb' && one.type.name === 'HUGEINT' ? { ...one, type } : one,
    )
    return { ...outcome, columns }
  }
  const lie = together(
    modifier,
    wrongCells('DATE', () => '1999-01-01'),
  )
  const { cases } = await triageText(`SELECT 1::HUGEINT, DATE '2000-01-01';`, lie)
  expect(cases).toEqual(["SELECT '2000-01-01'::DATE", 'SELECT NULL::HUGEINT'])
})

test('the text of a list keeps only the elements that matter', async () => {
  const lie = wrongCells('DATE[][]', (cell) => cell.replace('2024', '2025'))
  const text = `SELECT '[NULL, [2001-01-01, 2002-02-02], [2024-01-01], []]'::DATE[][];`
  expect((await triageText(text, lie)).cases).toEqual([`SELECT '[[2024-01-01]]'::DATE[][]`])
})

test('a cast that succeeds because a wrong write has changed its row is traced to that write', {
  tags: 'slow',
}, async () => {
  const text = `
CREATE TABLE t (v VARCHAR); INSERT INTO t VALUES ('1'), ('lost');
SELECT * FROM t; SELECT v::INTEGER FROM t;`
  const losing = mistakenTarget(two.honest, (sql) =>
    sql.replace(/^(INSERT.*), \('lost'\)/, "$1, ('2')"),
  )
  const other = text.replaceAll(/\bt\b/g, 'u').replace('SELECT * FROM u;', '')
  expect(await triageText(other + text, HONEST, losing, [differential, state])).toMatchObject({
    causes: 1,
    writes: [expect.stringContaining('expected (lost), got (2)')],
    seen: ['SELECT v::INTEGER FROM u', 'SELECT * FROM t', 'SELECT v::INTEGER FROM t'],
  })
})

test('an empty string that becomes NULL before a real NULL is not a wrong order', async () => {
  const text = `
-- @compare rows=ordered because k is unique
SELECT v FROM (VALUES (1, ''), (2, 'a'), (3, NULL)) x(k, v) ORDER BY k;`
  const lie = wrongCells('VARCHAR', (cell) => cell || null)
  expect((await triageText(text, lie)).cases).toEqual(["SELECT ''"])
})

test('the minimal case of a wrong order keeps an ORDER BY', async () => {
  const text = `
CREATE TABLE t AS FROM (VALUES (1), (2)) x(k);
-- @compare rows=ordered because k is unique
SELECT k FROM t ORDER BY k;`
  const lie: Lie = (sql, one) =>
    one.kind === 'rows' && /FROM t\b/.test(sql)
      ? { ...one, rows: one.rows.toReversed() }
      : undefined
  expect((await triageText(text, lie)).cases).toEqual([expect.stringContaining('ORDER BY')])
})

test('elements that are lost, split or NULL because of missing quotes are each found', {
  tags: 'slow',
}, async () => {
  const read = getTextReader(parseDuckType('VARCHAR[]'))
  const joined = wrongCells('VARCHAR[]', (cell) => {
    const text = `{${cell.slice(1, -1).replaceAll('"', '')}}`
    return read(text) ?? `not VARCHAR[]: ${text}`
  })
  const text = ['', 'a,b', 'NULL', '{'].map((one) => `SELECT ['${one}'];`).join('\n')
  expect((await triageText(text, joined)).cases).toHaveLength(4)
})

test("unquoted ARRAY elements in DuckDB's text format are one group, and empty ones are valid", {
  tags: 'slow',
}, async () => {
  const read = getTextReader(parseDuckType('VARCHAR[2]'))
  const cast = wrongCells('VARCHAR[2]', (cell) => {
    const text = cell.replaceAll('"', '')
    return read(text) ?? `not VARCHAR[2]: ${text}`
  })
  const of = (...all: string[]) => all.map((one) => `SELECT ['${one}', '']::VARCHAR[2];`).join('\n')
  expect((await triageText(of(''), cast)).cases).toEqual([])
  expect((await triageText(of('a,b', 'NULL', '{'), cast)).groups).toBe(1)
})

test('a rejected binary parameter is also found on a server that treats all parameters as text', async () => {
  const text = `
-- @delivery extended
-- @params INTEGER '1'
SELECT $1 + 1;
-- @delivery extended params=binary
-- @params DATE '2000-01-01'
SELECT $1;`
  const open: Target['open'] = async (...where) => {
    const session = await two.honest.open(...where)
    const send: Session['send'] = async (sent, limits) => {
      const params = sent.params.map((one) => ({ ...one, type: 'VARCHAR' }))
      const reply = await session.send({ ...sent, params }, limits)
      const isRefused = sent.wire?.parameters === 'binary' && sent.params[0]?.type === 'DATE'
      return isRefused
        ? { ...reply, outcomes: [{ kind: 'error', errorClass: 'other', message: 'cannot scan' }] }
        : reply
    }
    return { send, cancel: () => session.cancel(), close: () => session.close() }
  }
  const { cases, causes } = await triageText(text, HONEST, {
    ...lyingTarget(two.honest, HONEST),
    open,
  })
  expect([cases.length, causes]).toEqual([2, 2])
})

test('raw bytes are found, whatever their first byte', async () => {
  const text = `SELECT 'ffffffff-ffff-ffff-ffff-ffffffffffff'::UUID;\nSELECT 'a'::BLOB;`
  const lie = together(
    wrongCells('UUID', () => `not UUID: ${'\xff'.repeat(16)}`),
    wrongCells('BLOB', () => 'not BLOB: \x01'),
  )
  expect((await triageText(text, lie)).causes).toBe(2)
})

test('a reduction keeps the ROLLBACK without which only the clock differs', {
  tags: 'slow',
}, async () => {
  const commits = mistakenTarget(two.honest, (sql) => sql.replace('ROLLBACK', 'COMMIT'))
  const text = 'CREATE TABLE t (c TIMESTAMPTZ);\nBEGIN;\nINSERT INTO t VALUES (now());\nROLLBACK;'
  const { cases } = await triageText(text, HONEST, commits, [differential, state])
  expect(cases).toEqual(Array(2).fill(expect.stringContaining('ROLLBACK')))
})

test('a SET without effect shows as a wrong type and a wrong value', {
  tags: 'slow',
}, async () => {
  const ignores = mistakenTarget(two.honest, (sql) => sql.replace(/true/, 'false'))
  const text = 'SET integer_division = true;\nSELECT 7 / 2;'
  expect((await triageText(text, HONEST, ignores)).causes).toBe(2)
})

test('the text that a server sends for NULL is found in a number and in a string', async () => {
  const lie: Lie = (_sql, one) => {
    if (one.kind !== 'rows') return undefined
    const [{ type } = {}] = one.columns
    const nil = type?.kind === 'duckdb' && type.name === 'VARCHAR' ? '<nil>' : 'not INTEGER: <nil>'
    return { ...one, rows: one.rows.map((row) => row.map((cell) => cell ?? nil)) }
  }
  expect((await triageText('SELECT NULL::INTEGER; SELECT NULL::VARCHAR;', lie)).causes).toBe(2)
})

test("JSON's null and the string NULL in a list are separate causes", async () => {
  const lie = together(
    wrongCells('JSON', (cell) => (cell === 'null' ? null : cell)),
    wrongCells('VARCHAR[]', (cell) => cell.replace('"NULL"', '"nothing"')),
  )
  const text = "SELECT 'null'::JSON; SELECT ['NULL'];"
  expect((await triageText(text, lie)).causes).toBe(2)
})

test('a failed transaction that is reported as committed ranks above a wrong value, and hides none', async () => {
  const text = `SELECT DATE '2000-01-01'; BEGIN; SELECT error('no'); COMMIT; SELECT 'a'::BLOB;`
  const lie = together(
    wrongCells('DATE', () => '1999-01-01'),
    wrongCells('BLOB', () => null),
    (sql, one) => (sql === 'COMMIT' && one.kind === 'done' ? { ...one, tag: 'COMMIT' } : undefined),
  )
  const { cases } = await triageText(text, lie, undefined, [commitProtocol, differential])
  expect(cases.map((one) => one.endsWith('COMMIT'))).toEqual([true, false, false, true])
})

test.each([
  ['NULL', 0],
  ["'NULL'", 1],
])('a column that gets DEFAULT %s makes %i findings', async (value, count) => {
  const adding = mistakenTarget(two.honest, (sql) =>
    sql.replace(/^(CREATE TABLE .*VARCHAR)\)/, `$1 DEFAULT ${value})`),
  )
  const { causes } = await triageText('CREATE TABLE t (v VARCHAR);', HONEST, adding, [state])
  expect(causes).toBe(count)
})

test('a server that drops every primary key is still caught losing a row', async () => {
  const text = 'CREATE TABLE t (i INTEGER PRIMARY KEY);\nINSERT INTO t VALUES (1), (7);'
  const losing = mistakenTarget(two.honest, (sql) =>
    sql.replace(' PRIMARY KEY', '').replace(', (7)', ''),
  )
  const { writes, cases } = await triageText(text, HONEST, losing, [state])
  expect(writes[0]).toContain('the reference has 2 rows, the subject 1')
  expect(cases[1]).toContain('PRIMARY KEY')
})

describe('if the results of the reference are unreadable', () => {
  const unread: Lie = (sql) =>
    sql.includes('FROM t')
      ? { kind: 'error', errorClass: 'not-sent', message: 'unread', isUnread: true }
      : undefined
  const blind = () => createTriage({ ...two, reference: lyingTarget(two.reference, unread) })
  const round = (value: string) =>
    `BEGIN;\n-- @same w\nINSERT INTO t VALUES (${value});\n-- @same q\nSELECT c FROM t;\nROLLBACK;\n`
  const text = `CREATE TABLE t (c INTEGER);\n${round('1')}${round('0 + 1')}`

  test('a reduction keeps the writes before two results that must be equal', async () => {
    const wrong = mistakenTarget(two.honest, (sql) => sql.replace('VALUES (0 + 1)', 'VALUES (2)'))
    const { cases } = await blind()(text, HONEST, wrong, [wire])
    expect(cases).toEqual([expect.stringMatching(/INSERT.*SELECT.*INSERT.*0 \+ 1.*SELECT/)])
  })

  test('two results may differ if the write before one of them was removed', async () => {
    const without = text.replace('-- @same w\nINSERT INTO t VALUES (0 + 1);\n', '')
    expect((await blind()(without, HONEST, two.honest, [wire])).cases).toEqual([])
  })
})

test('a type that is unreadable in COPY does not hide a value that is unreadable in any result', async () => {
  const text = `-- @delivery copy
SELECT '2000-01-01'::DATE;
SELECT '0044-03-15 (BC)'::DATE;`
  const unreadable = wrongCells('DATE', (cell) => `not DATE: day ${cell}`)
  const lie: Lie = (sql, outcome, sent) =>
    sent?.delivery === 'copy' || sql.includes('BC') ? unreadable(sql, outcome) : undefined
  expect(await triageText(text, lie)).toMatchObject({
    cases: ["SELECT '2000-01-01'::DATE", "SELECT '0044-03-15 (BC)'::DATE"],
    causes: 2,
  })
})

test('a server that cannot split a batch is found, whatever the statements', {
  tags: 'slow',
}, async () => {
  const batch = (text: string) => `-- @batch\n${text}\n-- @end\n;\n`
  const text = `CREATE TABLE t (i INTEGER);
${batch('INSERT INTO t VALUES (1); INSERT INTO t VALUES (2)')}${batch('INSERT INTO t (i) VALUES (1), (3); DELETE FROM t WHERE i = 1')}`
  const refusing = mistakenTarget(two.honest, (sql) =>
    /[\w)];\s*\w/.test(sql) ? `SELECT error('syntax error at or near "INSERT"')` : sql,
  )
  expect((await triageText(text, HONEST, refusing)).cases).toEqual(['SELECT 0; SELECT 0'])
})

test('an error is not blamed on the protocol mode in which the server also continues after it', async () => {
  const refusing = mistakenTarget(two.honest, (sql) => sql.replace('range', 'no_such_function'))
  const goingOn: Target = {
    ...refusing,
    open: async (...where) => {
      const session = await refusing.open(...where)
      const send: Session['send'] = async (sent, limits) => {
        const reply = await session.send(sent, limits)
        if (sent.delivery === 'simple' || reply.outcomes.at(-1)?.kind !== 'error') return reply
        const what = "a message of type '2' has no place here"
        return {
          ...reply,
          outcomes: [
            ...reply.outcomes,
            { kind: 'violation', what, facts: parseViolation(what), hex: '32' },
          ],
        }
      }
      return { ...session, send }
    },
  }
  const { deliveries } = await triageText('-- @delivery extended\nFROM range(1);', HONEST, goingOn)
  expect(deliveries[0]).toBe('simple')
})

test('dates and times in ISO 8601 format are found', { tags: 'slow' }, async () => {
  const text = `SELECT DATE '2000-01-01';\nSELECT TIME '12:00:00';\nSELECT TIMESTAMP '2000-01-01';\nSELECT true;`
  const lie = together(
    wrongCells('DATE', () => 'not DATE: -0043-03-15'),
    wrongCells('TIME', () => 'not TIME: 12:00'),
    wrongCells(
      'TIMESTAMP',
      (cell) => getTextReader(parseDuckType('TIMESTAMP'))(cell.replace(' ', 'T')) ?? null,
    ),
    wrongCells('BOOLEAN', () => 'not BOOLEAN: yes'),
  )
  expect((await triageText(text, lie)).causes).toBe(3)
})

test('infinity that becomes a year is not explained by the spelling of all years', async () => {
  const text = `SELECT DATE '2000-01-01';\nSELECT DATE 'infinity';`
  const year = (cell: string) => (cell === 'infinity' ? '5881580-07-11' : cell)
  const lie = wrongCells('DATE', (cell) => `not DATE: ${year(cell)}T00:00:00Z`)
  expect((await triageText(text, lie)).cases).toHaveLength(2)
})

test('a write that is repeated because the server continues after an error is found', {
  tags: 'slow',
}, async () => {
  const text = `
-- @delivery extended
INSERT INTO none VALUES (0);
CREATE TABLE t (c INTEGER);
INSERT INTO t VALUES (1);
-- @delivery extended
SELECT 0 FROM nowhere;
SELECT c FROM t;`
  const what = "a message of type '2' has no place here"
  const open: Target['open'] = async (...where) => {
    const session = await two.honest.open(...where)
    let last: Statement | undefined
    const send: Session['send'] = async (sent, limits) => {
      const answer = await session.send(sent, limits)
      if (answer.outcomes[0]?.kind === 'done') last = sent
      if (sent.delivery === 'simple' || answer.outcomes[0]?.kind !== 'error') return answer
      if (last) await session.send(last, limits)
      return {
        ...answer,
        outcomes: [
          ...answer.outcomes,
          { kind: 'violation', what, facts: parseViolation(what), hex: '32' },
        ],
      }
    }
    return { send, cancel: () => session.cancel(), close: () => session.close() }
  }
  const { cases, causes } = await triageText(
    text,
    HONEST,
    {
      ...lyingTarget(two.honest, HONEST),
      open,
    },
    [differential, state],
  )
  expect([cases.length, causes]).toEqual([2, 2])
})

test.each(['day is out of range: 1', 'index out of range'])(
  'both connections that are closed after an error are found, the second after %j',
  async (second) => {
    const text = `
CREATE TABLE t (c INTEGER);
-- @delivery extended
-- @params TINYINT '0'
SELECT $1;
-- @delivery extended
-- @params UTINYINT '0'
INSERT INTO t VALUES ($1);`
    const messages: Record<string, string> = { TINYINT: 'day is out of range: 0', UTINYINT: second }
    const open: Target['open'] = async (...where) => {
      const session = await two.honest.open(...where)
      const send: Session['send'] = async (sent, limits) => {
        const message = messages[sent.params[0]?.type ?? '']
        if (message === undefined) return session.send(sent, limits)
        const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
        return {
          outcomes: [{ kind: 'error', errorClass: 'other', message }, lost],
          status: undefined,
        }
      }
      return { send, cancel: () => session.cancel(), close: () => session.close() }
    }
    const closing = { ...lyingTarget(two.honest, HONEST), open }
    expect((await triageText(text, HONEST, closing)).causes).toBe(2)
  },
)
