import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Oracle } from '../../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import {
  checkReferenceStability,
  judgeDeterministicResults,
} from '../../../src/triage/excuse/reference-stability.js'
import { lyingTarget, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('stability', 1)

type Rewrite = (sql: string) => string
const unchanged: Rewrite = (sql) => sql
const fails: Rewrite = (sql) => sql.replace('100', "error('ordinary')::INT")
const breaks: Rewrite = (sql) => sql.replace('100', "error('broken')::INT")
const losesWrite: Rewrite = (sql) => sql.replace('COMMIT', 'ROLLBACK')
const miscounts: Rewrite = (sql) => sql.replace('100', '101')
const picksOther: Rewrite = (sql) => sql.replace('200', '201')
const failsAndPicks: Rewrite = (sql) => fails(picksOther(sql))

const WRITE = 'BEGIN; INSERT INTO t VALUES (1); UPDATE t SET i = 100; COMMIT;'
const OTHER = `${WRITE} CREATE TABLE u AS SELECT 200 AS i;`
const RANDOM = 'BEGIN; INSERT INTO t VALUES (random()); COMMIT;'

test.each<[string, boolean, string, variant: Rewrite, subject: Rewrite]>([
  ['a lost write beside an internal error', true, WRITE, breaks, losesWrite],
  ['a lost write beside an ordinary error', true, WRITE, fails, losesWrite],
  ['a read of a lost write', true, `${WRITE} FROM t; DROP TABLE t;`, breaks, losesWrite],
  ['a wrong value where the variant breaks', true, 'SELECT 100 AS i;', breaks, miscounts],
  ['a lost row with a random value', true, RANDOM, unchanged, losesWrite],
  ['a random value', false, RANDOM, unchanged, unchanged],
  ['an error that the subject shares', false, WRITE, fails, fails],
  ['an undetermined value in another table', false, OTHER, failsAndPicks, picksOther],
  ['an undetermined read after an error', false, `${OTHER} FROM u;`, failsAndPicks, picksOther],
])('%s is a finding: %s', async (_, isFinding, sql, ofVariant, ofSubject) => {
  const { reference, honest, settings } = two
  const variant = lyingTarget(mistakenTarget(honest, ofVariant), (_, outcome) =>
    outcome.kind === 'error' && outcome.message.includes('broken')
      ? { ...outcome, errorClass: 'internal' }
      : undefined,
  )
  const sides = { reference, subject: mistakenTarget(honest, ofSubject), profile: duckdb }
  const options = {
    settings,
    oracles: [differential, state],
    perturbed: [{ what: 'unoptimized', path: 'optimizer', open: async () => variant }],
  } as const
  const { plan } = parseCase(`CREATE TABLE t (i DOUBLE); ${sql}`, 'a.sql')
  const trial = await tryPlan(plan, sides, options.oracles, settings)
  const first = findFirstMismatch(trial)
  if (!first) throw new Error('both sides agree')
  const { found } = await checkReferenceStability({ trial, ...first }, sides, options)
  const left = findFirstMismatch(await judgeDeterministicResults(trial, sides, options))
  expect([found !== undefined, left !== undefined]).toEqual([isFinding, isFinding])
})

test.each([
  ['another step', true, miscounts],
  ['the same step', false, picksOther],
])('an oracle that rejects a variant at %s has a finding: %s', async (_, isFinding, ofVariant) => {
  const strict: Oracle = {
    name: 'strict',
    summary: 'Ignores the list of nondeterministic results.',
    judge: (evidence) => differential.judge({ ...evidence, unrepeated: undefined }, duckdb),
  }
  const { reference, honest, settings } = two
  const sides = { reference, subject: mistakenTarget(honest, picksOther), profile: duckdb }
  const { plan } = parseCase('SELECT 100 AS i; SELECT 200 AS i;', 'a.sql')
  const trial = await tryPlan(plan, sides, [strict], settings)
  const first = findFirstMismatch(trial)
  if (!first) throw new Error('both sides agree')
  const { found } = await checkReferenceStability({ trial, ...first }, sides, {
    settings,
    oracles: [strict],
    perturbed: [{ what: '', path: 'engine', open: async () => mistakenTarget(honest, ofVariant) }],
  })
  expect(found !== undefined).toBe(isFinding)
})
