import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Mismatch, Oracle } from '../../../src/core/verdict.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { investigateMismatch } from '../../../src/triage/confirm/investigate.js'
import type { Investigation } from '../../../src/triage/confirm/investigation.js'

const SEEN: Mismatch = {
  kind: 'mismatch',
  mismatch: 'outcome',
  stepIndex: 0,
  summary: 'as the test wants it',
  reference: '1',
  subject: '2',
  ignored: [],
}

/** Returns an oracle that follows a script with one letter per verdict: `x` is a mismatch, anything else agrees. */
function oracleThatSees(letters: string, atEach: (judgement: number) => void): Oracle {
  let judgement = 0
  return {
    name: 'scripted',
    summary: 'a difference now and then',
    judge: ({ subject }) => {
      if (subject.target.name !== 'subject') return { kind: 'agree', ignored: [] }
      judgement += 1
      atEach(judgement)
      return letters[judgement - 1] === 'x' ? SEEN : { kind: 'agree', ignored: [] }
    },
  }
}

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-confirm-'))
let sides: Sides
let scopes = 0

beforeAll(async () => {
  const reference = await openDuckDBTarget({ name: 'reference', directory })
  const subject = await openDuckDBTarget({ name: 'subject', directory })
  sides = { reference, subject, profile: duckdb }
})

afterAll(async () => {
  await Promise.all([sides?.reference.close(), sides?.subject.close()])
  rmSync(directory, { recursive: true, force: true })
})

/** Investigates a mismatch, which is the first letter. A target process dies during the verdicts listed in `deaths`. */
async function concluded(
  letters: string,
  deaths: readonly number[],
  { isConcurrent, ...more }: Partial<Investigation> & { readonly isConcurrent?: boolean },
) {
  let disturbances = 0
  const oracle = oracleThatSees(letters, (judgement) => {
    if (deaths.includes(judgement)) disturbances += 1
  })
  const settings = {
    timeoutMs: 10_000,
    nowNs: () => 0n,
    nextScope: () => {
      scopes += 1
      return { schema: `goldeneye_confirm_${scopes}` }
    },
  }
  const { plan } = parseCase('SELECT 1;', 'a.sql')
  const asRun = await tryPlan(plan, sides, [oracle], settings)
  const concurrent = isConcurrent ? { plan, clients: [], positions: [], leftOut: [] } : undefined
  const trial = { ...asRun, evidence: { ...asRun.evidence, concurrent } }
  return investigateMismatch({ trial, oracle, mismatch: SEEN }, undefined, sides, {
    settings,
    oracles: [oracle],
    confirm: 2,
    reduceBudgetMs: 0,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [],
    disturbances: () => disturbances,
    ...more,
  })
}

async function statusOf(letters: string, deaths: readonly number[], reduceBudgetMs = 0) {
  const conclusion = await concluded(letters, deaths, { reduceBudgetMs })
  return conclusion.kind === 'finding' ? `${conclusion.status} ${conclusion.seen}` : conclusion.kind
}

test.each([
  ['always', 'xxx', [], 'confirmed 2'],
  ['always, although a process died once', 'xxx', [2], 'confirmed 2'],
  ['intermittently', 'xx-', [], 'flaky 1'],
  ['never again', 'x--', [], 'flaky 1'],
  ['only while a process died', 'xx-' + '--', [2], 'unconfirmed 0'],
  ['intermittently, also when no process dies', 'xx-' + '-x', [2], 'flaky 1'],
  ['while processes die all the time', 'xx-' + 'x-' + 'x-' + '--', [2, 4, 6, 8], 'flaky 1'],
])('seen %s', async (_, letters, deaths, expected) => {
  expect(await statusOf(letters, deaths)).toBe(expected)
})

test('a wrong result that occurred twice counts, even if the reduced case never reproduces it', async () => {
  expect(await statusOf('xx-', [], 1)).toBe('flaky 1')
})

test.each([
  ['quickly', 'xxxx', { nowMs: () => 0 }, '4/4'],
  ['slowly', 'xxxx', {}, '2/2'],
  ['slowly, until the mismatch reproduces', 'x-xx', {}, '2/3'],
])('concurrent clients that are run again %s', async (_, letters, more, expected) => {
  let ms = 0
  const slowly = { isConcurrent: true, confirm: 3, reduceBudgetMs: 1, nowMs: () => (ms += 2) }
  const found = await concluded(letters, [], { ...slowly, ...more })
  expect(found.kind === 'finding' && `${found.seen}/${found.of}`).toBe(expected)
})

test('concurrent clients are not confirmed without a finished repetition, but still count', async () => {
  const found = await concluded('xxxx', [], { isConcurrent: true, signal: AbortSignal.abort() })
  expect(found).toMatchObject({ status: 'unconfirmed', of: 0, observed: 'no rerun finished' })
})
