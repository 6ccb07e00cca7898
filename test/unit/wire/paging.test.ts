import { expect, test } from 'vitest'
import { ResponseCollector } from '../../../src/targets/postgres-protocol/connection/response-collector.js'
import { FrameReader } from '../../../src/wire/client/frame-reader.js'
import { dataRow, message, rowDescription } from './backend.js'

test('a portal that starts again with each page ends in a violation', () => {
  const paging = { rowsMax: 1, isAbandoned: false, laterRowsMax: 2, totalMax: 10 }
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

test('a large result is fetched in a bounded number of pages', () => {
  const paging = { rowsMax: 1, isAbandoned: false, laterRowsMax: 50, totalMax: 50_000 }
  const answers = new ResponseCollector([
    { kind: 'describe', formats: '' },
    { kind: 'execute', paging },
  ])
  const reader = new FrameReader()
  const take = (...messages: Buffer[]) => {
    reader.push(Buffer.concat(messages))
    let request: Buffer | undefined
    for (let frame = reader.next(); frame; frame = reader.next()) request = answers.take(frame)
    return request?.toString('latin1', 0, 1) === 'E' ? request.readInt32BE(6) : undefined
  }
  const sendPage = (rows: number) => take(...Array(rows).fill(dataRow('1')), message('s'))
  take(rowDescription(['a']))
  const limits = Array.from({ length: 100 }, () => sendPage(1))
  expect(limits).toEqual([...Array(99).fill(1), 50])
  expect(sendPage(50)).toBe(50)
  take(message('C', Buffer.from('SELECT 0\0')))
  expect(answers.outcomes).toMatchObject([{ kind: 'rows', rows: { length: 150 } }])
})
