import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { newPlace } from '../e2e/cli.js'

const ROOT = join(import.meta.dirname, '../..')
const ENV = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null' }

function git(cwd: string, ...words: string[]): string {
  const author = ['-c', 'user.name=A', '-c', 'user.email=a@example.org']
  return execFileSync('git', [...author, ...words], { cwd, env: ENV, encoding: 'utf8' }).trim()
}

/** Makes the folder a repository with one commit, and returns that commit's abbreviation. */
function commitAll(folder: string): string {
  git(folder, 'init', '--quiet')
  git(folder, 'add', '.')
  git(folder, 'commit', '--quiet', '--allow-empty', '-m', folder)
  return git(folder, 'rev-parse', 'HEAD').slice(0, 8)
}

/** Copies the files that find the commit. */
function copySources(folder: string): string {
  for (const name of ['scripts/commit.mjs', '.gitattributes'])
    cpSync(join(ROOT, name), join(folder, name))
  return folder
}

function findCommit(cwd: string, env: NodeJS.ProcessEnv = {}): string {
  const program = "import('./scripts/commit.mjs').then((one) => console.log(one.findCommit()))"
  const options = { cwd, env: { ...ENV, ...env }, encoding: 'utf8' } as const
  return execFileSync(process.execPath, ['-e', program], options).trim()
}

test('a checkout knows its commit, and marks changes to tracked files', () => {
  const checkout = copySources(newPlace().folder)
  const commit = commitAll(checkout)
  writeFileSync(join(checkout, 'goldeneye-0.3.0.tgz'), '')
  expect(findCommit(checkout)).toBe(commit)
  expect(findCommit(checkout, { PATH: '' })).toBe('undefined')

  const worktree = join(newPlace().folder, 'worktree')
  git(checkout, 'worktree', 'add', '--quiet', worktree)
  writeFileSync(join(worktree, '.gitattributes'), '')
  expect(findCommit(worktree)).toBe(`${commit}-dirty`)
})

test("a build never takes the commit of the user's repository", () => {
  const project = newPlace().folder
  const copy = copySources(join(project, 'vendor/goldeneye'))
  commitAll(project)
  const inHook = { GIT_DIR: join(project, '.git'), GIT_INDEX_FILE: join(project, '.git/index') }
  expect(findCommit(copy)).toBe('undefined')
  mkdirSync(join(copy, '.git'))
  expect(findCommit(copy, inHook)).toBe('undefined')
  const own = commitAll(copy)
  expect(findCommit(copy, inHook)).toBe(own)
})

test('an archive, which a git host serves instead of a clone, knows its commit', () => {
  const [checkout, project] = [copySources(newPlace().folder), newPlace().folder]
  const commit = commitAll(checkout)
  git(checkout, 'archive', '--output', join(project, 'sources.tar'), 'HEAD')
  execFileSync('tar', ['xf', 'sources.tar'], { cwd: project })
  commitAll(project)
  expect(findCommit(project)).toBe(commit)
})
