import { execFileSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { checkSuite } from '../../src/index.js'
import { newPlace } from './cli.js'

const ROOT = join(import.meta.dirname, '../..')

let archive: string

beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-packed-'))
  const pack = ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder]
  archive = join(folder, execFileSync('npm', pack, { cwd: ROOT, encoding: 'utf8' }).trim())
  return () => rmSync(folder, { recursive: true, force: true })
})

/** Copies examples/money and installs the packed package into it, as `npm install` would. */
function installed(): string {
  const project = newPlace().folder
  cpSync(join(ROOT, 'examples/money'), project, { recursive: true })
  const modules = join(project, 'node_modules')
  const own = join(modules, 'goldeneye')
  mkdirSync(own, { recursive: true })
  execFileSync('tar', ['xzf', archive, '-C', own, '--strip-components=1'])
  for (const name of readdirSync(join(ROOT, 'node_modules')))
    if (!name.startsWith('.')) symlinkSync(join(ROOT, 'node_modules', name), join(modules, name))
  return project
}

test('a custom workload and oracle work in a separate project', () => {
  const project = installed()
  const node = (...args: readonly string[]) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: project,
      encoding: 'utf8',
    })
    return { code: status, stdout, stderr }
  }
  const goldeneye = (...args: readonly string[]) =>
    node('node_modules/goldeneye/dist/src/cli/main.js', ...args)

  expect(goldeneye('list', 'workloads').stdout).toMatch(/^money +Transfers between accounts/m)
  const clean = goldeneye('run', 'money', '--subject', 'duckdb', '--cases', '5', '--seed', '1')
  expect(clean.stdout).toMatch(/^ *verdict {2}0 findings after 5 cases, /m)
  expect(clean.code).toBe(0)

  // Three in four cases roll back a transfer, so every seed has one among 20.
  const mutant = 'lab:mutant=rollback-ignored,nodes=1'
  const only = ['--oracle', 'no-money-lost', '--max-findings', '1', '--seed', '1', '--cases', '20']
  const found = goldeneye('run', 'money', '--subject', mutant, ...only, '--reduce-budget', '0')
  expect(found.stdout).toMatch(/LOST OR CORRUPTED DATA .*\n✗ The accounts hold \d+, and not 1000/)
  expect(found.code).toBe(1)

  const program = node('campaign.js')
  expect(program.stdout).toMatch(/^0 findings after 5 cases, .*\n$/)
  expect(program.code).toBe(0)

  const types = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023']
  const checked = node(
    join(ROOT, 'node_modules/typescript/bin/tsc'),
    ...[...types, '--skipLibCheck', 'goldeneye.config.ts'],
  )
  expect(checked.stdout).toBe('')
})

test("the API page's example passes in a user's Vitest suite, and fails on a regression", {
  tags: 'slow',
}, async () => {
  const project = installed()
  const page = readFileSync(join(ROOT, 'docs/reference/api.md'), 'utf8')
  writeFileSync(join(project, 'sql.test.ts'), /```ts\n(.*?)```/s.exec(page)?.[1] ?? '')
  const [expected, out] = [join(project, 'corpus/expected'), join(project, 'reports')]
  const recording = {
    update: true,
    // A single server skips this workload, so the suite has only the corpus.
    workloads: ['none'],
    cases: 1,
    runs: 1,
    corpus: [join(project, 'blob.sql')],
  }
  writeFileSync(join(project, 'blob.sql'), "SELECT '\\xAA'::BLOB;\n")
  await checkSuite({ ...recording, subject: 'lab:nodes=1', expected, out })
  const vitest = (DATABASE_URL: string) =>
    spawnSync(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run'], {
      cwd: project,
      encoding: 'utf8',
      env: { PATH: process.env.PATH, NO_COLOR: '1', TZ: 'Asia/Kolkata', DATABASE_URL },
    })
  expect(vitest('lab:nodes=1')).toMatchObject({ status: 0, stderr: '' })
  const failed = vitest('lab:nodes=1,mutant=blob-as-raw-text')
  expect(failed.stderr).toMatch(/regression.*SELECT .*BLOB/s)
  expect(failed.status).toBe(1)
})
