import { expect, test } from 'vitest'
import type { Topology } from '../../../src/core/topology.js'
import { findUndeliveredWrites } from '../../../src/report/cluster/undelivered-writes.js'

const NODES = ['n1', 'n2']

/** A case that wrote through `writer`, and left objects on `holders`. */
function wrote(writer: string, ...holders: readonly string[]) {
  return {
    nodes: NODES.map((node) => ({
      node,
      writes: Number(node === writer),
      hasObjects: holders.includes(node),
    })),
  }
}

function find(
  cases: Parameters<typeof findUndeliveredWrites>[1],
  writes: Topology['writes'] = 'all',
) {
  const topology = { tables: 'replicated', writes, reads: 'eventual', maxLagMs: 0 } as const
  const facts = { name: '', version: '', profile: '', address: '', nodes: NODES, topology }
  return findUndeliveredWrites(facts, cases)
}

const ONLY_N1 = {
  from: ['n2'],
  advice: 'if clients must not write there, set "cluster": {"writes": ["n1"]}',
}

test('a subscriber is named, even if some writes of the provider are missing too', () => {
  expect(find([wrote('n1', 'n1'), wrote('n1', 'n1', 'n2'), wrote('n2', 'n2')])).toEqual(ONLY_N1)
})

test('node-local tables are proposed only after every node was tried', () => {
  expect(find([wrote('n2', 'n2')])).toEqual(ONLY_N1)
  expect(find([wrote('n1', 'n1'), wrote('n2', 'n2')])?.advice).toContain('{"tables": "local"}')
})

test('no setting is proposed against the only declared writer', () => {
  for (const writes of ['leader', ['n1']] as const)
    expect(find([wrote('n1', 'n1')], writes)).toEqual({ from: ['n1'] })
})

test('a node is not named if one of its writes arrived, it wrote nothing, or a fault was injected', () => {
  expect(find([wrote('n2', 'n2'), wrote('n2', 'n1', 'n2')])).toBeUndefined()
  expect(find([wrote('n2')])).toBeUndefined()
  expect(find([{ ...wrote('n2', 'n2'), faultSteps: [] }])).toBeUndefined()
})
