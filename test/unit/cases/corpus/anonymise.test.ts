import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { anonymizeCase } from '../../../../src/cases/anonymize/case.js'
import { createNumberReplacer } from '../../../../src/cases/anonymize/swap.js'
import { anonymizeValue } from '../../../../src/cases/anonymize/value.js'
import { parseCase, printCase } from '../../../../src/cases/case-file.js'
import type { Case } from '../../../../src/core/case.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { quoteString } from '../../../../src/sql/identifiers.js'
import { tokenize } from '../../../../src/sql/lexer.js'
import { anyCase } from './any-case.js'

const swap = createNumberReplacer(new Uint8Array([7, 1]))

const without = (sql: string, options?: { readonly names: boolean }) =>
  statementsOf(anonymizeCase(parseCase(sql, 'x.sql'), swap, options).case.plan)
    .map((statement) => statement.sql)
    .join('\n')

/** The properties of a text that must be preserved: its length and the kind of each character. */
const shape = (text: string) =>
  Array.from(text, (letter) => {
    if (/[a-z]/.test(letter)) return 'a'
    if (/[A-Z]/.test(letter)) return 'A'
    if (/[0-9]/.test(letter)) return '0'
    return /\p{L}/u.test(letter) ? String(Buffer.byteLength(letter)) : letter
  }).join('')

describe('values', () => {
  const anyWord = fc.stringMatching(/^[A-Za-zäÖßλЖ日本語€ _%.'-]{2,12}$/)
  const anyInteger = fc.bigInt({ min: 2n, max: 10n ** 39n }).map(String)
  const anyDecimal = fc.tuple(fc.nat(10 ** 9), fc.stringMatching(/^\d{1,8}$/))
  const anyDay = fc.date({
    min: new Date('1700-01-01'),
    max: new Date('2260-01-01'),
    noInvalidDate: true,
  })
  const anyValue = fc.oneof(
    anyWord,
    anyInteger,
    anyDecimal.map(([whole, fraction]) => `${whole}.${fraction}`),
    anyDay.map((day) => day.toISOString().slice(0, 10)),
    anyDay.map((day) => day.toISOString().slice(0, 19).replace('T', ' ')),
    fc.uuid(),
  )

  test('preserves equality, inequality, byte length and character kinds', async () => {
    await fc.assert(
      fc.property(anyValue, anyValue, (one, two) => {
        const [other, another] = [anonymizeValue(swap, one), anonymizeValue(swap, two)]
        expect(anonymizeValue(swap, one)).toBe(other)
        expect(other === another).toBe(one === two)
        expect(Buffer.byteLength(other)).toBe(Buffer.byteLength(one))
        if (!/^[0-9a-f]{8}-/.test(one)) expect(shape(other)).toBe(shape(one))
      }),
      { numRuns: 100 },
    )
  })

  test.each([
    ['127', '127'],
    ['2147483648', '2147483648'],
    ['0', '0'],
    ['-1', '-1'],
    ['true', 'true'],
    ['-Infinity', '-Infinity'],
    ['1.7976931348623157e308', '1.7976931348623157e308'],
    ['5874897-12-31', undefined],
    ['0001-01-01', '0001-01-01'],
    ['', ''],
  ])('keeps the range limit or keyword %s', (value, same) => {
    if (same !== undefined) expect(anonymizeValue(swap, value)).toBe(same)
    expect(anonymizeValue(swap, value)).toHaveLength(value.length)
  })

  test("keeps a number's digit count and integer type", () => {
    for (let value = 2; value < 300; value += 1) {
      const other = Number(anonymizeValue(swap, String(value)))
      const type = (n: number) => [127, 255, 32767].findIndex((end) => n <= end)
      expect([type(other), String(other).length]).toEqual([type(value), String(value).length])
    }
    const all = Array.from({ length: 300 }, (_, value) => anonymizeValue(swap, String(value)))
    expect(new Set(all).size).toBe(300)
  })

  test('keeps numbers equal that differ only in leading or trailing zeros', () => {
    const digits = anonymizeValue(swap, '2.5')
    expect(anonymizeValue(swap, '2.500')).toBe(`${digits}00`)
    expect(anonymizeValue(swap, '002.5')).toBe(`00${digits}`)
    expect(anonymizeValue(swap, '-2.5')).toBe(`-${digits}`)
  })

  test('keeps a date and a timestamp on the same day, and keeps midnight', () => {
    const day = anonymizeValue(swap, '2024-02-29')
    expect(day).not.toBe('2024-02-29')
    expect(anonymizeValue(swap, '2024-02-29 00:00:00+02')).toBe(`${day} 00:00:00+02`)
  })

  test('preserves shared prefixes, so that patterns still match', () => {
    const [name, pattern] = [anonymizeValue(swap, 'Alice Smith'), anonymizeValue(swap, 'Ali%')]
    expect(pattern).toMatch(/^[A-Z][a-z]{2}%$/)
    expect(name.startsWith(pattern.slice(0, 3))).toBe(true)
    expect(anonymizeValue(swap, 'ALICE SMITH')).toBe(name.toUpperCase())
  })

  test('different keys give different replacements', () => {
    const keys = Array.from({ length: 20 }, (_, at) => new Uint8Array([at]))
    expect(
      new Set(keys.map((key) => anonymizeValue(createNumberReplacer(key), 'Alice Smith'))).size,
    ).toBe(20)
  })
})

describe('a case', () => {
  test('keeps its token kinds and survives a print and parse round trip', async () => {
    await fc.assert(
      fc.property(anyCase(), (original) => {
        const { case: other } = anonymizeCase(original, swap)
        const read = parseCase(printCase(other), 'x')
        expect(read).toEqual(other)
        const kinds = ({ plan }: Case) =>
          statementsOf(plan).map(({ sql }) =>
            tokenize(sql)
              .map(({ kind }) => (kind === 'comment' ? 'whitespace' : kind))
              .join(' ')
              .replaceAll(/(?:whitespace ?)+/g, 'whitespace '),
          )
        expect(kinds(other)).toEqual(kinds(original))
      }),
      { numRuns: 8 },
    )
  })

  test('replaces a value consistently in literals, parameters and enum labels', () => {
    const text = `CREATE TYPE mood AS ENUM ('gloomy', 'sunny');
-- private: Alice
SELECT 'gloomy'::mood, E'gloomy', $$gloomy$$, 4711, '4711', x'4711', 'it''s' /* Alice */;
-- @params VARCHAR 'gloomy', INTEGER '4711', VARCHAR 'it''s'
-- @delivery extended
SELECT $1, $2, $3;`
    const { case: other } = anonymizeCase(parseCase(text, 'x.sql'), swap)
    const printed = printCase(other)
    expect(printed).not.toMatch(/gloomy|sunny|4711|Alice|it''s/)
    const [gloomy] = /(?<=ENUM \(')\w+/.exec(printed) ?? []
    expect(printed.split(gloomy ?? '?')).toHaveLength(6)
    const [number] = /(?<=INTEGER ')\d+/.exec(printed) ?? []
    expect(printed).toContain(`, ${number}, '${number}', x'`)
  })

  test.each([
    'SELECT a FROM t ORDER BY 1, 2 DESC LIMIT 33 OFFSET 44',
    'CREATE TABLE t (a DECIMAL(18,2), b VARCHAR(30), c INTEGER[33])',
    "SELECT strftime(a, '%Y-%m'), round(b, 3), substring(c, 2, 5), d[3], e ->> '$.name' FROM t",
    "SET TimeZone = 'UTC'",
    "ATTACH '${dir:lake}/alice.db' AS x",
    'SELECT sum(a) OVER (ORDER BY b ROWS BETWEEN 22 PRECEDING AND 33 FOLLOWING) FROM t',
    "SELECT s['name'] FROM (SELECT {'name': NULL} AS s)",
    "SELECT date_trunc('month', now()), '${schema:x}', true, INTERVAL 1 DAY",
  ])('keeps the literals that are not data in %s', (sql) => {
    expect(without(`${sql};`)).toBe(sql)
  })

  test('reports which literals it kept', () => {
    const { kept } = anonymizeCase(parseCase('SELECT 22 LIMIT 33;\nSET threads = 2;', 'x'), swap)
    expect(kept).toEqual([
      { what: 'row counts', count: 1 },
      { what: 'settings', count: 1 },
    ])
  })

  test('replaces identifiers if the `names` option is set', () => {
    const sql = `CREATE TABLE patients (id INTEGER, "Full Name" VARCHAR, count INTEGER);
WITH sick AS (SELECT id AS x, count(*) FROM patients) SELECT "Full Name" FROM main.patients;
SELECT 'patients', 'Patients', CAST(id AS VARCHAR) FROM patients;
ALTER TABLE patients RENAME COLUMN id TO key2;`
    expect(without(sql, { names: true })).toMatchInlineSnapshot(`
      "CREATE TABLE n1 (n2 INTEGER, "n3" VARCHAR, n4 INTEGER)
      WITH n5 AS (SELECT n2 AS n6, count(*) FROM n1) SELECT "n3" FROM main.n1
      SELECT 'n1', 'n1', CAST(n2 AS VARCHAR) FROM n1
      ALTER TABLE n1 RENAME COLUMN n2 TO n7"
    `)
    expect(without(sql)).toContain("SELECT 'patients', 'Patients'")
  })

  test('drops the `from` header', () => {
    const text =
      '-- goldeneye case 1\n-- finding: GE-7f3a9c21\n-- from: w seed=1 index=2\nSELECT 1;\n'
    expect(anonymizeCase(parseCase(text, 'x'), swap).case.header).toEqual({
      finding: 'GE-7f3a9c21',
    })
  })

  test('escapes quotes in replaced strings', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 12 }), (value) => {
        const sql = `SELECT ${quoteString(value)}`
        expect(tokenize(without(`${sql};`)).map(({ kind }) => kind)).toEqual(
          tokenize(sql).map(({ kind }) => kind),
        )
      }),
      { numRuns: 25 },
    )
  })
})

describe('COPY data', () => {
  const dataOf = (text: string, options?: { readonly names: boolean }) =>
    statementsOf(anonymizeCase(parseCase(text, 'x.sql'), swap, options).case.plan).flatMap(
      ({ copyData }) => (copyData && 'text' in copyData ? copyData.text : []),
    )

  test('replaces fields like literals, and keeps NULL, Booleans and line endings', () => {
    const name = 'Ann\tO"Neill'
    const [text] = dataOf('COPY t FROM stdin;\nAnn\\tO"Neill\t4711\t\\N\tt\t\\\\x00ffab\n\\.')
    const [csv] = dataOf(
      'COPY t FROM stdin (FORMAT csv, NULL \'none\');\n"Ann\tO""Neill",4711,none,t,\\x00ffab\r\n\\.',
    )
    const [other, number, bytes] = [name, '4711', '\\x00ffab'].map((one) =>
      anonymizeValue(swap, one),
    )
    expect(other).not.toContain('Ann')
    expect(text).toBe(
      `${[other?.replace('\t', '\\t'), number, '\\N', 't', `\\${bytes}`].join('\t')}\n`,
    )
    expect(csv).toBe(`"${other?.replace('"', '""')}",${number},none,t,${bytes}\r\n`)
  })

  test("treats the CSV header's fields as the case's column names", () => {
    const text = 'CREATE TABLE t (city TEXT);\nCOPY t FROM stdin CSV HEADER;\ncity\nRome\n\\.'
    expect(dataOf(text)[0]).toMatch(/^city\n(?!Rome)/)
    expect(dataOf(text, { names: true })[0]).toMatch(/^n\d\n(?!Rome)/)
  })

  test('drops data that it cannot read', () => {
    expect(dataOf('-- @data hex 00ff\nCOPY t FROM stdin (FORMAT binary);')).toEqual([''])
    expect(dataOf('COPY t FROM stdin;\nR\\303\\266m\n\\.')).toEqual([''])
  })
})

test('a long text keeps its shape, its equality and its start, and reveals no repetition', () => {
  const swap = createNumberReplacer(new Uint8Array(1))
  const text = 'Alice é, \\x41 '.repeat(1_000)
  const other = anonymizeValue(swap, text)
  expect(other).toMatch(/^(?:[A-Z][a-z]{4} \p{Ll}, \\x[0-7][\dA-F] ){1000}$/u)
  expect(Buffer.byteLength(other)).toBe(Buffer.byteLength(text))
  expect(new Set(other.match(/[A-Z][a-z]{4}/g)).size).toBeGreaterThan(990)
  expect(anonymizeValue(swap, text)).toBe(other)
  expect(anonymizeValue(swap, `${text.slice(0, -2)}2 `).slice(0, -5)).not.toBe(other.slice(0, -5))
  expect(other.startsWith(anonymizeValue(swap, 'Alice é'))).toBe(true)
  expect(anonymizeValue(createNumberReplacer(new Uint8Array([1])), text).slice(-50)).not.toBe(
    other.slice(-50),
  )
})
