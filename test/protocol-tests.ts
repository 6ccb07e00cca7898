import * as fc from 'fast-check'
import { type Plan, planOfStatements } from '../src/core/plan.js'
import {
  getAmountRange,
  INVALID_MESSAGE_NAMES,
  type InvalidTest,
  type ProtocolTest,
  VALID_TESTS,
} from '../src/core/protocol-test.js'
import { statement } from '../src/core/statement.js'

export const ALL_VALID: readonly ProtocolTest[] = VALID_TESTS.map((name) => ({
  kind: 'valid',
  name,
}))

/** Every invalid message, with each amount that `choose` returns for its range. */
export function listInvalidTests(
  choose: (min: number, max: number) => readonly number[],
): readonly InvalidTest[] {
  return INVALID_MESSAGE_NAMES.flatMap((name): readonly InvalidTest[] => {
    const range = getAmountRange(name)
    if (!range) return [{ kind: 'invalid', name }]
    return choose(...range).map((amount) => ({ kind: 'invalid', name, amount }))
  })
}

export const ALL_INVALID = listInvalidTests((min, max) =>
  Array.from({ length: max - min + 1 }, (_, at) => min + at),
)

export const anyProtocolTest: fc.Arbitrary<ProtocolTest> = fc.oneof(
  fc.constantFrom(...ALL_VALID),
  fc
    .constantFrom(...INVALID_MESSAGE_NAMES)
    .chain((name) => fc.constantFrom(...ALL_INVALID.filter((one) => one.name === name))),
)

export function planOfTests(tests: readonly ProtocolTest[]): Plan {
  return planOfStatements(tests.map((protocolTest) => statement('SELECT 1', { protocolTest })))
}
