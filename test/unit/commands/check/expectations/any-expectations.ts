import * as fc from 'fast-check'
import {
  escapeWord,
  formatCheckId,
} from '../../../../../src/commands/check/expectations/check-result.js'
import type { Expectations } from '../../../../../src/commands/check/expectations/expectation.js'

export const anyText = fc.string({ unit: 'binary' })
const anyHash = fc.stringMatching(/^[\da-f]{4,8}$/)

const anyLocation = fc.record({
  section: fc.oneof(
    fc.constantFrom('step 1', 'step 1.2', 'step 10', 'state', 'startup'),
    anyText.map((name) => `oracle ${escapeWord(`o${name}`)}`),
  ),
  name: fc.oneof(
    anyText.map((key) => escapeWord(`object:${key}`)),
    fc.constantFrom('end', 'pass', 'rows:except-1,2', 'value/wrong-value:step-3'),
    fc
      .tuple(fc.constantFrom('value', 'type'), fc.integer({ min: 1, max: 12 }))
      .map((one) => one.join(':')),
  ),
})

/** Every optional field may be absent, and every list may be empty. */
const anyResult = fc.oneof(
  fc.record(
    { status: fc.constantFrom('pass', 'optional'), sqlstate: fc.stringMatching(/^\w{1,5}$/) },
    { requiredKeys: ['status'] },
  ),
  fc.record(
    {
      status: fc.constantFrom('fail', 'unstable'),
      positions: fc.subarray([1, 2, 3, 9, 10]),
      digest: anyHash,
      values: fc.array(anyHash),
      parts: fc
        .array(
          fc.tuple(
            fc.constantFrom('1', '12', 'count', 'pairing'),
            fc.option(anyHash, { nil: undefined }),
          ),
        )
        .map((entries) => new Map(entries)),
      symptoms: fc.array(fc.stringMatching(/^\w[\w/-]*$/)),
      rate: fc
        .tuple(fc.nat(99), fc.nat(99))
        .map(([failed, passed]) => ({ failed, runs: failed + passed + 1 })),
      // A note is stored as one line of visible text.
      note: fc.stringMatching(/^[!-~é]+(?: [!-~é]+)*$/),
    },
    { requiredKeys: ['status'] },
  ),
)

export const anyExpectations: fc.Arbitrary<Expectations> = fc
  .array(fc.tuple(anyLocation, anyResult))
  .map(
    (checks) =>
      new Map(checks.map(([where, what]) => [formatCheckId(where), { ...where, ...what }])),
  )
