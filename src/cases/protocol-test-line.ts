import {
  getAmountRange,
  INVALID_MESSAGE_NAMES,
  type ProtocolTest,
  VALID_TESTS,
} from '../core/protocol-test.js'
import type { Statement } from '../core/statement.js'

/** Reads `close-portal` or `invalid bind-truncated 3`. Undefined for any other text, or an amount out of range. */
export function readProtocolTest(value: string): ProtocolTest | undefined {
  const valid = VALID_TESTS.find((known) => known === value)
  if (valid) return { kind: 'valid', name: valid }
  const [, word, digits] = /^invalid[ \t]+(\S+)(?:[ \t]+(\d{1,9}))?$/.exec(value) ?? []
  const name = INVALID_MESSAGE_NAMES.find((known) => known === word)
  if (!name) return undefined
  const range = getAmountRange(name)
  if (!range) return digits === undefined ? { kind: 'invalid', name } : undefined
  const amount = Number(digits)
  return amount >= range[0] && amount <= range[1] ? { kind: 'invalid', name, amount } : undefined
}

export function printProtocolTest(test: ProtocolTest): string {
  if (test.kind === 'valid') return test.name
  return `invalid ${test.name}${test.amount === undefined ? '' : ` ${test.amount}`}`
}

/** Says what to write instead of a value that `readProtocolTest` rejects. */
export function suggestProtocolTest(value: string): string {
  const name = INVALID_MESSAGE_NAMES.find((known) => value.split(/\s+/).includes(known))
  if (!name)
    return `\`-- @protocol ${VALID_TESTS.join('|')}\` or \`-- @protocol invalid bind-truncated 3\`; docs/guides/protocol-robustness.md lists the invalid messages`
  const range = getAmountRange(name)
  return range
    ? `\`-- @protocol invalid ${name} N\`, with N from ${range[0]} to ${range[1]}`
    : `\`-- @protocol invalid ${name}\`, with nothing after it`
}

/** The comment lines for an export format, none of which can send raw messages. */
export function explainOmittedTest({ protocolTest }: Statement, prefix = ''): readonly string[] {
  if (!protocolTest) return []
  const directive = `@protocol ${printProtocolTest(protocolTest)}`
  return [
    `${prefix}this format cannot express the protocol test before this statement (${directive}); run it with goldeneye replay`,
  ]
}
