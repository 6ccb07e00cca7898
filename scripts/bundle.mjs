// Bundles each program, so that starting it reads a dozen files instead of a thousand.
// With --if-older, skips the build unless a source is newer than the last build.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { findCommit } from './commit.mjs'
import { inlineNodeApi } from './inline-node-api.mjs'

const ROOT = fileURLToPath(new URL('..', import.meta.url))
const SOURCES = ['src', 'workloads', 'oracles', 'scripts']
const MAIN = join(ROOT, 'dist/src/cli/main.js')
const LOCK = join(ROOT, 'node_modules/.goldeneye-build')
/** A lock older than this was left behind by a killed build. */
const LOCK_AGE_MS_MAX = 60_000

const PROGRAMS = [
  'src/index.ts',
  'src/cli/main.ts',
  'src/cli/handlers/shadow/compare-main.ts',
  'src/lab/daemon-main.ts',
  'src/targets/duckdb/model-thread.ts',
]

/** A run starts many of these, so each is a single file, which loads fastest. */
const DUCKDB_PROGRAMS = ['src/targets/duckdb/child.ts', 'src/lab/node-main.ts']

/** Not bundled: these packages ship binaries or workers, or a user's workload must share them. */
const EXTERNAL = ['@duckdb/node-api', 'pg', 'pino', 'jiti', 'fast-check', 'libpg-query']

/** Node reads every file of a CommonJS package twice when it is imported, and once when it is required. */
const requireCommonJs = {
  name: 'require-common-js',
  setup({ onResolve, onLoad }) {
    const filter = /^(@duckdb\/node-api|pg|pino)$/
    onResolve({ filter }, ({ path, kind }) =>
      kind === 'require-call' ? { path, external: true } : { path, namespace: 'common-js' },
    )
    onLoad({ filter: /./, namespace: 'common-js' }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(path)})`,
    }))
  },
}

if (!process.argv.includes('--if-older')) await bundle()
else await locked(async () => (isOlder() ? await bundle() : undefined))

async function bundle() {
  rmSync(join(ROOT, 'dist/shared'), { recursive: true, force: true })
  const define = { BUILD_COMMIT: JSON.stringify(findCommit()) ?? 'undefined' }
  const results = await Promise.all([
    buildPrograms({ entryPoints: PROGRAMS, splitting: true, define, plugins: [requireCommonJs] }),
    buildPrograms({ entryPoints: DUCKDB_PROGRAMS, plugins: [inlineNodeApi, requireCommonJs] }),
  ])
  const inputs = results.flatMap(({ metafile }) => Object.keys(metafile.inputs))
  writeFileSync(join(ROOT, 'dist/THIRD-PARTY-LICENSES.txt'), licences(inputs))
}

function buildPrograms(options) {
  return build({
    ...options,
    absWorkingDir: ROOT,
    outdir: 'dist',
    outbase: '.',
    chunkNames: 'shared/[name]-[hash]',
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    external: EXTERNAL,
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
    },
    metafile: true,
    logLevel: 'warning',
    // esbuild does not know the target in tsconfig.json, and uses the one above.
    logOverride: { 'tsconfig.json': 'silent' },
  })
}

/** Collects the license texts of the bundled packages, which must be distributed with their code. */
function licences(inputs) {
  const folders = inputs.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? [])
  return [...new Set(folders)].sort().map(licence).join('\n')
}

function licence(folder) {
  const { name, version, license } = JSON.parse(
    readFileSync(join(ROOT, folder, 'package.json'), 'utf8'),
  )
  const file = readdirSync(join(ROOT, folder)).find((each) => /^licen[cs]e/i.test(each))
  const text = file === undefined ? '' : readFileSync(join(ROOT, folder, file), 'utf8')
  return `${name} ${version} (${license})\n\n${text}`
}

function isOlder() {
  if (!existsSync(MAIN)) return true
  const builtMs = statSync(MAIN).mtimeMs
  return SOURCES.some((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true }).some(
      (name) => /\.m?ts$|\.mjs$/.test(name) && statSync(join(ROOT, folder, name)).mtimeMs > builtMs,
    ),
  )
}

/** Two test runs may start concurrently, and only one of them may write dist/. */
async function locked(work) {
  for (;;) {
    try {
      mkdirSync(LOCK)
      break
    } catch {
      if (existsSync(LOCK) && Date.now() - statSync(LOCK).mtimeMs > LOCK_AGE_MS_MAX)
        rmSync(LOCK, { recursive: true, force: true })
      await new Promise((done) => setTimeout(done, 50))
    }
  }
  try {
    await work()
  } finally {
    rmSync(LOCK, { recursive: true, force: true })
  }
}
