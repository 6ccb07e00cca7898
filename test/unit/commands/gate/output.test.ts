import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { OutputCapture } from '../../../../src/commands/gate/shell/output.js'
import { createShellMasker } from '../../../../src/commands/gate/shell/secrets.js'

const TOKEN = 'Zq9-token-77'
const mask = createShellMasker(
  { script: 'DEPLOY_KEY=inline-99 make', secretNames: ['PIN'] },
  {
    passwords: ['configured-1'],
    env: {
      API_TOKEN: TOKEN,
      PGPASSWORD: 'postgres',
      PIN: '4711042',
      TLS_KEY: 'line/one+1\nline/two+2',
      GOLDENEYE_SUBJECT: 'postgres://me:p%40ss-1@db/test',
      TOKENIZER: 'bpe-2',
    },
  },
)

function capture(chunks: readonly string[]) {
  let printed = ''
  const output = new OutputCapture(mask, (text) => {
    printed += text
  })
  for (const chunk of chunks) output.write(chunk)
  return { stored: output.finish(), printed }
}

test.each([
  [`${TOKEN} configured-1 inline-99 4711042 p@ss-1 line/two+2`, '*** *** *** *** *** ***'],
  [`data: ${Buffer.from(TOKEN).toString('base64')}`, 'data: ***'],
  ['Zq9-\u001b[1mtoken-77', '***'],
  ['PGPASSWORD=postgres psql -U postgres', 'PGPASSWORD=*** psql -U postgres'],
  ['API_TOKEN="$OTHER" bpe-2', 'API_TOKEN="$OTHER" bpe-2'],
])('masks %j', (text, masked) => expect(mask(text)).toBe(masked))

test('the output is the same wherever the chunks are split', async () => {
  const text = `a ${TOKEN} b\r\n\n${TOKEN}\rlast ${TOKEN}`
  await fc.assert(
    fc.property(fc.uniqueArray(fc.integer({ min: 1, max: text.length - 1 })), (cuts) => {
      const starts = [0, ...cuts.toSorted((a, b) => a - b)]
      const expected = 'a *** b\n\n***\nlast ***\n'
      expect(capture(starts.map((start, at) => text.slice(start, starts[at + 1])))).toEqual({
        stored: expected,
        printed: expected,
      })
    }),
  )
})

test('stores the start and the end of a long output, and counts the rest', () => {
  const lines = Array.from({ length: 20_000 }, (_, at) => `line ${at}\n`)
  const { stored, printed } = capture([lines.join('')])
  expect(printed).toBe(lines.join(''))
  expect(stored.length).toBeLessThan(64_100)
  expect(stored).toMatch(/^line 0\n.*line 19999\n$/s)
  const omitted = Number(/… ([\d,]+) lines omitted …/.exec(stored)?.[1]?.replace(',', ''))
  expect(omitted + (stored.match(/^line /gm)?.length ?? 0)).toBe(lines.length)
})

test('truncating a line never exposes part of a secret', () => {
  for (let padding = 0; padding < TOKEN.length; padding++)
    for (const line of [
      'x'.repeat(3_990 + padding) + TOKEN,
      'x'.repeat(padding) + TOKEN.repeat(2_000),
    ]) {
      const { stored } = capture([line, '\nnext'])
      expect(stored).toMatch(/^[x*]*…?\nnext\n$/)
      expect(stored.length).toBeLessThan(4_010)
    }
})
