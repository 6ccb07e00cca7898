import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { getCaseList } from '../../src/generate/combinations/sequence.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { keepCombinations } from '../harness/combinations.js'
import { EVERYTHING } from '../unit/workloads/samples.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useAsyncCluster } from './project.js'

const FIRST = getCaseList(typedMutations, EVERYTHING).basics[0] ?? expect.unreachable()
const ON_PEER =
  keepCombinations(
    FIRST,
    ...['update', 'delete'].map((name) => `${name} / primary key / another node`),
  ) ?? expect.unreachable()
const CASE = printCase({ header: {}, plan: { ...ON_PEER, via: 0 } })

test.each([{}, { order: 'total' }])(
  'a peer session writes through another node of a lagging cluster with %o',
  async (cluster) => {
    const { hosts, received } = await useAsyncCluster({ lagMs: 150, leader: 2 })
    await createProject(toUrl(hosts), { cluster: { ...GENEROUS, ...cluster } }).replay(CASE, 0)
    const findNodes = (verb: string) =>
      received
        .filter(({ sql }) => sql.startsWith(verb) && sql.includes('t_primary_key'))
        .map(({ node }) => node)
    expect(['INSERT', 'UPDATE', 'DELETE'].map(findNodes)).toEqual([[0], [1], [1]])
    expect(await listLeftovers(hosts)).toEqual([])
  },
)

test('waiting for a peer does not hide a write that never arrives', async () => {
  const { hosts, options } = await useAsyncCluster({ leader: 1 })
  options.rewrite = (sql, node) => (node === 0 ? sql.replace(/^DELETE .*/, '$& AND false') : sql)
  const output = await createProject(toUrl(hosts), { cluster: { maxLag: '1s' } }).replay(
    CASE,
    1,
    '--reduce-budget 0',
  )
  expect(output).toContain('combination: delete / primary key / another node')
})

test('a change of node waits for the other nodes only after a write', async () => {
  const countStateReads = async (changeCount: number) => {
    const { hosts, received } = await useAsyncCluster({ isSynchronous: true })
    const reads = '-- @session a\nSELECT i FROM t;\n-- @session p\nSELECT i FROM t;\n'
    const text = `CREATE TABLE t (i INTEGER);\n-- @session p\nINSERT INTO t VALUES (2);\n`
    const { plan } = parseCase(text + reads.repeat(changeCount), 'case')
    const sessions = [
      { name: 'a', node: 'leader' },
      { name: 'p', node: 'peer' },
    ] as const
    const script = printCase({ header: {}, plan: { ...plan, sessions, via: 0 } })
    await createProject(toUrl(hosts), { cluster: GENEROUS }).replay(script, 0)
    expect(received.findLast(({ sql }) => sql.startsWith('SELECT i FROM'))?.node).toBe(1)
    return received.filter(({ sql }) => sql.includes('duckdb_constraints')).length
  }
  // Without the rule, each further change would read all three nodes.
  expect(await countStateReads(11)).toBeLessThan((await countStateReads(1)) + 20)
})
