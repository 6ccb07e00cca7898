import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { goldeneye, newPlace, type Place } from './cli.js'

export const SCRIPT = `CREATE TABLE t (d DOUBLE, v VARCHAR);
INSERT INTO t VALUES ('nan', 'a'), ('inf', ''), (1.5, 'b');
SELECT d, v FROM t;
SELECT 'last statement';
`
export const CORPUS_ONLY = ['--workload', 'none', '--cases', '1']
export const SMALL = ['--update', ...CORPUS_ONLY, '--runs', '2']
export const OLD = 'nan-as-null+empty-text-as-null'

export const lab = (mutants: string) => ['--subject', `lab:nodes=1,mutant=${mutants}`]
export const read = (place: Place, file: string) => readFileSync(join(place.folder, file), 'utf8')

export function newProject(script = SCRIPT): Place {
  const place = newPlace()
  mkdirSync(join(place.folder, 'corpus'))
  writeFileSync(join(place.folder, 'corpus/a.sql'), script)
  return place
}

export function readSuite(place: Place) {
  const names = readdirSync(join(place.folder, 'corpus/expected'), {
    recursive: true,
    encoding: 'utf8',
  })
  return Object.fromEntries(
    names
      .filter((name) => name.includes('.'))
      .map((name) => [name, read(place, `corpus/expected/${name}`)]),
  )
}

export async function expectExit(place: Place, args: string[], code: number, env = {}) {
  const ended = await goldeneye(place, args, env)
  expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  return ended.stdout + ended.stderr
}
