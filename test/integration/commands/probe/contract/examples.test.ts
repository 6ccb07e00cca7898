import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { OWN_CALLS, OWN_TABLE_CALLS } from '../../../../../src/commands/probe/contract/own-calls.js'
import { runExample, Side } from '../../../../../src/commands/probe/contract/play.js'
import { HAND_WRITTEN } from '../../../../../src/commands/probe/contract/probe-contract.js'
import { isSuccess } from '../../../../../src/core/outcome.js'
import { printExampleScript } from '../../../../../workloads/smoke/examples/feature.js'
import { nextScope } from '../../../../unit/commands/probe/contract/place.js'
import { sharedReferenceSession } from '../../../../unit/commands/probe/sides.js'

const reference = sharedReferenceSession()
let side: Side

beforeAll(() => {
  side = new Side(reference().target, nextScope)
})
afterAll(() => side.close())

const tables = {
  'hand-written features': HAND_WRITTEN.map(({ example }) => example),
  'calls of functions': Object.values({ ...OWN_CALLS }),
  'calls of table functions': Object.values({ ...OWN_TABLE_CALLS }),
}

describe('the reference executes every example', () => {
  test.each(Object.entries(tables))(
    'of the %s',
    async (_, examples) => {
      const refused: string[] = []
      for (const example of examples) {
        if ('notAsked' in example) continue
        const { answer } = await side.in(example, (place) => runExample(example, place))
        if (!isSuccess(answer))
          refused.push(`${printExampleScript(example)} ${JSON.stringify(answer)}`)
      }
      expect(refused).toEqual([])
    },
    300_000,
  )
})

test('feature names are unique within a kind', () => {
  const names = HAND_WRITTEN.map(({ kind, name }) => `${kind} ${name.toLowerCase()}`)
  expect(new Set(names).size).toBe(names.length)
})
