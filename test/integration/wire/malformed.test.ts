import { setImmediate as turn } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { listViolations } from '../../../src/core/outcome.js'
import { parseViolation } from '../../../src/stored/log-outcomes.js'
import { Binder } from '../../../src/targets/binder.js'
import {
  complete,
  dataRow,
  failure,
  int16,
  int32,
  lineOf,
  linesOf,
  linkTo,
  message,
  ready,
  rowDescription,
  run,
  startBackend,
} from '../../unit/wire/backend.js'

const T = rowDescription(['a'])
const ROW = dataRow('1')
const BAD_UTF8 = Buffer.from([0x61, 0xff, 0x62])
const all = (...parts: readonly Buffer[]) => Buffer.concat(parts)

/** Connects to a server whose first response is `first`. All later responses are those for `SELECT 1`. */
async function answeredBy(first: Buffer, { isClosed = false } = {}) {
  let isFirst = true
  const backend = await startBackend((type, _, socket) => {
    if (type !== 'Q') return undefined
    if (!isFirst) return all(T, ROW, complete('SELECT 1'), ready())
    isFirst = false
    if (isClosed) socket.end(first)
    return isClosed ? undefined : first
  })
  return linkTo(backend)
}

describe('an unparsable or unexpected message is a violation that closes the connection', () => {
  test.each<[name: string, answer: Buffer, what: string]>([
    ['of an unknown type', Buffer.from('?\0\0\0\x04'), "no message has the type '?'"],
    [
      'from a different protocol',
      Buffer.from('HTTP/1.1 400'),
      "a message of type 'H' cannot have the length 1414811695",
    ],
    [
      'with a length of 3',
      Buffer.from('T\0\0\0\x03'),
      "a message of type 'T' cannot have the length 3",
    ],
    [
      'with a negative length',
      all(Buffer.from('D'), int32(-1)),
      "a message of type 'D' cannot have the length 4294967295",
    ],
    [
      'with a length that truncates it',
      all(T.subarray(0, 1), int32(10), T.subarray(5)),
      "a message of type 'T' is shorter than what it must hold",
    ],
    [
      'with an invalid length for its type',
      Buffer.from('Z\0\0\0\x04'),
      "a message of type 'Z' cannot have the length 4",
    ],
    [
      'with trailing bytes',
      message('C', 'SELECT 1\0x'),
      "a message of type 'C' is longer than what it holds",
    ],
    [
      'with an unterminated string',
      message('C', 'SELECT 1'),
      "a message of type 'C' has a text without its end",
    ],
    [
      'with fewer columns than it declares',
      message('T', int16(2), T.subarray(7)),
      "a message of type 'T' has a text without its end",
    ],
    [
      'with an unknown format',
      rowDescription(['a'], 7 as 1),
      "a message of type 'T' names a format 7",
    ],
    [
      'with an unknown transaction status',
      all(T, ROW, complete('SELECT 1'), ready('X')),
      "a message of type 'Z' says 'X', which is no transaction status",
    ],
    [
      'DataRow without a RowDescription',
      all(ROW, complete('SELECT 1'), ready()),
      "a message of type 'D' has no place here",
    ],
    [
      'CommandComplete after ReadyForQuery',
      all(T, complete('SELECT 0'), ready(), complete('SELECT 0')),
      "a message of type 'C' that nobody asked for",
    ],
    ['a second RowDescription', all(T, T), "a message of type 'T' has no place here"],
    ['ReadyForQuery without a result', ready(), "a message of type 'Z' has no place here"],
    ['of the extended protocol', message('s'), "a message of type 's' has no place here"],
    [
      'a second ErrorResponse',
      all(failure('x'), failure('y')),
      "a message of type 'E' has no place here",
    ],
    [
      'an authentication message after startup',
      message('R', int32(0)),
      "a message of type 'R' belongs to the start of a connection or to replication",
    ],
    ['CopyData outside a COPY', message('d', '1\n'), "a message of type 'd' has no place here"],
  ])('%s', async (_, answer, what) => {
    const link = await answeredBy(answer)
    const { outcomes, status } = await run(link)
    const last = outcomes.at(-1)
    expect(last).toEqual({
      kind: 'violation',
      what,
      facts: expect.anything(),
      hex: expect.stringMatching(/^([0-9a-f]{2})+$/),
    })
    // Old logs have only the sentence, and must give the same facts.
    const { text = what, ...facts } = (last?.kind === 'violation' && last.facts) || {}
    expect({ text, ...facts }).toEqual(parseViolation(what))
    expect(status).toBeUndefined()
    expect(linesOf(await run(link))).toEqual(['unknown connection-lost'])
  })

  test('reports its bytes', async () => {
    const link = await answeredBy(Buffer.from('Z\0\0\0\x04abc'))
    expect((await run(link)).outcomes).toMatchObject([{ hex: '5a00000004616263' }])
  })

  test('reports only the first bytes of a long message', async () => {
    const link = await answeredBy(message('C', 'x'.repeat(5000)))
    const [outcome] = (await run(link)).outcomes
    expect(outcome).toHaveProperty('hex.length', 512)
  })

  test('when the connection closes mid-message', async () => {
    const link = await answeredBy(all(T, ROW.subarray(0, 9)), { isClosed: true })
    expect(linesOf(await run(link))).toEqual([
      'violation: the beginning of a message came, 9 bytes, and then the connection was closed',
    ])
  })

  test('when the server stalls mid-message, long before the statement timeout', async () => {
    const link = await answeredBy(all(T, ROW.subarray(0, 9)))
    const reply = await run(link, {}, { timeoutMs: 3_600_000, cancelGraceMs: 30 })
    expect(linesOf(reply)).toEqual([
      'violation: the beginning of a message came, 9 bytes, and nothing more',
    ])
  })

  test('when the server stalls mid-message until the statement timeout', async () => {
    // The notice shows when the client has read the chunk.
    const link = await answeredBy(all(message('N', 'SNOTICE\0Mread\0\0'), T, ROW.subarray(0, 9)))
    useFakeTimeouts()
    const running = run(link, {}, { timeoutMs: 30, cancelGraceMs: 30 })
    while (link.notices.length === 0) await turn()
    const reply = await advanceUntil(running)
    expect(linesOf(reply)).toEqual([
      'violation: the beginning of a message came, 9 bytes, and nothing more',
    ])
  })

  test('a message received while idle is reported with the next statement', async () => {
    const backend = await startBackend((type, _, socket) => {
      if (type !== 'Q') return undefined
      setImmediate(() => socket.write(ready()))
      return all(T, ROW, complete('SELECT 1'), ready())
    })
    const link = await linkTo(backend)
    const first = linesOf(await run(link))
    while (link.death === undefined) await new Promise((resolve) => setImmediate(resolve))
    const violation = "violation: a message of type 'Z' that nobody asked for"
    // The OS may have put both responses in one packet.
    const expected = first.length > 1 ? ['unknown connection-lost'] : [violation]
    expect(linesOf(await run(link))).toEqual(expected)
  })
})

describe("a violation inside a message becomes the statement's outcome, and the session continues", () => {
  test.each<[name: string, answer: Buffer, what: string]>([
    [
      'a row with too many columns',
      all(T, dataRow('1', '2'), complete('SELECT 1')),
      'a row has 2 columns where 1 were described',
    ],
    [
      'a row with too few columns',
      all(T, dataRow(), complete('SELECT 1')),
      'a row has 0 columns where 1 were described',
    ],
    [
      'a row with invalid UTF-8',
      all(T, dataRow(BAD_UTF8), complete('SELECT 1')),
      'a row has text in column 1 that is not UTF-8',
    ],
    [
      'a wide row with invalid UTF-8',
      all(rowDescription(['a', 'b', 'c']), dataRow('1', null, BAD_UTF8), complete('SELECT 1')),
      'a row has text in column 3 that is not UTF-8',
    ],
    [
      'a cell longer than its row',
      all(T, message('D', int16(1), int32(9), '1'), complete('SELECT 1')),
      'a row has a cell of 9 bytes',
    ],
    [
      'a cell with a negative length',
      all(T, message('D', int16(1), int32(-2)), complete('SELECT 1')),
      'a row has a cell of -2 bytes',
    ],
    [
      'a row longer than its cells',
      all(T, message('D', int16(1), int32(1), '12'), complete('SELECT 1')),
      'a row is longer than what it holds',
    ],
    [
      'an empty row',
      all(T, message('D'), complete('SELECT 1')),
      'a row is shorter than what it must hold',
    ],
    [
      'a count that is too high',
      all(T, ROW, complete('SELECT 2')),
      "a message of type 'C' counts 2 rows where 1 have come",
    ],
    [
      'a column name with invalid UTF-8',
      all(message('T', int16(1), BAD_UTF8, T.subarray(8)), ROW, complete('SELECT 1')),
      "a message of type 'T' has text that is not UTF-8",
    ],
    [
      'an error with invalid UTF-8',
      message('E', 'SERROR\0C22000\0M', BAD_UTF8, '\0\0'),
      "a message of type 'E' has text that is not UTF-8",
    ],
  ])('%s', async (_, answer, what) => {
    const link = await answeredBy(all(answer, ready()))
    const reply = await run(link)
    expect(linesOf(reply)).toEqual([`violation: ${what}`])
    expect(reply.status).toBe('I')
    expect(linesOf(await run(link))).toEqual(['SELECT [["1"]]'])
  })

  test('other statements in the same query keep their own outcomes', async () => {
    const good = all(T, ROW, complete('SELECT 1'))
    const bad = all(T, dataRow('1', '2'), dataRow('3'), complete('SELECT 2'))
    const link = await answeredBy(all(good, bad, good, ready('T')))
    const reply = await run(link)
    expect(reply.outcomes.map(lineOf)).toEqual([
      'SELECT [["1"]]',
      'violation: a row has 2 columns where 1 were described',
      'SELECT [["1"]]',
    ])
    expect(reply.status).toBe('T')
  })
})

describe('COPY ... TO STDOUT', () => {
  const header = message('H', '\0', int16(2), int16(0), int16(0))
  const lines = (...parts: readonly (string | Buffer)[]) => message('d', ...parts)

  test.each<[name: string, answer: Buffer, line: string]>([
    [
      'split at arbitrary points',
      all(
        header,
        lines('1\t\\N\na\\tb\\'),
        lines('\\\t'),
        lines('\n'),
        message('c'),
        complete('COPY 2'),
      ),
      'COPY [["1",null],["a\\tb\\\\",""]]',
    ],
    [
      'with an extra column',
      all(header, lines('1\t2\t3\n'), message('c'), complete('COPY 1')),
      'violation: a row of COPY has 3 columns where 2 were announced',
    ],
    [
      'with an unterminated row',
      all(header, lines('1\t2'), message('c'), complete('COPY 1')),
      'violation: a row of COPY has no end',
    ],
    [
      'with invalid UTF-8',
      all(header, lines('1\t', BAD_UTF8, '\n'), message('c'), complete('COPY 1')),
      'violation: a row of COPY is not UTF-8',
    ],
    [
      'with a count that is too low',
      all(header, lines('1\t2\n3\t4\n'), message('c'), complete('COPY 1')),
      "violation: a message of type 'C' counts 1 rows where 2 have come",
    ],
    [
      'in binary when text was requested',
      all(message('H', '\x01', int16(1), int16(1)), message('c'), complete('COPY 0')),
      "violation: a message of type 'H' begins a COPY in binary that was asked for in text",
    ],
  ])('%s', async (_, answer, line) => {
    const backend = await startBackend((type) => (type === 'Q' ? all(answer, ready()) : undefined))
    const reply = await run(await linkTo(backend), { delivery: 'copy' })
    expect(linesOf(reply)).toEqual([line])
    expect(reply.status).toBe('I')
  })

  test('written by the plan itself is not parsed, whatever its format', async () => {
    const link = await answeredBy(
      all(header, lines('"1",2'), message('c'), complete('COPY 1'), ready()),
    )
    expect(linesOf(await run(link, { text: 'COPY t TO STDOUT (FORMAT csv)' }))).toEqual(['COPY 1'])
  })
})

describe('valid responses are not violations', () => {
  test.each<[name: string, answer: Buffer, lines: readonly string[]]>([
    [
      'the replacement character itself',
      all(T, dataRow('\ufffd'), complete('SELECT 1')),
      ['SELECT [["\ufffd"]]'],
    ],
    [
      'notices, settings and notifications anywhere',
      all(
        T,
        message('N', 'SNOTICE\0C00000\0Mx\0\0'),
        ROW,
        message('S', 'a\0b\0'),
        message('A', int32(1), 'c\0d\0'),
        complete('SELECT 1'),
      ),
      ['SELECT [["1"]]'],
    ],
    ['a tag without a count', all(T, ROW, complete('SHOW')), ['SHOW [["1"]]']],
    [
      'rows without columns',
      all(rowDescription([]), dataRow(), complete('SELECT 1')),
      ['SELECT [[]]'],
    ],
    [
      'rows in binary',
      all(rowDescription(['a'], 1), dataRow(Buffer.from([0, 0xff])), complete('SELECT 1')),
      ['SELECT [["\\u0000ÿ"]]'],
    ],
    ['an error after rows', all(T, ROW, failure('x')), ['error 22P02']],
    ['an error without a code', message('E', 'SERROR\0MBinder Error: x\0\0'), ['error binder']],
  ])('%s', async (_, answer, lines) => {
    const link = await answeredBy(all(answer, ready()))
    expect(linesOf(await run(link))).toEqual(lines)
    expect(linesOf(await run(link))).toEqual(['SELECT [["1"]]'])
  })

  test('a response split into arbitrary packets', async () => {
    const bytes = all(T, dataRow('é'.repeat(300)), complete('SELECT 1'), ready())
    const backend = await startBackend((type, _, socket) => {
      if (type !== 'Q') return undefined
      socket.setNoDelay(true)
      let at = 0
      const next = () => {
        socket.write(bytes.subarray(at, at + 7))
        at += 7
        if (at < bytes.length) setImmediate(next)
      }
      next()
      return undefined
    })
    const { outcomes } = await run(await linkTo(backend))
    expect(outcomes).toMatchObject([{ rows: [['é'.repeat(300)]], count: 1 }])
  })

  test('a fatal error is a lost connection', async () => {
    const link = await answeredBy(message('E', 'SFATAL\0C57P01\0Mgoing down\0\0'))
    expect((await run(link)).outcomes).toMatchObject([{ kind: 'unknown', detail: 'going down' }])
  })
})

describe('a lenient driver reads the result', () => {
  const [parsed, bound, done] = [message('1'), message('2'), complete('SELECT 1')]

  test.each<[name: string, answer: Buffer, unanswered?: string]>([
    ['without ParseComplete', all(bound, T, ROW, done), 'Parse'],
    ['without BindComplete', all(parsed, T, ROW, done), 'Bind'],
    ['without both', all(T, ROW, done), 'Parse'],
    ['without CommandComplete', all(parsed, bound, T, ROW)],
    ['before a surplus CloseComplete', all(parsed, bound, T, ROW, done, message('3'))],
  ])('%s', async (_, answer, unanswered) => {
    const backend = await startBackend((type) => (type === 'S' ? all(answer, ready()) : undefined))
    const { outcomes, status } = await run(await linkTo(backend), { delivery: 'extended' })
    expect({ outcomes, status }).toMatchObject({ outcomes: [{ rows: [['1']] }], status: 'I' })
    expect(outcomes.flatMap(listViolations).map((one) => one.unanswered)).toEqual([unanswered])
  })
})

describe('the login', () => {
  const [accepted, key] = [message('R', int32(0)), message('K', int32(7), int32(8))]

  test.each<[fault: string, greeting: Buffer]>([
    ['without AuthenticationOk', all(key, ready())],
    ['4 bytes of protocol 3.0', all(accepted, message('K', Buffer.alloc(36)), ready())],
    ['not allowed there', all(accepted, key, complete('SET'), ready())],
    ['not a name and a value', all(accepted, message('S', 'a'), key, ready())],
    ['no valid transaction status', all(accepted, key, ready('X'))],
  ])('is a violation: %s', async (fault, greeting) => {
    const link = await linkTo(await startBackend(() => undefined, greeting))
    expect(link.loginViolations).toMatchObject([{ what: expect.stringContaining(fault), hex: '' }])
  })

  test('may have notices', async () => {
    const greeting = all(accepted, message('N', 'SNOTICE\0Mhi\0\0'), key, ready())
    expect((await linkTo(await startBackend(() => undefined, greeting))).loginViolations).toEqual(
      [],
    )
  })
})

describe('portal pages', () => {
  const opening = all(message('1'), message('2'), T)
  const paged = { delivery: 'extended', wire: { fetchRows: 2 } } as const

  test.each<[name: string, page: Buffer, line: string]>([
    [
      'an empty page',
      message('s'),
      "violation: a message of type 's' suspends a page of 0 rows of 2",
    ],
    ['a partial last page', all(ROW, complete('SELECT 1')), 'SELECT [["1"]]'],
    ['a full last page', all(ROW, ROW, complete('SELECT 2')), 'SELECT [["1"],["1"]]'],
    ['a page with an error', all(ROW, failure('x')), 'error 22P02'],
  ])('%s', async (_, page, line) => {
    const backend = await startBackend((type) => {
      if (type === 'H') return all(opening, page)
      return type === 'S' ? ready() : undefined
    })
    const reply = await run(await linkTo(backend), paged)
    expect(linesOf(reply)).toEqual([line])
    expect(reply.status).toBe('I')
    expect(backend.heard.join('')).toMatch(/^PBDEHS$/)
  })

  test.each([
    [3, "a message of type 'D' has a row more than the 2 that were asked for"],
    [1, "a message of type 's' suspends a page of 1 rows of 2"],
  ])('a page of %i rows is a violation, and the next page is still read', async (count, what) => {
    const pages = [
      all(opening, ...Array.from({ length: count }, () => ROW), message('s')),
      all(ROW, complete('SELECT 1')),
    ]
    const backend = await startBackend((type) => {
      if (type === 'H') return pages.shift()
      return type === 'S' ? ready() : undefined
    })
    const reply = await run(await linkTo(backend), paged)
    expect(linesOf(reply)).toEqual([`violation: ${what}`])
    expect(reply).toMatchObject({ status: 'I', outcomes: [{ rows: { length: count + 1 } }] })
  })

  test.each([1, 2])(
    'an oversized page followed by an error and %i ReadyForQuery is a single violation',
    async (count) => {
      const rest = [failure('unknown message'), ...Array.from({ length: count }, () => ready())]
      const page = all(opening, ROW, ROW, ROW, complete('SELECT 3'), ...rest)
      const backend = await startBackend((type) => (type === 'H' ? page : undefined))
      expect((await run(await linkTo(backend), paged)).outcomes).toMatchObject([
        { what: expect.stringContaining('a row more') },
      ])
    },
  )

  test('a missing description is reported as an unanswered Describe', async () => {
    const page = all(message('1'), message('2'), complete('SELECT 0'))
    const backend = await startBackend((type) => ({ H: page, S: ready() })[type])
    const { outcomes } = await run(await linkTo(backend), paged)
    expect(outcomes.flatMap(listViolations)).toMatchObject([{ unanswered: 'Describe' }])
  })

  test('endless pages time out', async () => {
    let executes = 0
    const backend = await startBackend((type) => {
      if (type !== 'H') return type === 'S' ? ready() : undefined
      executes += 1
      return all(executes === 1 ? opening : Buffer.alloc(0), ROW, ROW, message('s'))
    })
    const reply = await run(await linkTo(backend), paged, { timeoutMs: 50, cancelGraceMs: 50 })
    expect(linesOf(reply)).toEqual(['unknown timeout'])
  })

  test('PortalSuspended is a violation if no paging was requested', async () => {
    const backend = await startBackend((type) =>
      type === 'S' ? all(opening, ROW, message('s'), ready()) : undefined,
    )
    const reply = await run(await linkTo(backend), { delivery: 'extended' })
    expect(linesOf(reply)).toEqual(["violation: a message of type 's' has no place here"])
  })
})

test('a message that declares an excessive size closes the connection', async () => {
  const link = await answeredBy(all(T, Buffer.from('D'), int32(300 << 20)))
  const { outcomes } = await run(link)
  expect(outcomes).toMatchObject([{ kind: 'unknown', reason: 'connection-lost' }])
})

function useFakeTimeouts(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
}

/** Advances the fake clock until the reply arrives. */
async function advanceUntil<T>(reply: Promise<T>): Promise<T> {
  while (!(await Promise.race([reply.then(() => true), turn(false)]))) vi.advanceTimersByTime(10)
  return reply
}

test('cancels and then disconnects if the server never responds', async () => {
  const backend = await startBackend(() => undefined)
  const link = await linkTo(backend)
  useFakeTimeouts()
  const running = run(link, {}, { timeoutMs: 20, cancelGraceMs: 20 })
  await turn()
  vi.advanceTimersByTime(20)
  while (backend.cancels === 0) await turn()
  const reply = await advanceUntil(running)
  expect(linesOf(reply)).toEqual(['unknown timeout'])
  expect(backend.cancels).toBe(1)
})

test("redacts secrets in a violation's bytes, even truncated ones", () => {
  const files = { kind: 'endpoint', directory: '.' } as const
  const binder = new Binder('goldeneye_1', { files, secrets: () => 'hunter2' })
  binder.bind("SELECT '${secret:key}'")
  const shown = (text: string) => {
    const hex = Buffer.from(text).toString('hex')
    const outcome = binder.redactOutcome({ kind: 'violation', what: 'x', hex })
    return Buffer.from(outcome.kind === 'violation' ? outcome.hex : '', 'hex').toString()
  }
  expect(shown('a hunter2 of goldeneye_1 is a hunt')).toBe('a ${secret:key} of ${schema} is a ')
})
