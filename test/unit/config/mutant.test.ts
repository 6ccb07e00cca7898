import { expect, test } from 'vitest'
import { checkSpec } from '../../../src/config/check-spec.js'
import { parsePostgresMutants, parseUrlMutants } from '../../../src/config/mutant.js'
import { listTargetFlags, resolveSides } from '../../../src/config/settings.js'
import { parseTargetSpec } from '../../../src/config/target-spec.js'
import { isProxyMutant, MUTANTS } from '../../../src/mutants/mutants.js'
import { findMutant } from '../../../src/mutants/stack.js'

function check(text: string): void {
  checkSpec(parseTargetSpec(text, '--subject'))
}

test('every PostgreSQL mutant is also a lab mutant of the same name', () => {
  const names = MUTANTS.map(({ name }) => name)
  expect(names.map(findMutant)).toEqual(names)
  const ofPostgres = names.filter(isProxyMutant)
  expect(ofPostgres.map(parsePostgresMutants)).toEqual(ofPostgres)
})

test.each([
  ['postgres:mutant=comit-lost', 'there is no mutant "comit-lost"', 'did you mean commit-lost?'],
  ['ducklake:postgres:sync,mutant=comit-lost', 'there is no mutant', 'did you mean commit-lost?'],
  ['postgres:mutant=entry-skipped', 'needs the lab', '--subject lab:mutant=entry-skipped, or'],
  ['lab:mutant=comit-lost', 'there is no mutant "comit-lost"', 'did you mean commit-lost?'],
])('%s is rejected before anything is started', (text, says, hint) => {
  expect(() => check(text)).toThrow(
    expect.objectContaining({
      name: 'UsageError',
      message: expect.stringContaining(says),
      hint: expect.stringContaining(hint),
    }),
  )
})

test.each(['postgres://u@h/db?mutant=commit-lost', 'postgres://u@h/db,mutant=commit-lost'])(
  'a URL cannot name a mutant: %s',
  (url) => expect(parseTargetSpec(url, '--subject')).not.toHaveProperty('mutant'),
)

test('an external server rejects mutants that execute statements elsewhere', () => {
  expect(parseUrlMutants('nan-as-null')).toBe('nan-as-null')
  expect(() => parseUrlMutants('ddl-not-rolled-back')).toThrow(
    'only for servers that goldeneye starts',
  )
  expect(() => parseUrlMutants('entry-skipped')).toThrow('needs the lab')
})

const AT_URL = { subject: 'postgres://u@127.0.0.1:1/db', mutant: 'nan-as-null' }

test('--mutant requires a URL, and is rejected with --unprotected', () => {
  expect(resolveSides(AT_URL).subject).toMatchObject({ kind: 'pg', mutant: 'nan-as-null' })
  expect(() => resolveSides({ ...AT_URL, subject: 'lab' })).toThrow('--mutant needs a server URL')
  expect(() => resolveSides({ ...AT_URL, unprotected: 'db' })).toThrow(
    'not safe with --unprotected',
  )
  expect(() => resolveSides({ ...AT_URL, mutant: 'nan-as-nul' })).toThrow('there is no mutant')
  expect(listTargetFlags(AT_URL)).toEqual(['--subject', AT_URL.subject, '--mutant', 'nan-as-null'])
})
