import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { planOf } from '../../../src/generate/sample.js'
import { selectWorkloads } from '../../../src/runner/registry.js'
import { buildVariation, TEST_SQL } from '../../../src/wire/client/test-messages.js'
import { protocolRobustness } from '../../../workloads/protocol-robustness/protocol-robustness.js'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { ALL_INVALID } from '../../protocol-tests.js'

const VARIATIONS = ALL_INVALID.map((one) => ({ ...one, ...buildVariation(one) }))

test('no message declares more than 2 KiB', () => {
  const large = VARIATIONS.filter(({ invalid }) =>
    invalid.some((one) => one.readUInt32BE(1) > 2048),
  )
  expect(large).toEqual([])
})

test('only the last message of an incomplete request declares more bytes than it has', () => {
  const wrong = VARIATIONS.filter(({ invalid, isIncomplete = false }) =>
    invalid.some(
      (one, at) => one.readInt32BE(1) >= one.length !== (isIncomplete && at === invalid.length - 1),
    ),
  )
  expect(wrong).toEqual([])
})

test('wherever a server starts to read, the only text is part of a fixed query or name', () => {
  const allowed = [...Object.values(TEST_SQL), 'goldeneye_unknown']
  const texts = new Set(
    VARIATIONS.flatMap(
      ({ invalid }) =>
        Buffer.concat(invalid)
          .toString('latin1')
          .match(/[ -~]{4,}/g) ?? [],
    ),
  )
  // A length byte in front of a text, or a type byte after it, may be printable.
  const foreign = [...texts].filter(
    (text) => !allowed.some((one) => one.includes(text.slice(1, -1))),
  )
  expect(texts.size).toBeGreaterThan(3)
  expect(foreign).toEqual([])
})

test('the workload is selected only by its name', () => {
  expect(selectWorkloads([])).not.toContain(protocolRobustness)
  expect(selectWorkloads(['protocol-robustness'])).toEqual([protocolRobustness])
  const tests = buildSmokeChecks(() => true)
    .flatMap(statementsOf)
    .flatMap(({ protocolTest }) => protocolTest?.kind ?? [])
  expect(tests).toEqual(Array(6).fill('valid'))
})

test('the workload reaches every invalid message, with amounts in their ranges', () => {
  const context = { supports: () => true, maxSteps: 20 }
  const plans = Array.from({ length: 400 }, (_, seed) =>
    planOf(protocolRobustness, context, BigInt(seed)),
  )
  const known = new Set(ALL_INVALID.map((one) => JSON.stringify(one)))
  const tests = plans.flatMap(statementsOf).flatMap(({ protocolTest }) => protocolTest ?? [])
  expect(tests.filter((one) => !known.has(JSON.stringify(one)))).toEqual([])
  expect(new Set(plans.flatMap(({ features }) => features))).toEqual(
    new Set(protocolRobustness.features),
  )
  expect(Math.max(...plans.map(({ steps }) => steps.length))).toBeLessThanOrEqual(20)
})
