// Finds the commit of the sources that are being built.
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('..', import.meta.url))

/** The length is fixed, because git's own abbreviation varies between clones. */
const LENGTH = 8

/**
 * `git archive` replaces this text with the commit (see .gitattributes). Package managers download
 * such an archive, without a repository, if the git URL names a host such as GitHub.
 */
const ARCHIVED_COMMIT = '$Format:%H$'

/** Returns the abbreviated commit, with `-dirty` if a tracked file has changed. Undefined if it is unknown. */
export function findCommit() {
  if (/^[\da-f]+$/.test(ARCHIVED_COMMIT)) return ARCHIVED_COMMIT.slice(0, LENGTH)
  if (!existsSync(join(ROOT, '.git'))) return undefined
  try {
    const commit = runGit('rev-parse', '--verify', 'HEAD').slice(0, LENGTH)
    return runGit('status', '--porcelain', '--untracked-files=no') ? `${commit}-dirty` : commit
  } catch {
    // Git is not installed, or the repository has no commit.
    return undefined
  }
}

/** Runs git in goldeneye's own repository, and never in one that encloses it. */
function runGit(...words) {
  // In a git hook, these variables name the user's repository.
  const env = Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_'))
  return execFileSync('git', ['--git-dir=.git', '--no-optional-locks', ...words], {
    cwd: ROOT,
    env: Object.fromEntries(env),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  })
}
