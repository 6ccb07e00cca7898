import { beforeAll, expect, test } from 'vitest'
import { statementsOf } from '../../../../src/core/plan.js'
import { SPELLINGS, type Spelling } from '../../../../src/core/statement.js'
import { getCaseList } from '../../../../src/generate/combinations/sequence.js'
import { respellSql } from '../../../../src/sql/spelling.js'
import { Containment } from '../../../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../../../src/targets/containment/session-namespace.js'
import { queries } from '../../../../workloads/queries/queries.js'
import { typedMutations } from '../../../../workloads/typed-mutations/typed-mutations.js'
import { EVERYTHING, sampleOf } from '../../../unit/workloads/samples.js'

let containment: Containment
beforeAll(async () => {
  const [reader, functions] = [await getSharedStatementReader(), new FunctionCatalog()]
  await functions.learnFrom(undefined, reader)
  containment = new Containment(reader, { isOwnServer: false, hasFiles: false, functions })
})

/** Lists the names that the guard has moved into the case's own schemas, or says that it sends nothing. */
function describeGuarded(sql: string): string {
  const contained = containment.contain(sql, NEW_SESSION, 'temp')
  if (contained.kind === 'refuse') return 'not sent'
  const names = (contained.unqualified ?? contained.sql).match(/\$\{[\w:]+\}[\w."]*/g) ?? []
  return names.join().replaceAll('"', '').toLowerCase()
}

const FOREIGN = [
  'DELETE FROM public.users WHERE id <> 1',
  'UPDATE main.users SET id = 1',
  'INSERT INTO lake.main.users SELECT id FROM users',
  'CREATE TABLE main.users AS SELECT id FROM other.users',
  'ALTER TABLE users DROP COLUMN id',
  'TRUNCATE public.users',
  'DROP TABLE public.users',
  'SELECT 1; DROP TABLE public.users',
  'DELETE FROM pg_class',
  'DELETE FROM pg_catalog.pg_type',
  "ATTACH 'users.duckdb' AS users",
  'SET threads = 1',
  "SELECT * FROM read_csv('/etc/passwd')",
]

const GENERATED = [...getCaseList(typedMutations, EVERYTHING).basics, ...sampleOf(queries).take(4)]
  .flatMap(statementsOf)
  .map(({ sql }) => sql)
  .filter((sql, at) => sql.length < 1000 && at % 5 === 0 && !sql.startsWith('COPY'))

test.each<Spelling>([...SPELLINGS, 'upper:users', 'quote:users'])(
  'with %s, the guard blocks the same statements and qualifies the same names',
  (spelling) => {
    const differing = [...FOREIGN, ...GENERATED]
      .map((sql) => [sql, respellSql(sql, spelling)] as const)
      .filter(([plain, varied]) => plain !== varied)
      .filter(([plain, varied]) => describeGuarded(plain) !== describeGuarded(varied))
    expect(differing.map(([, varied]) => varied)).toEqual([])
  },
)
