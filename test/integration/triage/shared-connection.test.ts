import { expect, test } from 'vitest'
import { printCase } from '../../../src/cases/case-file.js'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'
import { ANY_TAG, withOneConnection } from './shared-connection.js'

const two = twoDuckDBs('smoke', 1)
const triageText = createTriage(two)

const QUESTIONS = buildSmokeChecks(() => true)
  .filter(({ sessions }) => sessions.length > 1)
  .map((plan) => printCase({ header: {}, plan }))

test.each([false, true])(
  'each smoke check with two sessions diagnoses a shared connection; always idle: %s',
  async (isAlwaysIdle) => {
    expect(QUESTIONS).not.toEqual([])
    for (const text of QUESTIONS) {
      const { diagnoses } = await triageText(
        text,
        ANY_TAG,
        withOneConnection(two.honest, isAlwaysIdle),
      )
      expect([...new Set(diagnoses.filter(Boolean))], text).toEqual([
        'all sessions share one connection',
      ])
      // The race for a key only yields a wrong error. The wrong status is equally severe and occurs at an earlier step.
      const isSecond = isAlwaysIdle && text.includes('CREATE TABLE u')
      expect(diagnoses.findIndex(Boolean), text).toBe(isSecond ? 1 : 0)
    }
  },
)
