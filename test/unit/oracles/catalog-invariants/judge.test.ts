import { describe, expect, test } from 'vitest'
import { catalogInvariants } from '../../../../oracles/catalog-invariants/catalog-invariants.js'
import type { CheckRecord } from '../../../../src/core/check.js'
import type { Evidence } from '../../../../src/core/history.js'
import type { Outcome, Row } from '../../../../src/core/outcome.js'
import { statement } from '../../../../src/core/statement.js'
import { mismatchesIn } from '../../../../src/core/verdict.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed } from '../evidence.js'

const COMMIT = statement('INSERT INTO m.ducklake_snapshot VALUES (0); COMMIT')
const PLAN = [COMMIT, COMMIT, COMMIT]
const answers = PLAN.map(() => ({ outcomes: [DONE] }))

function rows(...all: readonly Row[]): Outcome {
  return { kind: 'rows', columns: [], rows: all }
}

function asked(label: string, after: number, outcome: Outcome | undefined): CheckRecord {
  const check = {
    oracle: 'catalog-invariants',
    label,
    about: 'm.',
    after,
    session: 'a',
    statement: COMMIT,
  }
  return { check, outcome }
}

const quiet = [0, 1, 2].map((after) => asked('catalog', after, rows()))
const broken = (after: number, ...row: Row) => quiet.with(after, asked('catalog', after, rows(row)))

function verdict(
  subject: readonly CheckRecord[],
  reference: readonly CheckRecord[] = quiet,
  change: (evidence: Evidence) => Evidence = (evidence) => evidence,
) {
  const evidence = evidenceOf({ answers }, { answers }, PLAN)
  const both: Evidence = {
    ...evidence,
    reference: { ...evidence.reference, checks: reference },
    subject: { ...evidence.subject, checks: subject },
  }
  return catalogInvariants.judge(change(both), duckdb)
}

describe('invariants', () => {
  test('the verdict agrees if every check returns no rows', () => {
    expect(verdict(quiet)).toEqual({ kind: 'agree', ignored: [] })
  })

  test('a violation only on the subject is a mismatch with full details', () => {
    expect(
      verdict(broken(1, 'S5', '7', 'snapshot 7: 1 snapshots and 0 rows of changes')),
    ).toMatchInlineSnapshot(`
        {
          "code": "catalog-invariant",
          "facts": {
            "detail": "every snapshot has exactly one row of changes, and none is beyond the newest snapshot; seen after step 2 in session a",
            "variant": "S5",
          },
          "ignored": [],
          "kind": "mismatch",
          "mismatch": "invariant",
          "reference": "S5 holds: no row
        the conflict checks of other clients cannot see a commit without its changes",
          "stepIndex": undefined,
          "subject": "S5 does not hold
        snapshot 7: 1 snapshots and 0 rows of changes",
          "summary": "S5 does not hold: every snapshot has exactly one row of changes, and none is beyond the newest snapshot; seen after step 2 in session a",
        }
      `)
  })

  test('the earliest violation is reported', () => {
    const later = broken(2, 'V1', '9', 'x')
    const both = later.with(1, asked('catalog', 1, rows(['A1', '3', 'y'])))
    expect(verdict(both)).toMatchObject({ summary: expect.stringMatching(/^A1 .* step 2/) })
  })

  test('a violation on both sides is inconclusive, because the case caused it', () => {
    const both = broken(1, 'S2', '7', 'gap')
    const because = expect.stringContaining(
      'the case itself makes the catalog inconsistent: both sides violate S2',
    )
    expect(verdict(both, both)).toMatchObject({ kind: 'inconclusive', because })
    const more = both.with(2, asked('catalog', 2, rows(['S2', '7', 'gap'], ['V3', '8', 'name'])))
    expect(verdict(more, both)).toMatchObject({
      kind: 'mismatch',
      summary: expect.stringMatching(/^V3/),
    })
  })

  test('a known DuckLake client bug is ignored if both sides have it, and a mismatch if only the subject does', () => {
    const both = broken(1, 'N5', '7', 'column 1')
    expect(verdict(both, both)).toMatchObject({
      kind: 'agree',
      ignored: [
        {
          what: 'a violation of N5',
          because: expect.stringMatching(/DuckLake client causes this violation/),
        },
      ],
    })
    expect(verdict(both)).toMatchObject({ kind: 'mismatch' })
    const more = both.with(2, asked('catalog', 2, rows(['N5', '7', 'column 1'], ['S6', '8', ''])))
    expect(verdict(more, more)).toMatchObject({
      kind: 'inconclusive',
      because: expect.stringContaining('the catalog inconsistent: both sides violate S6'),
    })
  })

  test('a soft violation is listed as ignored and is not a mismatch', () => {
    const soft = verdict(broken(1, 'R6', '7', 'delete file 3'))
    expect(soft).toMatchObject({ kind: 'agree', ignored: [{ what: 'a violation of R6' }] })
  })

  test('without a reference the subject is judged alone', () => {
    const alone = (evidence: Evidence): Evidence => ({
      ...evidence,
      reference: { ...evidence.reference, records: [], checks: undefined },
    })
    expect(verdict(broken(1, 'M1', null, 'twice'), [], alone)).toMatchObject({ kind: 'mismatch' })
    expect(verdict(quiet, [], alone)).toMatchObject({ kind: 'agree' })
    const byClient = verdict(broken(1, 'I6', '7', 'file 3 row 4'), [], alone)
    expect(byClient).toMatchObject({
      kind: 'agree',
      ignored: [{ what: 'a violation of I6' }],
    })
  })

  test('a violation is inconclusive after a step that failed only on the subject', () => {
    const fail = (evidence: Evidence): Evidence => {
      const [first, ...others] = evidence.subject.records
      const records = first ? [{ ...first, outcomes: [failed('0A000')] }, ...others] : []
      return { ...evidence, subject: { ...evidence.subject, records } }
    }
    const because = expect.stringContaining('step 1 failed only on the subject')
    expect(verdict(broken(1, 'S5', '7', 'x'), quiet, fail)).toMatchObject({
      kind: 'inconclusive',
      because,
    })
    expect(verdict(quiet, quiet, fail)).toMatchObject({ kind: 'agree' })
  })

  test('a missing table is a mismatch on the subject alone, and is ignored on both sides', () => {
    const missing: Outcome = { kind: 'error', errorClass: 'catalog', message: 'no table t' }
    const gone = quiet.with(1, asked('catalog', 1, missing))
    expect(verdict(gone)).toMatchObject({ kind: 'mismatch', subject: 'no table t' })
    expect(verdict(gone, gone)).toMatchObject({
      kind: 'agree',
      ignored: [{ because: 'it failed with an error of class catalog' }],
    })
  })

  test('the verdict is inconclusive if every check fails on the subject', () => {
    const silent = quiet.map(({ check }) => asked(check.label, check.after, failed('42601')))
    expect(verdict(silent)).toMatchObject({ kind: 'inconclusive' })
  })

  test('unchecked commits are listed as ignored', () => {
    expect(verdict(quiet.slice(2))).toMatchObject({
      kind: 'agree',
      ignored: [{ what: 'the catalog after some commits' }],
    })
  })
})

describe('snapshot contents over time', () => {
  const version = (after: number, ...all: readonly (readonly [string, string, string])[]) =>
    asked('versions', after, rows(...all))
  const first = version(0, ['counters', '4', '1 2 3'], ['shows', '4', '1 10 0.t'])

  test.each([
    [
      'the same contents',
      version(1, ['counters', '4', '1 2 3'], ['shows', '4', '1 10 0.t']),
      undefined,
    ],
    [
      'a different snapshot',
      version(1, ['counters', '5', '9 9 9'], ['shows', '5', '1 8 0.u']),
      undefined,
    ],
    [
      'an unknown row count',
      version(1, ['counters', '4', '1 2 3'], ['shows', '4', '1 ? 0.t']),
      undefined,
    ],
    [
      'a different row count',
      version(1, ['counters', '4', '1 2 3'], ['shows', '4', '1 9 0.t']),
      /^B1 .*/,
    ],
    [
      'a different table name',
      version(1, ['counters', '4', '1 2 3'], ['shows', '4', '1 10 0.u v']),
      /^B1 .*/,
    ],
    ['a missing table', version(1, ['counters', '4', '1 2 3']), /^B1 .*/],
    [
      'different counters',
      version(1, ['counters', '4', '1 2 9'], ['shows', '4', '1 10 0.t']),
      /^B2 .*/,
    ],
  ])('%s', (_, second, summary) => {
    const found = verdict([...quiet, first, second])
    expect(found.kind).toBe(summary ? 'mismatch' : 'agree')
    if (summary) expect(found).toMatchObject({ summary: expect.stringMatching(summary) })
  })
})

test('each violated invariant is reported once', () => {
  const later = asked('catalog', 2, rows(['A1', '3', 'y'], ['V1', '9', 'x']))
  const found = mismatchesIn(verdict(broken(1, 'A1', '3', 'y').with(2, later)))
  expect(found.map(({ facts }) => facts?.variant)).toEqual(['A1', 'V1'])
})
