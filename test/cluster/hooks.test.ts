import { expect, test } from 'vitest'
import { EVENTS, useLoggingHooks } from './logging-hooks.js'
import {
  createProject,
  GENEROUS,
  listLeftovers,
  queryNode,
  toUrl,
  useAsyncCluster,
} from './project.js'

test('hooks run once for each object that exists, with quoted names', async () => {
  const { project, listCalls } = await useLoggingHooks()
  await project.replay(
    `-- goldeneye case 1
CREATE TABLE "it's ""{name}" (a INT); CREATE TABLE IF NOT EXISTS "it's ""{name}" (a INT);
BEGIN; CREATE TABLE undone (a INT); ROLLBACK; DROP TABLE IF EXISTS missing;
ATTACH ':memory:' AS crm; USE crm; CREATE SCHEMA s; CREATE TABLE t (a INT);
BEGIN; DROP TABLE t; ROLLBACK; ALTER TABLE t RENAME TO u; USE memory; DETACH crm;`,
    0,
  )
  expect(await listCalls()).toEqual([
    `afterCreateTable "case"."it's ""{name}"`,
    'afterCreateDatabase "case_crm"',
    'afterCreateSchema "case_crm"."s"',
    'afterCreateTable "case_crm"."main"."t"',
    'beforeDropTable "case_crm"."main"."t"',
    'afterCreateTable "case_crm"."main"."t"',
    'beforeDropTable "case_crm"."main"."t"',
    'afterCreateTable "case_crm"."main"."u"',
    'beforeDropTable "case_crm"."main"."u"',
    'beforeDropSchema "case_crm"."s"',
    'beforeDropDatabase "case_crm"',
    `beforeDropTable "case"."it's ""{name}"`,
  ])
})

test('clean runs the hooks for leftovers', async () => {
  const { host, project, listCalls } = await useLoggingHooks()
  await queryNode(
    host,
    'CREATE SCHEMA goldeneye_aaaaa_000000_c1; CREATE TABLE goldeneye_aaaaa_000000_c1.t (a INT)',
  )
  await project.run('clean --older-than 0', 0)
  expect(await listCalls()).toEqual(['beforeDropTable "case"."t"'])
})

test.each(['afterConnect', ...EVENTS])(
  'a failing %s is a setup error, and leaves nothing behind',
  async (event) => {
    const { hosts } = await useAsyncCluster()
    const project = createProject(toUrl(hosts), {
      cluster: GENEROUS,
      hooks: { [event]: "SELECT error('hunter2')" },
    })
    const config = project.addFixedWorkload(
      "ATTACH ':memory:' AS ${db:a}; CREATE SCHEMA ${db:a}.s; CREATE TABLE ${db:a}.s.t (a INT);",
    )
    const output = await project.run(`run ${config} --cases 2`, 2)
    expect(output).toContain(`hook ${event} failed`)
    expect(output).not.toMatch(/hunter2|GE-|\n\s+at /)
    expect(await listLeftovers(hosts)).toEqual([])
  },
)

test('afterConnect selects a consistency level, also after DISCARD ALL', async () => {
  const { hosts, received } = await useAsyncCluster()
  const afterConnect = "SET VARIABLE level = 'strong'"
  await createProject(toUrl(hosts.slice(0, 1)), { hooks: { afterConnect } }).replay(
    '-- goldeneye case 1\nSELECT 101;\n-- @session b\n-- @driver test 1 {}\n-- @postgres DISCARD ALL\nSET VARIABLE x = 1;\nSELECT 102;',
    0,
    '--oracle state',
  )
  const order = received
    .map(({ sql }) => sql)
    .filter((sql) => /^SELECT 10\d$/.test(sql) || sql === afterConnect)
  expect(order.join('; ')).toContain(`${afterConnect}; SELECT 101; ${afterConnect}; SELECT 102`)
})
