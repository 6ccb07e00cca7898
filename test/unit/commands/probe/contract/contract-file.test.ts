import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import {
  diffContracts,
  formatChangeCounts,
  formatProbeChanges,
} from '../../../../../src/commands/probe/changes.js'
import {
  type ContractFile,
  printContract,
  readContract,
} from '../../../../../src/commands/probe/contract/contract-file.js'
import { BEHAVIOURS } from '../../../../../src/commands/probe/contract/report.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { FEATURE_KINDS } from '../../../../../workloads/smoke/examples/feature.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-contract-'))
afterAll(() => rmSync(folder, { recursive: true }))

function written(text: string): string {
  const path = join(folder, 'old.json')
  writeFileSync(path, text)
  return path
}

const name = fc.string().filter((text) => text !== '__proto__')
const entry = fc.record(
  { is: fc.constantFrom(...BEHAVIOURS), in: fc.string(), run: fc.string() },
  { requiredKeys: ['is'], noNullPrototype: true },
)
const kinds = Object.fromEntries(
  FEATURE_KINDS.map((kind) => [kind, fc.dictionary(name, entry, { noNullPrototype: true })]),
)
const contract: fc.Arbitrary<ContractFile> = fc.record({
  goldeneye: fc.constant('contract 1'),
  endpoint: fc.string(),
  reference: fc.string(),
  features: fc.record(kinds, { requiredKeys: [], noNullPrototype: true }),
})

test('a contract survives printing and reading', () =>
  fc.assert(
    fc.property(contract, (original) => {
      expect(readContract(written(printContract(original)))).toEqual(original)
    }),
  ))

test.each([
  ['{', 'is not valid JSON', '--output'],
  ['[]', 'is not a goldeneye contract file', '--output'],
  ['{"goldeneye": "profile 1"}', 'is not a goldeneye contract file', '--output'],
  [
    '{"goldeneye": "contract 9"}',
    'was written by a newer goldeneye (format 9',
    'regenerate the file',
  ],
  ['{"goldeneye": "contract 1"}', 'is not a valid contract file: endpoint: ', '--output'],
])('%s is rejected with a hint', (text, says, next) => {
  const read = () => readContract(written(text))
  expect(read).toThrow(UsageError)
  expect(read).toThrow(says)
  expect(read).toThrow(expect.objectContaining({ hint: expect.stringContaining(next) }))
})

test('a missing file is rejected', () => {
  expect(() => readContract(join(folder, 'none.json'))).toThrow('there is no contract')
})

const of = (clause: NonNullable<ContractFile['features']['clause']>): ContractFile => ({
  goldeneye: 'contract 1',
  endpoint: 'v1',
  reference: 'v1.5.6',
  features: { clause },
})

const REFUSAL = {
  kind: 'clause',
  name: 'PIVOT',
  behaviour: 'refused',
  error: '42601 syntax error at or near \u001b[31m',
} as const

test('distinguishes regressed features from other changes', () => {
  const before = of({
    'ASOF JOIN': { is: 'same', run: 'old' },
    CUBE: { is: 'refused' },
    LATERAL: { is: 'differs', in: 'type' },
    PIVOT: { is: 'same' },
    QUALIFY: { is: 'refused' },
    UNION: { is: 'refused badly' },
  })
  const after = of({
    'ASOF JOIN': { is: 'same', run: 'new' },
    CUBE: { is: 'same' },
    LATERAL: { is: 'differs', in: 'value', run: 'SELECT 1;' },
    PIVOT: { is: 'refused', run: 'PIVOT t ON v;' },
    QUALIFY: { is: 'differs', in: 'value' },
    UNION: { is: 'refused' },
    WINDOW: { is: 'refused' },
  })
  const changes = diffContracts(before, after, [REFUSAL])
  expect(formatChangeCounts(changes)).toBe('3 features regressed, 3 other changes')
  expect(formatProbeChanges(changes)).toMatchInlineSnapshot(`
    "· clause CUBE
      - rejected
      + same
    ✗ clause LATERAL
      - differs in type
      + differs in value
        SELECT 1;
    ✗ clause PIVOT
      - same
      + rejected
        42601 syntax error at or near \\u001b[31m
        PIVOT t ON v;
    ✗ clause QUALIFY
      - rejected
      + differs in value
    · clause UNION
      - unclean rejection
      + rejected
    · clause WINDOW
      + rejected
    "
  `)
})
