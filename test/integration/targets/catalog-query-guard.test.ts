import { beforeAll, expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { Containment } from '../../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../../src/targets/containment/session-namespace.js'
import { RECORDINGS } from '../../../workloads/introspection/introspection.js'
import { buildSuitePlans } from '../../../workloads/introspection/suite-plans.js'

let containment: Containment
beforeAll(async () => {
  const [reader, functions] = [await getSharedStatementReader(), new FunctionCatalog()]
  await functions.learnFrom(undefined, reader)
  containment = new Containment(reader, { isOwnServer: false, hasFiles: false, functions })
})

function contain(sql: string): string {
  const contained = containment.contain(sql, NEW_SESSION, 'temp')
  return contained.kind === 'send' ? contained.sql : 'not sent'
}

test('a shared server gets every recorded catalog query unchanged', () => {
  const queries = RECORDINGS.flatMap(({ calls }) => calls.flatMap((call) => call.queries))
  const texts = queries.map(({ sql }) => sql.replaceAll('${oid}', '1').replaceAll('${table}', 't'))
  expect(texts.map(contain)).toEqual(texts)
})

test('a shared server gets every lookup unchanged', () => {
  const texts = buildSuitePlans([])
    .flatMap(statementsOf)
    .flatMap(({ postgres }) => postgres ?? [])
  expect(texts.map(contain)).toEqual(texts)
})

test.each([
  ["SELECT nextval(to_regclass('public.ids'))", 'not sent'],
  ["SELECT '16384'::regclass", "SELECT '16384'::regclass"],
  ["SELECT 'orders'::regclass", "SELECT '${schema}.orders'::regclass"],
  ["SELECT nextval('16384'::regclass)", "SELECT nextval('${schema}.16384'::regclass)"],
  ["SELECT setval('16384'::regclass, 1)", "SELECT setval('${schema}.16384'::regclass, 1)"],
  ["SELECT nextval(('16384'::regclass))", 'not sent'],
  ["SELECT 'a' OPERATOR(public.~) 'b'", 'not sent'],
  ["SELECT 'a' OPERATOR(pg_catalog.~) pg_terminate_backend(1)", 'not sent'],
])('%s', (sql, expected) => {
  expect(contain(sql)).toBe(expected)
})
