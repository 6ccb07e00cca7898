import { expect, test } from 'vitest'
import { probeContract } from '../../../../../src/commands/probe/contract/probe-contract.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import {
  nextScope,
  type RejectionStyle,
  withRejections,
} from '../../../../unit/commands/probe/contract/place.js'
import { onServer, sharedReferenceSession } from '../../../../unit/commands/probe/sides.js'

const reference = sharedReferenceSession()

const NOT_SUPPORTED = {
  errorClass: 'not-implemented',
  sqlstate: '0A000',
  message: 'not here',
} as const

async function answersOf(manners: RejectionStyle, names: readonly string[]) {
  const { target } = reference()
  const subject = withRejections(target, manners)
  const { features } = await probeContract(
    { reference: target, subject, profile: duckdb, nextScope },
    { date: '2026-11-22', names },
  )
  return features.map(({ name, behaviour, because }) => ({ name, behaviour, because }))
}

test.each<[string, Partial<RejectionStyle>, string, string | undefined]>([
  ['rejects a statement cleanly', {}, 'refused', undefined],
  [
    'blames the data',
    { failure: { ...NOT_SUPPORTED, sqlstate: '22023' } },
    'refused badly',
    '22023 does not indicate an unsupported feature',
  ],
  [
    'gives no SQLSTATE',
    { failure: { errorClass: 'parser', message: 'no', lacksSqlstate: true } },
    'refused badly',
    'the error has no SQLSTATE',
  ],
  ['ends the session', { endsSession: true }, 'refused badly', 'the session is no longer usable'],
  [
    'is busy with other sessions',
    {
      failure: {
        errorClass: 'transaction',
        sqlstate: '25000',
        message: 'Cannot CHECKPOINT: there are other write transactions active.',
      },
    },
    'not asked',
    'other sessions on the server have open transactions; probe again when they have ended',
  ],
  [
    'executes the statement despite its error',
    { doesIt: true },
    'refused badly',
    'the statement changed data despite the error',
  ],
])('classifies a server that %s', async (_, manners, behaviour, because) => {
  const all = { refuses: /^TRUNCATE/, failure: NOT_SUPPORTED, ...manners }
  expect(await answersOf(all, ['TRUNCATE', 'DELETE'])).toEqual([
    { name: 'DELETE', behaviour: 'same' },
    { name: 'TRUNCATE', behaviour, because },
  ])
})

test('a feature counts as rejected if its setup is, and names that statement', async () => {
  const manners = { refuses: /^CREATE SEQUENCE/, failure: NOT_SUPPORTED }
  expect(await answersOf(manners, ['nextval'])).toEqual([
    {
      name: 'nextval',
      behaviour: 'refused',
      because: 'its setup was also rejected: CREATE SEQUENCE ids',
    },
  ])
})

test('a statement that is acknowledged and ignored differs in its effect', async () => {
  const found = await onServer(new Set(['use-ignored']), ({ target }) =>
    probeContract(
      { reference: reference().target, subject: target, profile: duckdb, nextScope },
      { date: '2026-11-22', names: ['USE of a schema', 'list_sum', 'ASOF JOIN', 'pi'] },
    ),
  )
  const told = Object.fromEntries(
    found.features.map(({ name, behaviour, differsIn }) => [name, differsIn ?? behaviour]),
  )
  expect(told).toEqual({
    'USE of a schema': 'effect',
    'ASOF JOIN': 'same',
    list_sum: 'same',
    pi: 'same',
  })
})
