import { expect, test } from 'vitest'
import { expectExit, lab } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { storedPath } from './stored.js'

const RECORDED =
  'nan-as-null+empty-text-as-null+date-told-as-timestamp+status-always-idle+one-sqlstate+update-applied-twice'

test('a stored suite passes on its unchanged server, and fails for a new bug beside the old ones', async () => {
  const place = newPlace()
  const check = ['check', '--expected', storedPath('suite'), '--reduce-budget', '0']
  expect(await expectExit(place, [...check, ...lab(RECORDED), '--strict'], 0)).toContain(
    '23 failed as expected',
  )
  expect(await expectExit(place, [...check, ...lab(`${RECORDED}+plus-inf`)], 1)).toMatch(
    /Wrong DOUBLE value.*\+Inf/,
  )
})
