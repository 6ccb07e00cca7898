import { expect, test } from 'vitest'
import { learnProfile } from '../../../../src/commands/probe/learn.js'
import { probeMatrix } from '../../../../src/commands/probe/matrix.js'
import {
  buildMatrixDocument,
  listWrongValues,
  SIGNS,
} from '../../../../src/commands/probe/matrix-document.js'
import {
  classifyMatrixCell,
  computeMatrixTotals,
  type MatrixReport,
} from '../../../../src/commands/probe/report.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { findProbedTypesByName } from '../../../../workloads/smoke/values/types.js'
import { LAB, onServer, sharedReferenceSession } from '../../../unit/commands/probe/sides.js'

const reference = sharedReferenceSession()

const typesOf = (...names: readonly string[]) => names.flatMap(findProbedTypesByName)

const signs = ({ rows }: MatrixReport) =>
  Object.fromEntries(
    rows.map((row) => [
      row.type,
      row.cells.map((cell) => SIGNS[classifyMatrixCell(cell)]).join(''),
    ]),
  )

const OPTIONS = { seed: 7n, values: 12, date: '2026-11-22' }

test('a healthy server is correct with every transfer method', async () => {
  const types = typesOf('INTEGER', 'VARCHAR', 'DATE', 'UNION', 'STRUCT', '"NULL"')
  const report = await onServer(new Set(), (subject) =>
    probeMatrix({ reference: reference(), subject, profile: LAB }, { ...OPTIONS, types }),
  )
  expect(signs(report)).toEqual({
    INTEGER: '===·==·==·==',
    VARCHAR: '===·==·==·==',
    // The lowest date is rejected in binary, because PostgreSQL's format cannot represent it.
    DATE: '===·==·==·==',
    'UNION(num INTEGER, str VARCHAR, d DATE)': '~~~·~~·~~···',
    'STRUCT(n INTEGER, "Text of it" VARCHAR, moment TIMESTAMP)': '===·==·==···',
    'STRUCT(INTEGER, VARCHAR, BLOB)': '===·==······',
    'STRUCT(s STRUCT(n INTEGER, "Text of it" VARCHAR, moment TIMESTAMP), l DATE[])': '===·==·==···',
    '"NULL"': '===·==······',
  })
  const { comparisons, differences, refusedValues } = computeMatrixTotals(report)
  expect(differences).toBe(0)
  expect(comparisons).toBeGreaterThan(800)
  expect(refusedValues).toBeGreaterThan(0)
  expect(report.unprobed).toEqual(['TYPE'])
})

test('reports a wrong value once, with all affected transfer methods', async () => {
  const report = await onServer(new Set(['blob-as-raw-text']), (subject) =>
    probeMatrix(
      { reference: reference(), subject, profile: LAB },
      { ...OPTIONS, types: typesOf('BLOB', 'UUID') },
    ),
  )
  expect(signs(report)).toEqual({ BLOB: '✗✗✗·==·✗✗·✗✗', UUID: '===·==·==·==' })
  const [first] = listWrongValues(report)
  expect(first).toMatchObject({
    type: 'BLOB',
    statement: expect.stringMatching(/^SELECT CAST\('.*' AS BLOB\) AS v;$/),
    reference: expect.stringMatching(/^\\x/),
  })
  expect(first?.ways).toContain('result text simple')
})

test('an OID that differs from the profile is wrong', async () => {
  const types = new Map([['UUID', { oids: [25] }]])
  const report = await onServer(new Set(), (subject) =>
    probeMatrix(
      { reference: reference(), subject, profile: { ...LAB, types } },
      { ...OPTIONS, values: 0, types: typesOf('UUID') },
    ),
  )
  expect(listWrongValues(report)[0]).toMatchObject({
    reference: 'a column of OID 25',
    subject: 'a column of OID 2950',
  })
})

test('learns the smallest precision loss that explains the differences', async () => {
  const base = { ...duckdb, name: 'unknown', batches: undefined }
  const learn = (mutations: Parameters<typeof onServer>[0]) =>
    onServer(mutations, (subject) =>
      learnProfile({ reference: reference(), subject, base, types: typesOf('TIME', 'BLOB') }),
    )
  const healthy = await learn(new Set())
  expect(healthy).toMatchObject({ batches: 'each', statusAfterError: 'duckdb' })
  expect(healthy.capabilities).toContain('portals')
  expect(healthy.types).toEqual({
    TIME: { oid: 1083, text: '12:34:56.789' },
    BLOB: { oid: 17, text: '\\x00ff6162' },
  })
  const faulty = await learn(new Set(['microseconds-dropped']))
  expect(faulty.types).toMatchObject({
    TIME: { lossy: { as: 'milliseconds' } },
    BLOB: healthy.types.BLOB,
  })
})

test('if the server is lost, keeps the earlier types and names the last statement', async () => {
  const report = await onServer(new Set(['time-24-wraps']), (subject, end) => {
    const reply = subject.reply.bind(subject)
    subject.reply = async (question) => {
      if (JSON.stringify(question).includes('UUID')) await end()
      return reply(question)
    }
    const types = typesOf('TIME', 'UUID', 'DATE')
    return probeMatrix({ reference: reference(), subject, profile: LAB }, { ...OPTIONS, types })
  })
  expect(signs(report)).toEqual({ TIME: expect.stringContaining('✗') })
  expect(buildMatrixDocument(report).conclusion).toMatch(
    /The probe ended early: at UUID, type 2 of 3, subject is unreachable: .*; the last statement was SELECT .* AS UUID/,
  )
})

test('an interrupted probe reports that it is incomplete', async () => {
  const stop = new AbortController()
  const options = { ...OPTIONS, types: typesOf('TIME', 'DATE'), onRow: () => stop.abort() }
  const report = await onServer(new Set(), (subject) =>
    probeMatrix(
      { reference: reference(), subject, profile: LAB },
      { ...options, signal: stop.signal },
    ),
  )
  expect(Object.keys(signs(report))).toEqual(['TIME'])
  expect(buildMatrixDocument(report).conclusion).toContain(
    'The probe ended early: it was interrupted',
  )
})
