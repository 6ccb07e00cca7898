import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { environment, newPlace, start } from './e2e/cli.js'

const ROOT = join(import.meta.dirname, '..')

const PUBLISHED = [
  'src',
  'oracles',
  'workloads',
  'docs',
  'examples',
  'scripts',
  'corpus',
  'README.md',
  'reports/README.md',
  'action.yml',
]

function listFiles(path: string): readonly string[] {
  if (!statSync(join(ROOT, path)).isDirectory()) return [path]
  const names = readdirSync(join(ROOT, path)).filter((name) => name !== 'node_modules')
  return names.flatMap((name) => listFiles(join(path, name)))
}

/** This project does not own the name in the npm registry, and each of these would fetch it from there. */
const DOWNLOADS = [
  /\b(?:npx|bunx|dlx|npm exec)\s+(?:(?!--no-install)-\S*\s+)*(?:goldeneye|\$\{)/,
  /\b(?:npm|pnpm|yarn) (?:i|install|add) (?:-\S+ )*goldeneye(?![\w./-])/,
  /"goldeneye": "(?:\*|latest|[~^]?\d)/,
]

test('no printed or documented command downloads the package from a registry', () => {
  const found = PUBLISHED.flatMap(listFiles).flatMap((file) => {
    const text = readFileSync(join(ROOT, file), 'utf8')
    return DOWNLOADS.flatMap((pattern) => pattern.exec(text)?.map((hit) => `${file}: ${hit}`) ?? [])
  })
  expect(found).toEqual([])
})

test('npx --no-install passes every flag to the local installation', () => {
  const place = newPlace()
  const bin = join(place.folder, 'node_modules/.bin')
  mkdirSync(bin, { recursive: true })
  writeFileSync(join(bin, 'goldeneye'), '#!/bin/sh\necho "$@"\n', { mode: 0o755 })
  const { stdout } = spawnSync(
    'npx',
    ['--no-install', 'goldeneye', 'run', '--seed', '1', '--help'],
    {
      cwd: place.folder,
      env: environment(place, { npm_config_offline: 'true' }),
      encoding: 'utf8',
    },
  )
  expect(stdout).toBe('run --seed 1 --help\n')
})

test('no documented fault command is one that is known to have no effect', () => {
  const pages = listFiles('docs').map((file) => readFileSync(join(ROOT, file), 'utf8'))
  expect(pages.join('\n')).not.toMatch(
    /"kill": .*delete pod|"isolate": .*(?:label pod|--dport 22)|`postgresql` for/,
  )
})

test('only one source file names npx', () => {
  const hasNpx = (file: string) => readFileSync(join(ROOT, file), 'utf8').includes('npx --')
  expect(['src', 'oracles', 'workloads'].flatMap(listFiles).filter(hasNpx)).toEqual([
    'src/core/launcher.ts',
  ])
})

test.each(['--help', 'run --zzzzz'])('in a pnpm project, %s prints pnpm commands', async (args) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'pnpm-lock.yaml'), '')
  const { stdout, stderr } = await start(place, args.split(' ')).ended
  expect(stdout + stderr).toContain('pnpm exec goldeneye run')
})
