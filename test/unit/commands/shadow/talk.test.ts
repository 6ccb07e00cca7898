import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ProtocolTracker } from '../../../../src/commands/shadow/comparison/protocol-tracker.js'
import { exchanges, pack } from '../record/exchanges.js'

const all = Object.values(exchanges)

test('a connection is idle after each complete response, and not before', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...all)), (chosen) => {
      const talk = new ProtocolTracker()
      for (const exchange of chosen) {
        for (const [client, server] of exchange) {
          talk.client(client)
          expect(talk.isAtRest).toBe(false)
          talk.server(server)
        }
        expect(talk.isAtRest).toBe(true)
      }
    }),
  )
})

test('a pipelined connection is idle only after the last byte of its response', () => {
  for (const exchange of all) {
    const talk = new ProtocolTracker()
    talk.client(pack(...exchange.map(([client]) => client)))
    const answer = pack(...exchange.map(([, server]) => server))
    talk.server(answer.subarray(0, -1))
    expect(talk.isAtRest).toBe(false)
    talk.server(answer.subarray(-1))
    expect(talk.isAtRest).toBe(true)
  }
})
