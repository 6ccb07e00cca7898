import { expect, onTestFinished, test } from 'vitest'
import { parseMutants } from '../../../src/mutants/stack.js'
import { cellsOf, query, RawClient, startTestServer } from '../../unit/lab/pgwire/harness.js'

test.each([
  ['nan-as-null', ['null', '', 't']],
  ['boolean-as-word+nan-as-null', ['null', '', 'true']],
  ['nan-as-null+entry-skipped+empty-text-as-null+boolean-as-word', ['null', 'null', 'true']],
])('every proxy mutant of %s takes effect', async (stack, expected) => {
  const server = await startTestServer({}, new Set(parseMutants(stack)))
  onTestFinished(() => server.close())
  const client = await RawClient.ready(server.port)
  client.send(query("SELECT 'nan'::DOUBLE, '', true"))
  const rows = (await client.until('Z')).filter(({ type }) => type === 'D')
  expect(rows.flatMap(cellsOf).map(String)).toEqual(expected)
})

test.each([
  ['nan-as-null+', 'is not a list of mutants'],
  ['nan-as-null,commit-lost', 'is not a list of mutants'],
  ['nan-as-null+comit-lost', 'there is no mutant "comit-lost"'],
  ['nan-as-null+nan-as-null', 'is given twice'],
  ['entry-skipped+nan-as-null+log-end-lost', 'cannot be combined'],
])('%s is a usage error', (stack, message) => {
  expect(() => parseMutants(stack)).toThrow(
    expect.objectContaining({ name: 'UsageError', message: expect.stringContaining(message) }),
  )
})
