import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Oracle } from '../../../src/core/verdict.js'
import { executeOnTarget } from '../../../src/execute/both-sides/one-side.js'
import { findFirstMismatch, judgeWithOracles } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { createCandidateRunner } from '../../../src/triage/reduce/candidates.js'
import { buildMismatchSignature } from '../../../src/triage/reduce/signature.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('candidates', 1)
const { settings } = duckdbs
const oracles = [state]

const sidesOf = () => ({ reference: duckdbs.reference, subject: duckdbs.honest, profile: duckdb })

/** Runs a different script on each side, each in its own scope, and judges the final states. */
async function apart(ours: string, theirs: string, oracles: readonly Oracle[] = [state]) {
  const sides = sidesOf()
  const { plan } = parseCase(ours, 'a.sql')
  const side = () => ({ scope: settings.nextScope(), settings, oracles, profile: undefined })
  const reference = await executeOnTarget(plan, sides.reference, side())
  const subject = await executeOnTarget(parseCase(theirs, 'a.sql').plan, sides.subject, side())
  return judgeWithOracles({ plan, reference, subject }, sides, oracles)
}

test('a table that is named after its scope is the same table in another scope', async () => {
  const text = 'CREATE TABLE "${schema:lake}" (c BIGINT);'
  expect(findFirstMismatch(await apart(text, text))).toBeUndefined()
})

test('a candidate that stores the name of its scope does not reproduce on two healthy sides', async () => {
  const trial = await apart('CREATE TABLE t AS SELECT 0;', 'CREATE TABLE t AS SELECT 0 LIMIT 0;')
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('the end states do not differ')
  const signature = buildMismatchSignature({ ...found, trial }, duckdb)
  const original = parseCase("CREATE TABLE t AS SELECT '${schema}' AS c;", 'a.sql')
  const options = { original, signature, oracles, settings, attempts: () => 3 }
  expect(await createCandidateRunner([sidesOf()], options).stillFails(original, 0)).toEqual({
    fails: false,
    instead: 'this mismatch does not occur',
  })
})

test('a wrong type is not reduced to a bare NULL, which PostgreSQL describes as text', async () => {
  const trial = await apart('SELECT 0;', 'SELECT 0::BIGINT;', [differential])
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('the types do not differ')
  const signature = buildMismatchSignature({ ...found, trial }, duckdb)
  const original = parseCase('SELECT 0;', 'a.sql')
  const options = { original, signature, oracles: [differential], settings, attempts: () => 1 }
  const { stillFails } = createCandidateRunner([sidesOf()], options)
  const answers = []
  for (const text of ['SELECT NULL;', 'SELECT NULL::INTEGER;'])
    answers.push(await stillFails(parseCase(text, 'a.sql'), 0))
  expect(answers).toMatchObject([
    { instead: 'a NULL has no type' },
    { instead: 'this mismatch does not occur' },
  ])
})
