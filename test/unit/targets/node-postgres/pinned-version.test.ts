import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const readJson = (path: string) =>
  JSON.parse(readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8'))

test('pg is pinned to the installed version, because goldeneye loads files from pg/lib', () => {
  const { version } = readJson('node_modules/pg/package.json')
  const { packages } = readJson('package-lock.json')
  expect(readJson('package.json').dependencies.pg).toBe(version)
  expect(packages[''].dependencies.pg).toBe(version)
  expect(packages['node_modules/pg'].version).toBe(version)
})
