import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import type { ExpectedResponse } from '../../../src/targets/postgres-protocol/connection/message-batch.js'
import { ResponseCollector } from '../../../src/targets/postgres-protocol/connection/response-collector.js'
import { type BufferedMessage, FrameReader } from '../../../src/wire/client/frame-reader.js'
import { TooLarge, WireViolation } from '../../../src/wire/client/wire-violation.js'
import { complete, dataRow, failure, message, ready, rowDescription } from './backend.js'

const SIMPLE: readonly ExpectedResponse[] = [{ kind: 'query', asRows: undefined }]
const EXTENDED: readonly ExpectedResponse[] = [
  { kind: 'parse' },
  { kind: 'bind', formats: '' },
  { kind: 'describe', formats: '' },
  { kind: 'execute', paging: undefined },
  { kind: 'sync' },
]

const RESULT = [rowDescription(['a', 'é', 'c']), dataRow('1', null, 'ü'), dataRow('', '2', '3')]
const ANSWERS: readonly (readonly [owed: readonly ExpectedResponse[], bytes: Buffer])[] = [
  [SIMPLE, Buffer.concat([...RESULT, complete('SELECT 2'), failure('x'), ready()])],
  [EXTENDED, Buffer.concat([message('1'), message('2'), ...RESULT, complete('SELECT 2'), ready()])],
]

/** Parses bytes that arrive in chunks of these sizes. */
function read(
  owed: readonly ExpectedResponse[],
  bytes: Buffer,
  sizes: readonly number[],
): readonly Outcome[] {
  const reader = new FrameReader()
  const answers = new ResponseCollector(owed)
  let at = 0
  for (let i = 0; at < bytes.length; i += 1) {
    const next = at + (sizes[i % sizes.length] ?? bytes.length)
    reader.push(Buffer.from(bytes.subarray(at, next)))
    at = next
    for (let frame = reader.next(); frame && !answers.isFinished; frame = reader.next())
      answers.take(frame)
  }
  return answers.outcomes
}

const sizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 })

test.each(ANSWERS)('parses a response identically however it is chunked', async (owed, bytes) => {
  const whole = read(owed, bytes, [])
  await fc.assert(
    fc.property(sizes, (cut) => {
      expect(read(owed, bytes, cut)).toEqual(whole)
    }),
  )
})

test.each(ANSWERS)(
  'corrupted bytes cause a violation or a different result, but never a crash',
  async (owed, bytes) => {
    const changes = fc.array(fc.tuple(fc.nat(bytes.length - 1), fc.nat(255)), {
      minLength: 1,
      maxLength: 3,
    })
    await fc.assert(
      fc.property(changes, sizes, (changed, cut) => {
        const wrong = Buffer.from(bytes)
        for (const [at, byte] of changed) wrong[at] = byte
        try {
          read(owed, wrong, cut)
        } catch (error) {
          if (!(error instanceof WireViolation || error instanceof TooLarge)) throw error
        }
      }),
      { numRuns: 500 },
    )
  },
)

test('limits the memory used by buffered rows', () => {
  const names = Array.from({ length: 1000 }, () => 'a')
  const row = dataRow(...names.map(() => null))
  const answers = new ResponseCollector(SIMPLE)
  const take = (bytes: Buffer) => {
    const reader = new FrameReader()
    reader.push(bytes)
    answers.take(reader.next() as BufferedMessage)
  }
  take(rowDescription(names))
  const takeAll = () => {
    for (;;) take(row)
  }
  expect(takeAll).toThrow(TooLarge)
})
