import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseCase, printCase } from '../../../../src/cases/case-file.js'
import {
  compareVersions,
  explainUnmetConditions,
  readConditions,
} from '../../../../src/cases/known-conditions.js'
import { isDay } from '../../../../src/cases/known-header.js'
import { readMatch } from '../../../../src/cases/known-match-line.js'
import {
  type KnownDifferenceHealth,
  listReviewReasons,
} from '../../../../src/triage/excuse/known/health.js'
import { loadKnown } from '../../../../src/triage/excuse/known/load.js'

const KNOWN = '-- known: https://example.org/7'
const REASON = '-- reason: nobody needs it'
const MATCH = '-- match: kind=type skeleton="SELECT sum(i1) FROM i2"'

function text(...lines: readonly string[]): string {
  return ['-- goldeneye case 1', ...lines, 'SELECT 1;', ''].join('\n')
}

test.each([
  ['without an issue', [REASON, MATCH], 2, 'this known difference has no issue'],
  ['without a reason', ['-- from: w seed=1 index=0', KNOWN, MATCH], 3, 'has no reason'],
  ['without a match', [KNOWN, REASON], 2, 'has no match line'],
  ['with an empty reason', [KNOWN, '-- reason:', MATCH], 3, 'malformed'],
  ['with an empty issue', ['-- known: " "', REASON, MATCH], 2, 'malformed'],
  ['with an invalid expiry date', [KNOWN, REASON, MATCH, '-- expires: 2027-02-30'], 5, 'malformed'],
  ['with an unknown kind', [KNOWN, REASON, '-- match: kind=tipe skeleton="x"'], 4, 'malformed'],
  ['with an empty skeleton', [KNOWN, REASON, '-- match: kind=type skeleton=""'], 4, 'malformed'],
  ['with a message condition', [KNOWN, REASON, `${MATCH} message="no"`], 4, 'malformed'],
  ['under an unknown condition', [KNOWN, REASON, MATCH, '-- applies: host=x'], 5, 'malformed'],
  ['with a non-numeric version', [KNOWN, REASON, MATCH, '-- applies: version<new'], 5, 'malformed'],
])('rejects a known difference %s, naming the line', (_, lines, line, says) => {
  const read = () => parseCase(text(...lines), 'k.case.sql')
  expect(read).toThrow(`k.case.sql:${line}: `)
  expect(read).toThrow(says)
})

test('treats `owner` and `reason` without `known` as ordinary comments', () => {
  expect(parseCase(text('-- owner: me', '-- reason: none'), 'a.sql').header).toEqual({})
})

test('loads a folder of known differences, rejecting other cases and a missing folder', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-known-folder-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'b.case.sql'), text(KNOWN, REASON, MATCH))
  writeFileSync(join(folder, 'notes.md'), 'no case')
  expect((await loadKnown(folder)).map(({ name }) => name)).toEqual(['b'])
  writeFileSync(join(folder, 'a.case.sql'), text())
  await expect(loadKnown(folder)).rejects.toThrow('a.case.sql:1: ')
  await expect(loadKnown(join(folder, 'none'))).rejects.toThrow(/folder .*none does not exist/)
})

test('loads a known difference whose extension has capitals', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-known-folder-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'k.case.SQL'), text(KNOWN, REASON, MATCH))
  expect((await loadKnown(folder)).map(({ name }) => name)).toEqual(['k'])
})

test('no-break spaces in the header and in directives count as spaces, except inside a value', () => {
  const lines = ['-- goldeneye case 1', KNOWN, REASON, MATCH, '-- @session b'].join('\n')
  const read = (header: string) => parseCase(`${header}\nSELECT 1;\n`, 'k.case.sql')
  expect(read(lines.replaceAll(' ', '\u00a0'))).toEqual(read(lines))
  expect(read(lines.replace('needs it', 'needs\u00a0it')).header.known?.reason).toContain('\u00a0')
})

test('round-trips the result ids in `answers`, and treats any other text there as a comment', () => {
  const answersOf = (line: string) => {
    const parsed = parseCase(text(KNOWN, REASON, MATCH, line), 'a.case.sql')
    return parseCase(printCase(parsed), 'b.case.sql').header.known?.answers
  }
  expect(answersOf('-- answers: 0f3a9c21b7de 1f3a9c21b7de')).toEqual([
    '0f3a9c21b7de',
    '1f3a9c21b7de',
  ])
  expect(answersOf('-- answers: see the issue')).toBeUndefined()
})

test('parses a `match` line completely or rejects it', () => {
  expect(
    readMatch(
      'kind=type,value skeleton="a \\"b\\"" types="DECIMAL(18,2), STRUCT(a INTEGER, b VARCHAR)"',
    ),
  ).toEqual({
    kinds: ['type', 'value'],
    skeleton: 'a "b"',
    types: ['DECIMAL(18,2)', 'STRUCT(a INTEGER, b VARCHAR)'],
  })
  expect(readMatch('kind=any skeleton=x types=""')).toEqual({
    kinds: 'any',
    skeleton: 'x',
    types: [],
  })
  expect(readMatch('kind=outcome skeleton=x missing="inlined_n"')?.missing).toBe('inlined_n')
  const ofClients = 'oracle=acknowledged-writes kind=lost-commit skeleton="" types="" shows="x"'
  expect(readMatch(ofClients)).toMatchObject({ skeleton: '', shows: 'x' })
  for (const broken of [
    'kind=any',
    'kind=any skeleton=""',
    'kind=any skeleton="a',
    'kind=any kind=any skeleton=a',
    '',
  ]) {
    expect(readMatch(broken)).toBeUndefined()
  }
})

test.each([
  ['0.31', '0.32', -1],
  ['0.9', '0.31', -1],
  ['v1.5.6', '1.5.6', 0],
  ['1', '1.0.0', 0],
  ['PostgreSQL 15.4 (Debian 12)', '15', 1],
  ['unknown', '1', undefined],
])('compares version %s with %s', (one, other, order) => {
  const compared = compareVersions(one, other)
  expect(compared === undefined ? undefined : Math.sign(compared)).toBe(order)
})

test.each([
  ['profile=duckgres,lab', undefined],
  ['profile=duckgres', "it is for profile=duckgres, and the subject's profile is lab"],
  ['version<0.32', undefined],
  ['profile=lab version<0.31', "it is for version<0.31, and the subject's version is 0.31.2"],
  ['version!=0.31.2', "it is for version!=0.31.2, and the subject's version is 0.31.2"],
  ['oracle=wire', 'it is for oracle=wire, and the oracles are differential, state'],
])('checks the condition %s, and explains if it does not apply', (conditions, why) => {
  const place = {
    subject: { profile: 'lab', version: '0.31.2' },
    oracles: ['differential', 'state'],
  }
  expect(explainUnmetConditions(readConditions(conditions) ?? [], place)).toBe(why)
})

test('accepts only valid calendar dates', () => {
  const texts = ['2027-02-01', '2024-02-29', '2027-02-29', '2027-13-01', '2027-2-1', '']
  expect(texts.map(isDay)).toEqual([true, true, false, false, false, false])
})

test.each<[string, Partial<KnownDifferenceHealth>, readonly string[]]>([
  ['still differs', {}, []],
  ['agrees', { shows: 'agrees' }, ['stale']],
  ['differs in a new way', { shows: 'differs-otherwise' }, ['changed']],
  ['cannot be run here', { shows: undefined }, []],
  ['expired', { isExpired: true }, ['expired']],
  ['too few runs to say', { runs: { counted: 9, seen: 0, wanted: 10 } }, []],
  ['not seen in ten runs', { runs: { counted: 10, seen: 0, wanted: 10 } }, ['unused']],
  ['three symptoms', { looks: 3 }, []],
  ['four symptoms', { looks: 4 }, ['too-broad']],
])('review reasons for a known difference: %s', (_, facts, complaints) => {
  const fine: KnownDifferenceHealth = {
    shows: 'differs',
    isExpired: false,
    runs: { counted: 10, seen: 1, wanted: 10 },
    looks: 1,
  }
  expect(listReviewReasons({ ...fine, ...facts })).toEqual(complaints)
})
