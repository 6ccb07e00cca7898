import { expect, test } from 'vitest'
import { explainUnreplayable } from '../../../../../src/cases/import/trace/trace-rewrite.js'

test.each([
  'CREATE DATABASE other',
  'drop database if exists other',
  'ALTER ROLE me SET search_path = x',
  'DROP /* all */ USER me',
  "ALTER SYSTEM SET log_statement = 'all'",
])('skips statements that change server-wide objects: %s', (sql) => {
  expect(explainUnreplayable(sql)).toBe('changes objects outside the schema of the case')
})

test.each(['CREATE TABLE database (role INT)', 'DROP VIEW database', 'ALTER TABLE role ADD c INT'])(
  'sends statements on the objects of the case: %s',
  (sql) => {
    expect(explainUnreplayable(sql)).toBeUndefined()
  },
)
