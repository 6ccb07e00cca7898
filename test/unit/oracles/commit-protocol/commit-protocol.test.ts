import { describe, expect, test } from 'vitest'
import { commitProtocol } from '../../../../oracles/commit-protocol/commit-protocol.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import { mismatchesIn } from '../../../../src/core/verdict.js'
import { lab } from '../../../../src/targets/profile/lab.js'
import { postgres } from '../../../../src/targets/profile/postgres.js'
import {
  BEGIN,
  batch,
  COMMITTED,
  DONE,
  evidenceOf,
  LATEST,
  type Line,
  LOST,
  newest,
  ROLLED_BACK,
  refused,
} from './script.js'

function judge(lines: readonly Line[], profile = lab) {
  const verdict = commitProtocol.judge(evidenceOf(lines), profile)
  return verdict.kind === 'mismatch'
    ? `${verdict.mismatch} at ${verdict.stepIndex}: ${verdict.summary}`
    : verdict.kind
}

/** Two sessions that both write snapshot 1 before either commits. */
const RACE: readonly Line[] = [
  ['a', BEGIN],
  ['a', LATEST, newest(0)],
  ['b', BEGIN],
  ['b', LATEST, newest(0)],
  ['a', batch(1)],
  ['b', batch(1)],
  ['a', 'COMMIT'],
]

const MISSING: Outcome = { kind: 'error', errorClass: 'catalog', message: 'no table' }

describe('valid histories', () => {
  test.each<readonly [string, readonly Line[]]>([
    ['a race that is lost at COMMIT', [...RACE, ['b', 'COMMIT', refused()]]],
    [
      'a lost race that is retried with the next id',
      [
        ...RACE,
        ['b', 'COMMIT', refused('40001', 'could not serialize access: CONFLICT')],
        ['b', BEGIN],
        ['b', LATEST, newest(1)],
        ['b', batch(2)],
        ['b', 'COMMIT'],
        ['a', LATEST, newest(2), 'I'],
      ],
    ],
    [
      'a race that is lost at the batch',
      [
        ['a', BEGIN],
        ['b', BEGIN],
        ['a', batch(1)],
        ['a', 'COMMIT'],
        ['b', batch(1), refused(), 'E'],
        ['b', 'COMMIT', ROLLED_BACK],
      ],
    ],
    [
      'a transaction that keeps its snapshot while another commits',
      [
        ['a', BEGIN],
        ['a', LATEST, newest(0)],
        ['b', batch(1), undefined, 'I'],
        ['a', LATEST, newest(0)],
        ['a', 'COMMIT'],
        ['a', LATEST, newest(1), 'I'],
      ],
    ],
    [
      'a rolled-back id that is reused',
      [
        ['a', BEGIN],
        ['a', batch(1)],
        ['a', 'ROLLBACK'],
        ['b', BEGIN],
        ['b', batch(1)],
        ['b', 'COMMIT'],
        ['a', LATEST, newest(1), 'I'],
      ],
    ],
    [
      "a race that is lost to a migration, with DuckDB's error message",
      [...RACE, ['b', 'COMMIT', refused('40001', 'another transaction has altered this table')]],
    ],
    [
      'a write that fails in an aborted transaction, which is not a lost race',
      [
        ['a', BEGIN],
        ['a', batch(1)],
        ['b', batch(1), refused('XX000', 'Current transaction is aborted'), 'I'],
        ['a', 'COMMIT'],
      ],
    ],
    [
      'an error that is not a lost race and has no retry keyword',
      [
        ['a', BEGIN],
        ['a', batch(1), refused('22P02', 'no number'), 'E'],
        ['a', 'ROLLBACK'],
        ['b', batch(1), undefined, 'I'],
      ],
    ],
    [
      'a commit without a response that was applied',
      [
        ['a', BEGIN],
        ['a', batch(1)],
        ['a', 'COMMIT', LOST, 'gone'],
        ['b', LATEST, newest(1), 'I'],
      ],
    ],
    [
      'a commit without a response that was not applied',
      [
        ['a', BEGIN],
        ['a', batch(1)],
        ['a', 'COMMIT', LOST, 'gone'],
        ['b', batch(1), undefined, 'I'],
      ],
    ],
    [
      'a recreated catalog that reuses snapshot ids',
      [
        ['a', batch(1), undefined, 'I'],
        ['a', 'DROP TABLE "m".ducklake_snapshot', undefined, 'I'],
        ['a', 'CREATE TABLE "m".ducklake_snapshot(i BIGINT)', undefined, 'I'],
        ['a', batch(1), undefined, 'I'],
        ['a', LATEST, newest(1), 'I'],
      ],
    ],
    ['statements that do not use a catalog', [['a', 'SELECT 1']]],
  ])('%s', (_, lines) => {
    expect(judge(lines)).toBe('agree')
  })
})

describe('histories that break a DuckLake client', () => {
  test.each<readonly [string, readonly Line[], RegExp]>([
    ['two winners', [...RACE, ['b', 'COMMIT']], /^outcome at 7: two commits of snapshot 1/],
    [
      'no winner',
      [...RACE.slice(0, -1), ['a', 'COMMIT', refused()], ['b', 'COMMIT', refused()]],
      /^outcome at 7: no commit of snapshot 1 succeeded/,
    ],
    [
      'a conflict error without a retry keyword',
      [...RACE, ['b', 'COMMIT', refused('23505', 'doppelter Schlüsselwert')]],
      /^error-class at 7: .*none of the words that make a DuckLake client retry, so the commit fails/,
    ],
    [
      'a conflict error with the wrong SQLSTATE',
      [...RACE, ['b', 'COMMIT', refused('XX000')]],
      /^error-class at 7: .*SQLSTATE XX000/,
    ],
    [
      'a snapshot that changes within a transaction',
      [
        ['a', BEGIN],
        ['a', LATEST, newest(0)],
        ['b', batch(1), undefined, 'I'],
        ['a', LATEST, newest(1)],
      ],
      /^value at 3: the newest snapshot changes within a read-only transaction/,
    ],
    [
      'an older snapshot',
      [
        ['a', LATEST, newest(5), 'I'],
        ['a', LATEST, newest(4), 'I'],
      ],
      /^value at 1: a session reads an older snapshot after a newer one/,
    ],
    [
      'an uncommitted snapshot',
      [...RACE.slice(0, -1), ['c', LATEST, newest(1), 'I']],
      /^value at 6: uncommitted snapshot 1 is visible/,
    ],
    [
      'a snapshot that was rolled back',
      [
        ['a', BEGIN],
        ['a', batch(1)],
        ['a', 'ROLLBACK'],
        ['b', LATEST, newest(1), 'I'],
      ],
      /^value at 3: uncommitted snapshot 1 is visible/,
    ],
    [
      'an acknowledged commit that is missing',
      [...RACE, ['c', LATEST, newest(0), 'I']],
      /^value at 7: snapshot 1 was acknowledged but is missing/,
    ],
    [
      'two newest snapshots',
      [['a', LATEST, newest(1, 1), 'I']],
      /^row-count at 0: .*multiple snapshots/,
    ],
    [
      'a failed transaction that is reported as committed',
      [
        ['a', BEGIN],
        ['a', batch(1), refused(), 'E'],
        ['a', 'COMMIT', COMMITTED],
      ],
      /^tag at 2: .*believes that it committed/,
    ],
    [
      'a rejected COPY',
      [['a', 'COPY "m".ducklake_table TO STDOUT', refused('0A000', 'no COPY'), 'I']],
      /^outcome at 0: the server rejects COPY/,
    ],
  ])('%s', (_, lines, found) => {
    expect(judge(lines)).toMatch(found)
  })

  test('a commit must be visible immediately only if reads are linearizable', () => {
    const lines: readonly Line[] = [...RACE, ['c', LATEST, newest(0), 'I']]
    expect(judge(lines, { ...lab, reads: 'local' })).toBe('agree')
  })

  test('a commit that is acknowledged with a warning may be lost, and is listed as ignored', () => {
    const lines: readonly Line[] = [...RACE, ['c', LATEST, newest(0), 'I']]
    const { plan, reference, subject } = evidenceOf(lines)
    const warning = { severity: 'WARNING', sqlstate: '01000', message: 'canceling wait' }
    const records = subject.records.map((record, at) =>
      lines[at]?.[1] === 'COMMIT' ? { ...record, notices: [warning] } : record,
    )
    const evidence = { plan, reference, subject: { ...subject, records } }
    expect(commitProtocol.judge(evidence, lab)).toEqual({
      kind: 'agree',
      ignored: [
        {
          reason: 'tolerated',
          extent: 'cell',
          what: 'a COMMIT that was acknowledged with a warning (01000: canceling wait)',
          because: expect.stringMatching(
            /the commit may be lost, and a DuckLake client ignores warnings$/,
          ),
        },
      ],
    })
  })

  test('the profile decides whether querying a missing table may abort the transaction', () => {
    const probe = (status: 'T' | 'E'): readonly Line[] => [
      ['a', BEGIN],
      ['a', 'SELECT NULL FROM "m".ducklake_metadata LIMIT 1', refused('42P01', 'no table'), status],
    ]
    expect(judge(probe('T'))).toBe('agree')
    expect(judge(probe('E'))).toMatch(/^status at 1: .*every statement now fails/)
    expect(judge(probe('E'), postgres)).toBe('agree')
    const failedBefore: Line = ['a', 'SELECT 1 / 0', refused('22012', 'division by zero'), 'E']
    expect(judge(probe('E').toSpliced(1, 0, failedBefore))).toBe('agree')
    expect(judge(probe('T'), postgres)).toMatch(
      /^status at 1: .*restarts its transaction needlessly/,
    )
  })

  test('a status that is wrong from BEGIN onward is not reported', () => {
    const lines: readonly Line[] = [
      ['a', BEGIN, DONE, 'I'],
      ['a', 'SELECT NULL FROM "m".ducklake_metadata LIMIT 1', MISSING, 'I'],
      ['a', 'COMMIT', COMMITTED, 'I'],
    ]
    expect(judge(lines)).toBe('agree')
  })
})

test('a non-numeric snapshot id is left to the oracles that compare values', () => {
  const type = { kind: 'pg', oid: 20, modifier: -1 } as const
  const bytes: Outcome = {
    kind: 'rows',
    columns: [{ name: 'snapshot_id', type }],
    rows: [['\0\0\0\0\0\0\0\u0003']],
  }
  expect(judge([['a', LATEST, bytes, 'I']])).toBe('agree')
})

test('the oracle applies only if a session commits a snapshot or reads the newest one', () => {
  const applies = (lines: readonly Line[]) => commitProtocol.appliesTo?.(evidenceOf(lines), lab)
  expect(applies([])).toBe(false)
  expect(
    applies([
      ['a', BEGIN],
      ['a', 'SELECT 1'],
      ['a', 'COMMIT'],
    ]),
  ).toBe(false)
  expect(applies([['a', LATEST, newest(0), 'I']])).toBe(true)
  expect(applies(RACE)).toBe(true)
})

test('a lost race is judged by its first error, not by the error of the following COMMIT', () => {
  const lost = (first: Outcome) =>
    judge([
      ['a', BEGIN],
      ['b', BEGIN],
      ['a', batch(1)],
      ['a', 'COMMIT'],
      ['b', batch(1), first, 'E'],
      ['b', 'COMMIT', refused('25P02', 'aborted')],
    ])
  expect(lost(refused())).toBe('agree')
  expect(lost(refused('23505', 'no'))).toMatch(/^error-class at 4: /)
})

test.each([
  ['internal', /^agree/],
  ['conversion', /^tag at 2/],
] as const)(
  'without a status, a COMMIT after an error of class %s gives %s',
  (errorClass, verdict) => {
    const failed = { kind: 'error', errorClass, message: 'no' } as const
    expect(
      judge([
        ['a', BEGIN, DONE, 'I'],
        ['a', 'COPY t FROM STDIN', failed, 'I'],
        ['a', 'COMMIT', COMMITTED, 'I'],
      ]),
    ).toMatch(verdict)
  },
)

test.each([
  ['internal', 'agree'],
  ['conversion', 'tag at 3'],
] as const)('without a status, a commit after an error of class %s: %s', (errorClass, verdict) => {
  const lines: readonly Line[] = [
    ['a', BEGIN, undefined, 'I'],
    ['a', 'SELECT 1', { kind: 'error', errorClass, message: 'unable to encode' }, 'I'],
    ['a', batch(1), undefined, 'I'],
    ['a', 'COMMIT'],
    ['a', LATEST, newest(1), 'I'],
  ]
  expect(judge(lines)).toContain(verdict)
})

test('an incomplete response to a missing-table query says nothing about the transaction status', () => {
  const probe = 'SELECT NULL FROM "m".ducklake_inlined_delete_1 LIMIT 1'
  expect(
    judge([
      ['a', BEGIN],
      ['a', probe, MISSING, 'gone'],
    ]),
  ).toBe('agree')
  expect(
    judge([
      ['a', BEGIN],
      ['a', probe, MISSING, 'E'],
    ]),
  ).toContain('status at 1')
})

test('commits that the oracle cannot follow are inconclusive', () => {
  const insert = 'INSERT INTO ducklake_snapshot SELECT max(snapshot_id) + 1 FROM ducklake_snapshot'
  expect(
    judge([
      ['a', BEGIN],
      ['a', LATEST, newest(0)],
      ['a', insert],
      ['a', 'COMMIT'],
    ]),
  ).toBe('inconclusive')
})

test('a wrong error for a lost race does not hide a stale read', () => {
  const evidence = evidenceOf([
    ...RACE,
    ['b', 'COMMIT', refused('XX000', 'no')],
    ['c', LATEST, newest(0), 'I'],
  ])
  const found = mismatchesIn(commitProtocol.judge(evidence, lab))
  expect(found.map(({ code }) => code)).toEqual(['race-error-not-retryable', 'stale-read'])
})
