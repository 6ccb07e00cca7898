import { expect, test } from 'vitest'
import { ResponseCollector } from '../../../src/targets/postgres-protocol/connection/response-collector.js'
import { FrameReader } from '../../../src/wire/client/frame-reader.js'
import { dataRow, message, rowDescription } from './backend.js'

test('a portal that starts again with each page ends in a violation', () => {
  const paging = { rowsMax: 1, isAbandoned: false, totalMax: 10 }
  const answers = new ResponseCollector([
    { kind: 'describe', formats: '' },
    { kind: 'execute', paging },
  ])
  const reader = new FrameReader()
  const take = (...messages: Buffer[]) => {
    reader.push(Buffer.concat(messages))
    for (let frame = reader.next(); frame; frame = reader.next()) answers.take(frame)
  }
  take(rowDescription(['a']))
  let pages = 0
  for (; answers.outcomes.length === 0 && pages < 100; pages += 1) take(dataRow('1'), message('s'))
  expect(pages).toBe(11)
  expect(answers.outcomes).toMatchObject([
    { kind: 'violation', what: expect.stringContaining('keeps suspending') },
  ])
})
