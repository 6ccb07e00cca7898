import { expect, test } from 'vitest'
import type { Capability, Profile } from '../../../../src/core/profile.js'
import type { EventBody } from '../../../../src/report/events.js'
import { filterSupported } from '../../../../src/runner/supported.js'
import { absentTarget } from '../../../../src/targets/absent.js'
import { lab } from '../../../../src/targets/profile/lab.js'
import { postgres } from '../../../../src/targets/profile/postgres.js'
import { typedMutations } from '../../../../workloads/typed-mutations/typed-mutations.js'

const without = (profile: Profile, ...gone: readonly Capability[]): Profile => ({
  ...profile,
  capabilities: new Set([...profile.capabilities].filter((one) => !gone.includes(one))),
})

test.each([
  ['all of it', lab, 1, []],
  [
    'a part',
    postgres,
    1,
    [
      "the workload typed-mutations skips the types and statements that only DuckDB has: DuckDB's own types, such as HUGEINT, are missing",
    ],
  ],
  [
    'nothing',
    without(postgres, 'schemas', 'transactions'),
    0,
    [
      'the workload typed-mutations is skipped: schemas cannot be created; BEGIN and ROLLBACK are not supported',
    ],
  ],
  [
    'the part that a lake supports',
    without(lab, 'returning', 'on-conflict'),
    1,
    [
      'the workload typed-mutations skips RETURNING clauses: INSERT ... RETURNING is not supported',
      'the workload typed-mutations skips upserts, keys and CHECK constraints: INSERT ... ON CONFLICT is not supported',
    ],
  ],
] as const)('runs %s of a workload, and reports what is skipped', (_, profile, count, expected) => {
  const events: EventBody[] = []
  const sides = { reference: absentTarget, subject: absentTarget, profile }
  const emit = (event: EventBody) => void events.push(event)
  expect(filterSupported([typedMutations], { noun: 'workload', sides }, emit)).toHaveLength(count)
  expect(events.map((event) => event.type === 'incident' && event.detail)).toEqual(expected)
})
