import { expect, test } from 'vitest'
import { isSameDefinition } from '../../../src/sql/same-definition.js'

const view = (query: string) => `CREATE VIEW v AS SELECT ${query};`
const index = (list: string, rest: string) => `unique=false t [${list}] CREATE INDEX i ON t${rest};`
const key = (text: string, column: string) => `FOREIGN KEY [b] ${text} t [${column}]`

/** As DuckDB 1.5 prints it, as 2.0 prints it, and with a different meaning. */
const DEFINITIONS = [
  ...[
    ['main.list_value(1)', 'list_value(1)', 'other.list_value(1)'],
    ['main.f(1),  2', 'main.f(1), 2', 'f(1), 2'],
    ["CAST('t' AS BOOLEAN)", 'true', 'false'],
    ["CAST('1' AS BIT(1))", "CAST('1' AS BIT)", "CAST('1' AS BLOB)"],
    ['CAST(a AS "TIME WITH TIME ZONE")', 'CAST(a AS TIMETZ)', 'CAST(a AS TIME)'],
    ['(3 - -(a))', '(3 - (-(a)))', '(3 - (a))'],
    ['0, 1', '-0, 1', '-0, -1'],
    ['(a NOT IN (1, 2))', '(NOT (a IN (1, 2)))', '(a IN (1, 2))'],
    ['(a >= b)', '(NOT (a < b))', '(NOT (a <= b))'],
    ['(a != ANY(SELECT  1))', '(a != ANY(SELECT 1))', '(NOT (a = ANY(SELECT 1)))'],
    ['CASE  WHEN (a) THEN (b) ELSE c END', '"if"(a, b, c)', '"if"(a, c, b)'],
    ["main.date_part('hour', a)", "date_part('HOUR', a)", "date_part('DAY', a)"],
    ['not_like_escape(a, b, c)', '(NOT like_escape(a, b, c))', 'like_escape(a, b, c)'],
    ['((a + b) *  c)', '((a + b) * c)', '(a + (b * c))'],
    [
      '* FROM a CROSS JOIN b FULL JOIN c ON (x)',
      '* FROM ((a CROSS JOIN b) FULL JOIN c ON (x))',
      '* FROM (a CROSS JOIN (b FULL JOIN c ON (x)))',
    ],
  ].map((queries) => queries.map(view)),
  [
    index("'(main.row(\\'v\\'))'", "((main.row('v')))"),
    index("'(row(\\'v\\'))'", "((row('v'))) WITH (a = 1 )"),
    index("'(row(\\'w\\'))'", "((row('v')))"),
  ],
  [
    index('a', ' USING  HNSW (a)'),
    index('a', ' USING HNSW (a)'),
    index('a', ' USING HNSW (a) WITH (m = 1 )'),
  ],
  [
    key('', 'a'),
    key('FOREIGN KEY (b) REFERENCES t(a)', 'a'),
    key('FOREIGN KEY (b) REFERENCES t(c)', 'c'),
  ],
  [
    'CHECK [a] CHECK(lower(a)) [], CHECK [a] CHECK(main.list_value(a)) []',
    'CHECK [a] CHECK(list_value(a)) [], CHECK [a] CHECK(lower(a)) []',
    'CHECK [a] CHECK(list_value(a)) []',
  ],
  [
    '"a" INTEGER NULL COMMENT it\'s -- x, "b" INTEGER NULL DEFAULT 0',
    '"a" INTEGER NULL COMMENT it\'s -- x, "b" INTEGER NULL DEFAULT -0',
    '"a" INTEGER NULL COMMENT it\'s -- y, "b" INTEGER NULL DEFAULT -0',
  ],
  [`${view('0')} comment=a b`, `${view('-0')} comment=a b`, `${view('-0')} comment=a  b`],
  ['CHECK [a--b]  CHECK(1) []', 'CHECK [a--b]  CHECK(1) []', 'CHECK [a--b]  CHECK(2) []'],
]

test.each(DEFINITIONS)('%s means %s, but not %s', (older, newer, wrong) => {
  expect(isSameDefinition(older, newer)).toBe(true)
  expect(isSameDefinition(older, wrong)).toBe(false)
  expect(isSameDefinition(newer, wrong)).toBe(false)
})
