import { expect, test } from 'vitest'
import {
  DISPOSABLE_DATABASE,
  type Plan,
  SCRATCH_DATABASE,
  toStatementStep,
} from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { findExclusiveAccessReason } from '../../../src/runner/exclusive-access.js'
import { listIdentifiers } from '../../../src/sql/identifiers.js'
import { significantTokens } from '../../../src/sql/lexer.js'
import { withPrivateDatabase } from '../../../src/targets/duckdb/private-database.js'
import { drawLongWalk } from '../../../workloads/typed-mutations/walks.js'
import { listForeignSchemas } from '../../unit/workloads/plan-rules.js'
import { EVERYTHING, POSTGRES, Sample } from '../../unit/workloads/samples.js'
import { listWalked, type Walked } from './walk-steps.js'

// The limits in "The walk" of docs/reference/what-is-tested.md. Each check must also see a violation
// in a scratch database, so that it cannot pass by recognizing nothing.

const IS_ALL = process.env.TEST_LEVEL === 'all'
const SHARED = new Sample((seed) => drawLongWalk(seed, EVERYTHING, 2 * seed))
const FOR_POSTGRES = new Sample((seed) => drawLongWalk(seed, POSTGRES, 0))
const SCRATCH = new Sample((seed) => drawLongWalk(seed, EVERYTHING, 1))
const listShared = () => [...SHARED.take(IS_ALL ? 40 : 6), ...FOR_POSTGRES.take(IS_ALL ? 12 : 2)]

const SCAN = /^CREATE (?:UNIQUE )?INDEX|^ALTER TABLE .* (?:PRIMARY KEY|SET NOT NULL|TYPE )/s
const OVERWRITE = /^(?:UPDATE|DELETE|TRUNCATE|MERGE|WITH|INSERT OR REPLACE|INSERT .* DO UPDATE)/s
const OBJECT = '(?:VIEW|MACRO|FUNCTION|SEQUENCE|TYPE|SCHEMA)'
const CHANGES_OBJECT = new RegExp(`^(?:CREATE|DROP|ALTER) (?:OR REPLACE )?${OBJECT} `)

const readNewName = (sql: string) => listIdentifiers(/ RENAME TO (.*)/s.exec(sql)?.[1] ?? '')[0]

type FindViolations = (all: readonly Walked[]) => readonly Walked[]

const LIMITS: Readonly<Record<string, FindViolations>> = {
  'scans a table after an update or a delete': (all) => {
    const overwritten = new Set<string | undefined>()
    return all.filter(({ sql, target }) => {
      if (OVERWRITE.test(sql)) overwritten.add(target)
      if (overwritten.has(target)) overwritten.add(readNewName(sql))
      return SCAN.test(sql) && overwritten.has(target)
    })
  },
  'reuses the name of a table': (all) => {
    const used = new Set<string>()
    return all.filter(({ sql, target }) => {
      const name = /^CREATE (?:OR REPLACE )?(?:TEMP )?TABLE/.test(sql) ? target : readNewName(sql)
      return name !== undefined && used.size === used.add(name).size
    })
  },
  'reuses the name of a column': (all) => {
    const used = new Set<string>()
    return all.filter(({ sql, target }) => {
      const added =
        /^ALTER TABLE .*? (?:ADD(?: COLUMN)?(?! IF| COLUMN| PRIMARY| CONSTRAINT)|RENAME .* TO) ("(?:[^"]|"")*"|\w+)(?: |$)/s.exec(
          sql,
        )?.[1]
      const isReused = used.has(`${target} ${added}`)
      if (/^(?:CREATE|ALTER) TABLE/.test(sql))
        for (const { text } of significantTokens(sql)) used.add(`${target} ${text}`)
      return isReused
    })
  },
  'reuses the name of an index': (all) => {
    const used = new Set<string>()
    return all.filter(({ sql }) => {
      const name = /^CREATE (?:UNIQUE )?INDEX (?:IF NOT EXISTS )?(.*?) ON /s.exec(sql)?.[1]
      return name !== undefined && used.size === used.add(name).size
    })
  },
  'redefines an object': (all) =>
    all.filter(({ sql }) =>
      new RegExp(`^(?:CREATE OR REPLACE|ALTER) ${OBJECT} |^DROP ${OBJECT} .* CASCADE$`).test(sql),
    ),
  'makes an object depend on a table': (all) =>
    all.filter(({ sql }) => CHANGES_OBJECT.test(sql) && / FROM | OWNED BY /.test(sql)),
  'changes an object while a transaction is open': (all) =>
    // One failing statement drops a table as a view.
    all.filter(({ sql, open, target }) => {
      const isTable = all.some((one) => one.target === target && !CHANGES_OBJECT.test(one.sql))
      return CHANGES_OBJECT.test(sql) && open.length > 0 && !isTable
    }),
}

test.for(Object.entries(LIMITS))('only a scratch database gets a statement that %s', ([, find]) => {
  expect(listShared().flatMap((plan) => find(listWalked(plan)))).toEqual([])
  if (IS_ALL)
    expect(SCRATCH.filter((plan) => find(listWalked(plan)).length > 0).at(0).features).toContain(
      SCRATCH_DATABASE,
    )
})

const DANGLING_KEYS = toStatementStep({
  session: 'watcher',
  statement: statement(`FROM duckdb_constraints() ANTI JOIN duckdb_tables() AS parent
    ON parent.table_name = referenced_table WHERE constraint_type = 'FOREIGN KEY'`),
})

/** Executes a plan, and returns the statements after which a foreign key has no parent. */
function findBrokenKeys({ steps }: Pick<Plan, 'steps'>): Promise<readonly string[]> {
  return withPrivateDatabase('guarded', async (run) => {
    const found: string[] = []
    for (const step of steps) {
      await run(step)
      const sql = step.kind === 'statement' ? step.statement.sql : ''
      const keys = /RENAME TO|OR REPLACE|DROP|COMMIT/.test(sql) && (await run(DANGLING_KEYS))
      if (keys && (keys.kind !== 'rows' || keys.rows.length > 0)) found.push(sql)
    }
    return found
  })
}

test('a foreign key keeps its parent even in a scratch database, because DuckDB would loop forever', async () => {
  const steps = [
    'CREATE TABLE p (k INT PRIMARY KEY)',
    'CREATE TABLE c (k INT REFERENCES p (k))',
    'ALTER TABLE c ADD n INT',
    'ALTER TABLE p RENAME TO q',
  ].map((sql) => toStatementStep({ session: 'a', statement: statement(sql) }))
  expect(await findBrokenKeys({ steps })).toEqual(['ALTER TABLE p RENAME TO q'])
  const withKeys = SCRATCH.filter(({ features }) => features.includes('foreign-key'))
  for (const plan of IS_ALL ? [...withKeys.take(10), ...listShared()] : SHARED.take(2))
    expect(await findBrokenKeys(plan)).toEqual([])
})

test('a disposable database gets scans of deleted rows, and the case then runs alone', () => {
  const scans = (plan: Plan) => Object.values(LIMITS)[0]?.(listWalked(plan)).length !== 0
  const plan = new Sample((seed) => drawLongWalk(seed, { ...EVERYTHING, isDisposable: true }, 0))
    .filter(scans)
    .at(0)
  expect(plan.features).toContain(DISPOSABLE_DATABASE)
  expect(findExclusiveAccessReason(plan)).toContain('indexes')
})

test('no column is added with a default that invalidates the database of DuckDB 1.5.6', () => {
  const added = listShared()
    .flatMap(listWalked)
    .filter(({ sql }) => /^ALTER .* ADD .* DEFAULT /s.test(sql))
  expect(added.length).toBeGreaterThan(0)
  expect(added.filter(({ sql }) => /(?:\]|(?:STRUCT|MAP)\(.*\)) DEFAULT /.test(sql))).toEqual([])
})

test('nothing gets a TRY_CAST to a type that DuckDB 1.5 may leave uninitialized', () => {
  const types = listShared()
    .flatMap(listWalked)
    .flatMap(({ sql }) => [...sql.matchAll(/TRY_CAST\((?:(?! AS ).)* AS (\w+(?:\[\d)?)/gs)])
    .map(([, type = '']) => type)
  expect(types.length).toBeGreaterThan(0)
  expect(types.filter((type) => /^(?:UNION|STRUCT|MAP|GEOMETRY)$|\[/.test(type))).toEqual([])
})

test('every schema belongs to its case, even without the guard', () => {
  expect(listShared().flatMap(listForeignSchemas)).toEqual([])
})

test('on PostgreSQL, no statement waits for the end of a later step', () => {
  const waiting = FOR_POSTGRES.take(IS_ALL ? 12 : 2).flatMap((plan) => {
    const writers = new Set<string>()
    return listWalked(plan).filter(({ sql, session, open, target }) => {
      const others = open.filter((one) => one !== session)
      if (/^(?:COMMIT|ROLLBACK)$/.test(sql)) writers.delete(session)
      if (target === '' || target.startsWith('waiting')) return false
      if (open.includes(session)) writers.add(session)
      return /^(?:ALTER|DROP|TRUNCATE)/.test(sql)
        ? others.length > 0
        : others.some((one) => writers.has(one))
    })
  })
  expect(waiting).toEqual([])
})

test('on PostgreSQL, no result depends on the order in which rows or columns are filled', {
  tags: 'slow',
}, () => {
  const all = FOR_POSTGRES.take(12).flatMap(listWalked)
  const merges = all.flatMap(({ sql }) => {
    const [, joined, inserted] = / ON x\..*? = (s\..*?) WHEN .*INSERT (\(.*)/s.exec(sql) ?? []
    return joined ? { joined, inserted } : []
  })
  expect(merges.length).toBeGreaterThan(0)
  expect(merges.filter(({ joined, inserted }) => !inserted?.includes(joined))).toEqual([])
  expect(all.filter(({ sql }) => /^CREATE .*nextval.*nextval/s.test(sql))).toEqual([])
})
