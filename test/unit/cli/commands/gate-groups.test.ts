import { expect, test } from 'vitest'
import { selectGroups } from '../../../../src/cli/commands/gate/groups.js'

test('rejects a gate without groups instead of passing it', () => {
  const specs = { subject: { kind: 'lab', name: 'lab', nodes: 1, mutant: undefined } } as const
  expect(() => selectGroups({ gates: {} }, specs, [])).toThrow('has no groups')
})
