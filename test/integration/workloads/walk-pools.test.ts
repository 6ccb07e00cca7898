import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { COLUMN_TYPES } from '../../../src/generate/columns/types.js'
import { diceOf } from '../../../src/generate/dice.js'
import { chooseSqlDialect } from '../../../src/generate/walk/language.js'
import { NAME_POOL, Names } from '../../../src/generate/walk/pools/names.js'
import { VALUE_POOL, Values } from '../../../src/generate/walk/pools/values.js'
import { literal } from '../../../src/generate/writer.js'
import { evaluateInDuckDB } from '../../../src/targets/duckdb/evaluate.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const FOLDER = join(import.meta.dirname, '../../../src/generate/walk/operations')
const DUCKDB = chooseSqlDialect(EVERYTHING)

const TYPE_NAMES = [...new Set(COLUMN_TYPES.map(({ name }) => /^\w+/.exec(name)?.[0]))].join('|')

/** Finds the lists in a source that have a type, a SQL literal, or a word that could be a name. */
function listOwnLists(source: string): readonly string[] {
  const lists = source.matchAll(/(?<![\w\])])\[\s*(?:(?:'[^'\n]*'|"[^"\n]*"),?\s*){2,}\]/g)
  const isOfSlot = (item: string) =>
    new RegExp(`^'(?:${TYPE_NAMES})\\b|^"'|^'[a-z_][a-z_\\d]*'$|^'-?\\d`).test(item)
  return [...lists]
    .map(([list]) => list.replaceAll(/\s+/g, ' '))
    .filter((list) => list.match(/'[^'\n]*'|"[^"\n]*"/g)?.every(isOfSlot))
}

test.each([
  "dice.pick(['INTEGER', 'VARCHAR'])",
  `const NOTES = ["'a note'", "'other'"]`,
  "const name = dice.pick([\n'left',\n'right',\n])",
])('the search for private lists finds %s', (source) => {
  expect(listOwnLists(source)).toHaveLength(1)
})

test('no slot of an operation has its own list of types, values or names', () => {
  const found = readdirSync(FOLDER).flatMap((file) =>
    listOwnLists(readFileSync(join(FOLDER, file), 'utf8')).map((list) => `${file}: ${list}`),
  )
  // None of these fills a slot: they are needs, functions, a setting and the aliases of an upsert.
  expect(found).toEqual([
    "objects.ts: ['trigger', 'plain']",
    "reads.ts: ['min', 'max']",
    "sessions.ts: ['integer_division', 'false', 'true', '7 / 2']",
    "writes.ts: ['excluded', 'x']",
  ])
})

function drawMany(type: string, count: number) {
  return Array.from({ length: count }, (_, seed) =>
    new Values(DUCKDB, diceOf(seed)).drawFresh(type),
  )
}

test('a text comes from every group of the pool, also as an element', () => {
  const [texts, elements] = [drawMany('VARCHAR', 200), drawMany('VARCHAR[]', 200).join()]
  for (const group of VALUE_POOL) {
    expect(
      group.some((text) => texts.includes(text)),
      group[0],
    ).toBe(true)
    expect(
      group.some((text) => elements.includes(`'${text}'`)),
      group[0],
    ).toBe(true)
  }
})

test('a type gets the texts of the pool that DuckDB accepts for it, as DuckDB prints them', () => {
  const texts = drawMany('DECIMAL(5,1)', 400)
  expect(texts).toEqual(expect.arrayContaining(['999.0', '1000.0', '1001.0']))
  expect(texts.filter((text) => !/^-?\d{1,4}\.\d$/.test(text ?? ''))).toEqual([])
})

test.each([
  'VARCHAR[][]',
  'BLOB[2]',
  'JSON[]',
  `STRUCT("it's" VARCHAR, "a""b" INTERVAL[])`,
  "MAP(INTEGER, ENUM('', 'a\\b'))",
])('DuckDB accepts nearly every value of %s', async (type) => {
  const casts = drawMany(type, 40).map(
    (text) => `(TRY(${literal({ type, text }, true)}) IS NOT NULL)::INTEGER`,
  )
  const outcome = await evaluateInDuckDB(`SELECT ${casts.join(' + ')}`)
  // A map may get one key twice.
  expect(Number(outcome.kind === 'rows' && outcome.rows[0]?.[0])).toBeGreaterThan(
    type.startsWith('MAP') ? 30 : 39,
  )
})

test('names come from every group, and return only if the database is private', () => {
  const draw = (reuses: boolean) =>
    Array.from({ length: 20 }, (_, seed) => {
      const names = new Names(DUCKDB, diceOf(seed), reuses)
      return Array.from({ length: 40 }, () => names.drawNew())
    })
  const all = draw(false).flat().join()
  for (const group of NAME_POOL) expect(group.some((name) => all.includes(name))).toBe(true)
  expect(draw(false).filter((names) => new Set(names).size < names.length)).toEqual([])
  expect(draw(true).filter((names) => new Set(names).size === names.length)).toEqual([])
})

test('no schema has the name of a database, which would make USE ambiguous', () => {
  const names = new Names(DUCKDB, diceOf(1), true)
  const draw = (kind: 'db' | 'schema') =>
    new Set(Array.from({ length: 200 }, () => names.drawPlaceholder(kind).split(':')[1]))
  const databases = draw('db')
  expect(databases.size).toBeGreaterThan(1)
  expect(databases.intersection(draw('schema'))).toEqual(new Set())
})
