import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findReaderByContent, READERS } from '../../../../src/cases/import/format.js'
import type { InputStatus } from '../../../../src/core/input.js'
import {
  auditLine,
  csvLine,
  dbtLine,
  logLine,
  sqlMeshLine,
  TIME,
  writeFolder,
} from '../../../unit/cases/import/inputs.js'
import { replayInput } from '../../../unit/commands/replay/replay-input.js'

interface Format {
  readonly header?: string
  readonly write: (sql: string, index: number) => string
  /** Input that only this format has. Without a status, it is not a statement. */
  readonly extras?: readonly (readonly [text: string, status?: InputStatus])[]
}

const json = (value: object) => `${JSON.stringify(value)}\n`
const script = (sql: string) => `${sql};\n`

const FORMATS: Readonly<Record<string, Format>> = {
  case: { header: '-- goldeneye case 1\n', write: script },
  script: {
    write: script,
    extras: [
      ['DROP TABLE IF EXISTS a, b;\n', 'compared'],
      ['GRANT ALL ON a TO b;\n', 'skipped'],
    ],
  },
  pgbench: {
    header: '\\set x random(1, 9)\n',
    write: script,
    extras: [['\\sleep 1\n', 'skipped']],
  },
  session: { write: (sql) => `D ${sql};\n`, extras: [['┌─┐\n└─┘\n']] },
  V1__migration: { write: script, extras: [['-- migrate:down\n-- migrate:up\n']] },
  sqllogictest: {
    write: (sql) => `statement ok\n${sql}\n\n`,
    extras: [
      ['statement error\nSELECT nope\n----\n\n', 'failed-as-expected'],
      ['statement ok\nPRAGMA enable_verification\n\n', 'skipped'],
    ],
  },
  trace: {
    write: (sql, index) => json({ kind: 'sql', session: index % 2, sql }),
    extras: [
      [
        json({ kind: 'sql', session: 0, sql: 'SELECT nope', sqlstate: '42703' }),
        'failed-as-expected',
      ],
    ],
  },
  jsonlog: {
    write: (sql) =>
      json({
        timestamp: TIME,
        session_id: 'a',
        error_severity: 'LOG',
        message: `statement: ${sql}`,
      }),
  },
  csvlog: {
    write: csvLine,
    extras: [
      [csvLine('SELECT 1; SHOW a; SHOW b'), 'compared'],
      [csvLine('SHOW a; SHOW b'), 'skipped'],
    ],
  },
  stderr: {
    write: (sql) => logLine(`statement: ${sql}`),
    extras: [['backup failed\n  retrying\n'], [logLine('execute a: SELECT $1'), 'skipped']],
  },
  container: { write: (sql) => `2026-05-06T07:08:09.1Z stderr F ${logLine(`statement: ${sql}`)}` },
  pgaudit: { write: (sql, index) => auditLine(index, sql).repeat(1 + (index % 2)) },
  duckdb: {
    header: 'connection_id,type,message\n',
    write: (sql, index) => `${index % 2},QueryLog,"${sql}"\n`,
    extras: [['1,HTTP,x\n'], ['1,QueryLog,SELECT ?\n', 'skipped']],
  },
  sqlmesh: {
    write: (sql) => sqlMeshLine(`Executing SQL: ${sql}`),
    extras: [
      [sqlMeshLine('Evaluating')],
      [sqlMeshLine('Executing SQL: INSERT INTO t VALUES "<REDACTED VALUES>"'), 'skipped'],
    ],
  },
  dbt: { write: (sql) => dbtLine(`On master: ${sql}\n`), extras: [[dbtLine('On master: Close')]] },
}

const COMMON = [
  ['SELECT 1', 'compared'],
  ['SELECT missing', 'failed'],
] as const

test('the property covers every reader', () => {
  const used = Object.values(FORMATS).map(({ header = '', write }) =>
    findReaderByContent(header + write('SELECT 1', 0)),
  )
  expect(new Set(used)).toEqual(new Set(READERS))
})

test('every statement gets exactly one result at its line, whole and in pieces', async () => {
  const property = fc.property(
    fc.array(fc.nat(11), { minLength: 10, maxLength: 14 }),
    async (choices) => {
      const files: Record<string, string> = {}
      const expected: string[] = []
      for (const [name, { header = '', write, extras = [] }] of Object.entries(FORMATS)) {
        const file = join(name, `${name}.sql`)
        let text = header
        for (const [index, choice] of [0, ...choices].entries()) {
          const options = [...COMMON.map(([sql, status]) => [write(sql, index), status]), ...extras]
          const [record, status] = options[choice % options.length] ?? []
          if (status) expected.push(`${file}:${text.split('\n').length} ${status}`)
          text += record
        }
        files[file] = text
      }
      const folder = writeFolder(files)
      for (const windows of [{}, { fromBytes: 0, pieceLength: 200, windowSteps: 3 }]) {
        const { input } = await replayInput(folder, { oracle: ['differential'] }, windows)
        const actual = input.groups
          .filter(({ unit }) => unit === 'statement')
          .flatMap(({ status, places }) =>
            places.flatMap(({ file, lines }) =>
              lines.map((line) => `${file.slice(folder.length + 1)}:${line} ${status}`),
            ),
          )
        expect(actual.sort()).toEqual(expected.sort())
        expect(input.statements).toBe(expected.length)
        expect(input.compared + input.failedAsExpected + input.failedOnBoth + input.skipped).toBe(
          expected.length,
        )
      }
    },
  )
  await fc.assert(property, { numRuns: 2, endOnFailure: true })
}, 300_000)
