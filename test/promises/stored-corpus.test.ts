import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runCorpusCheckCommand } from '../../src/cli/handlers/corpus/corpus-check.js'
import { runCorpusListCommand } from '../../src/cli/handlers/corpus/corpus-list.js'
import { runReplayCommand } from '../../src/cli/handlers/replay/replay.js'
import { FeatureIndex, hashCaseFile } from '../../src/commands/minimize/coverage/feature-index.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { newFolder, printedBy, storedCopy, storedPath, storedText } from './stored.js'

const CORPUS = storedPath('corpus')
const KNOWN = join(CORPUS, 'known')

/** An endpoint with the bug that caused the stored finding. */
let lab: Lab
let targets: { readonly subject: string; readonly profile: string }

beforeAll(async () => {
  lab = await startLab({
    nodes: 1,
    directory: newFolder(afterAll),
    mutations: new Set(['nulls-order-swapped']),
  })
  const [{ host, port } = { host: '', port: 0 }] = lab.endpoints
  const subject = `postgres://goldeneye@${host}:${port}/lab?sslmode=disable`
  targets = { subject, profile: storedPath('profiles/lab.profile.json') }
})

afterAll(() => lab?.close())

test('a corpus is listed', async () => {
  const { code, stdout } = await printedBy(() => runCorpusListCommand([CORPUS], { json: true }))
  expect(code).toBe(0)
  const listed: { file: string }[] = JSON.parse(stdout)
  expect(
    listed.map(({ file, ...rest }) => ({ ...rest, file: file.slice(CORPUS.length + 1) })),
  ).toEqual([
    {
      file: 'known/order-select.case.sql',
      kind: 'known',
      statements: 1,
      sessions: 1,
      features: [],
      finding: 'GE-fa5f5fab',
      oracle: 'differential',
      mismatch: 'order',
    },
    {
      file: 'regressions/order-select.case.sql',
      kind: 'regression',
      statements: 1,
      sessions: 1,
      features: [],
      finding: 'GE-fa5f5fab',
      oracle: 'differential',
      mismatch: 'order',
    },
    {
      file: 'seeds/delete-one-row.case.sql',
      kind: 'seed',
      statements: 4,
      sessions: 1,
      features: ['delete'],
      finding: null,
      oracle: null,
      mismatch: null,
    },
    {
      file: 'seeds/insert-without-delete.case.sql',
      kind: 'seed',
      statements: 3,
      sessions: 1,
      features: [],
      finding: null,
      oracle: null,
      mismatch: null,
    },
  ])
})

test('a stored feature index keeps its cases and the last selection', () => {
  const name = 'corpus/features.ndjson'
  const lines: { key?: string }[] = storedText(name)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  const facts = { duckdb: '1.5.6-r.1', version: 1, timeoutMs: 30_000 }
  const index = new FeatureIndex(storedCopy(name), facts)
  const kept = (file: string) => {
    const key = hashCaseFile(file, readFileSync(join(CORPUS, 'seeds', file)))
    expect(index.get(key)).toEqual(lines.find((line) => line.key === key))
    return index.wasKept(key)
  }
  expect(kept('delete-one-row.case.sql')).toBe(true)
  expect(kept('insert-without-delete.case.sql')).toBe(false)
  index.close()
})

test('a corpus is checked, with its known difference and the profile of the endpoint', async () => {
  const flags = { ...targets, known: KNOWN, out: newFolder(), quiet: true }
  const { code, stdout } = await printedBy(() => runCorpusCheckCommand([CORPUS], flags))
  expect(stdout).toMatch(/^0 differ, 2 known, 2 agree$/m)
  expect(code).toBe(0)
})

test('a stored finding reproduces with the same id', async () => {
  const out = storedCopy('runs')
  const flags = { ...targets, known: false as const, out, reduceBudget: '0s', quiet: true }
  const { code } = await printedBy(() => runReplayCommand(['GE-fa5f5fab'], flags))
  expect(code).toBe(1)
  const { findings } = JSON.parse(readFileSync(join(out, 'latest', 'report.json'), 'utf8'))
  expect(findings).toMatchObject([{ id: 'GE-fa5f5fab', oracle: 'differential' }])
})
