import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const root = resolve(dirname(fileURLToPath(import.meta.url)), '..')

/**
 * The layers of src/, lowest first. A module belongs to the longest path that contains it, and may
 * import only from that path and from lower layers.
 */
const LAYERS = [
  ['core'],
  ['core/files', 'sql', 'values/types'],
  ['values', 'generate'],
  ['stored'],
  ['wire'],
  ['mutants'],
  ['targets'],
  ['cases', 'lab'],
  ['cases/features', 'cases/anonymize', 'execute', 'compare', 'triage/reduce/plans', 'report'],
  ['building-blocks.ts', 'report/terminal'],
  ['execute/both-sides'],
  ['triage'],
  ['config'],
  ['runner/open-targets'],
  ['runner'],
  ['commands'],
  ['api', 'cli'],
  ['index.ts'],
] as const

const FOLDERS = LAYERS.flat().filter((name) => !/[./]/.test(name))

/** Packages that only some folders may import. */
const RESTRICTED_PACKAGES: Readonly<Record<string, readonly string[]>> = {
  pg: ['src/targets/postgres-protocol', 'src/values/postgres', 'bench', 'test'],
  '@duckdb/node-api': ['src/targets/duckdb', 'src/lab', 'bench', 'test'],
  'fast-check': ['src/generate', 'src/core', 'workloads', 'test'],
  'pure-rand': ['src/generate'],
  kysely: ['src/generate', 'workloads', 'test'],
  pino: ['src/runner', 'test'],
  commander: ['src/cli', 'bench', 'test'],
  'libpg-query': ['src/cases/import/postgres'],
}

interface Import {
  readonly file: string
  readonly line: string
  /** A path from the project's root for our own modules, else the package's name. */
  readonly to: string
}

function sources(...folders: string[]): readonly string[] {
  return folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => join(folder, name)),
  )
}

function importsOf(file: string): readonly Import[] {
  const text = readFileSync(join(root, file), 'utf8')
  const found = text.matchAll(
    /(?:^|\n)(?:import|export)\b[^'";]*?from '([^']+)'|(?:import|require)\('([^']+)'\)/g,
  )
  return [...found].map((match) => {
    const name = match[1] ?? match[2] ?? ''
    const own = name.startsWith('.')
    const to = own ? relative(root, resolve(root, dirname(file), name)) : name
    return { file, line: match[0].trim(), to }
  })
}

const all = sources('src', 'workloads', 'oracles').flatMap(importsOf)

test('no module imports from a higher layer', () => {
  const contains = (name: string, path: string) =>
    `${path.replace(/\.js$/, '.ts')}/`.startsWith(`src/${name}/`)
  const layerOf = (folder: string | undefined) =>
    LAYERS.findIndex((folders) => folders.some((name) => name === folder))
  const folderOf = (path: string) =>
    LAYERS.flat().findLast(
      (name, _, names) =>
        contains(name, path) &&
        !names.some((other) => other.length > name.length && contains(other, path)),
    )
  const upwards = all.filter(({ file, to }) => {
    const [from, other] = [folderOf(file), folderOf(to)]
    if (!from || !other || from === other) return false
    return layerOf(other) >= layerOf(from)
  })
  expect(upwards.map(({ file, to }) => `${file} imports ${to}`)).toEqual([])
})

test('no import cycle joins files, except in the recursive grammar of queries', () => {
  const toNode = (path: string) =>
    path.replace(/\.[jt]s$/, '').replace(/^(src\/generate\/queries)\/.*/, '$1')
  const edges = new Map<string, string[]>()
  for (const { file, to } of all)
    edges.set(toNode(file), [...(edges.get(toNode(file)) ?? []), toNode(to)])
  const visited = new Set<string>()
  const findCycles = (node: string, path: string[]): string[] => {
    if (node === path.at(-1)) return []
    if (path.includes(node)) return [[...path.slice(path.indexOf(node)), node].join(' > ')]
    if (visited.has(node)) return []
    visited.add(node)
    return (edges.get(node) ?? []).flatMap((next) => findCycles(next, [...path, node]))
  }
  expect([...edges.keys()].flatMap((node) => findCycles(node, []))).toEqual([])
})

test('every folder of src/ has its layer', () => {
  const folders = readdirSync(join(root, 'src'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
  expect(folders.toSorted()).toEqual(FOLDERS.toSorted())
})

test('workloads and oracles import only the public building blocks', () => {
  const peeking = all.filter(
    ({ file, to }) =>
      !file.startsWith('src/') && to.startsWith('src/') && to !== 'src/building-blocks.js',
  )
  expect(peeking.map(({ file, to }) => `${file} imports ${to}`)).toEqual([])
})

/** The optional commands. The commands of one group share code. */
const OPTIONAL_COMMANDS = [['shadow', 'record'], ['probe'], ['gate'], ['upgrade', 'bisect']]

test.each(OPTIONAL_COMMANDS.map((names) => names.map((name) => `src/commands/${name}/`)))(
  'only the command line imports %s',
  (...folders) => {
    const isInside = (path: string) => folders.some((folder) => path.startsWith(folder))
    const incoming = all.filter(({ file, to }) => isInside(to) && !isInside(file))
    expect(incoming).not.toEqual([])
    const stray = incoming.filter(({ file }) => !file.startsWith('src/cli/'))
    expect(stray.map(({ file, to }) => `${file} imports ${to}`)).toEqual([])
  },
)

/** Imports that the layers would allow, but that tie unrelated parts together. */
const FORBIDDEN_IMPORTS: readonly (readonly [rule: string, from: RegExp, to: RegExp])[] = [
  ['workloads import no oracle', /^workloads\//, /^oracles\//],
  ['oracles import no workload', /^oracles\//, /^workloads\//],
  [
    'in triage, only the loader of known differences imports the importers',
    /^src\/triage\/(?!excuse\/known\/load\.ts)/,
    /^src\/(?:cases\/import\/|triage\/excuse\/known\/load\.js)/,
  ],
  [
    'the registry only lists workloads and oracles',
    /^src\/runner\/registry\.ts/,
    /^src\/(?!core\/|config\/find-config\.js)/,
  ],
]

test.each(FORBIDDEN_IMPORTS)('%s', (_, importer, imported) => {
  const own = all.filter(({ file }) => importer.test(file))
  expect(own).not.toEqual([])
  const stray = own.filter(({ to }) => imported.test(to))
  expect(stray.map(({ file, to }) => `${file} imports ${to}`)).toEqual([])
})

test.each(Object.entries(RESTRICTED_PACKAGES))(
  '%s is imported only by the allowed folders',
  (name, folders) => {
    const outside = all.filter(
      ({ file, to }) =>
        (to === name || to.startsWith(`${name}/`)) &&
        !folders.some((folder) => file.startsWith(folder)),
    )
    expect(outside.map(({ file }) => file)).toEqual([])
  },
)

test('time, randomness and the environment come in as arguments', () => {
  const own = sources('src', 'workloads', 'oracles').filter(
    (file) =>
      !/^src\/(api|cli|commands|config|lab|runner\/open-targets|report\/terminal)\//.test(file),
  )
  const reaching = own.filter((file) =>
    /\b(Math\.random|Date\.now|process\.env)\b/.test(
      withoutComments(readFileSync(join(root, file), 'utf8')),
    ),
  )
  expect(reaching).toEqual([])
})

/** Ways to read SQL that src/sql/ provides, each with the files that cannot use it. */
const SQL_READING: readonly (readonly [
  what: string,
  pattern: RegExp,
  exempt: readonly string[],
])[] = [
  [
    'list the kinds of writes',
    /(?:\b(?:insert|update|delete|merge|truncate)(?:\||',\s+'| )){2}(?:insert|update|delete|merge|truncate)\b/i,
    [
      // Command tags, log text and names of actions, which are not statements.
      'src/cases/import/paste/transcript.ts',
      'src/compare/tags.ts',
      'src/generate/walk/operations/objects.ts',
      'src/generate/walk/operations/sessions.ts',
      'workloads/features.ts',
      'workloads/typed-mutations/list/lasting-objects.ts',
      'src/lab/pgwire/connection.ts',
      'src/targets/server-log/report-reader.ts',
      'src/wire/client/backend-message.ts',
      // Text searches that save tokenizing a log, or that also find a write inside another statement.
      'src/generate/corpus/indexes.ts',
      'src/cases/import/postgres/session-state.ts',
      'src/cases/import/postgres/statement-template.ts',
      // Mutants imitate servers that match SQL with patterns.
      'src/mutants/prepared.ts',
      'src/mutants/shapes.ts',
      'src/mutants/writes.ts',
      // Its layer is below src/sql/.
      'src/core/decisive-statements.ts',
    ],
  ],
  [
    'normalize identifiers',
    /function normalizeIdentifier|(?:identifierName\((?:[^()]|\([^()]*\))*\)|replaceAll\('"+', '"?'\))\s*\.toLowerCase/,
    [],
  ],
  ['list the synonyms of ROLLBACK', /\brollback\|abort\b|\['ABORT'/i, []],
  ['list the scopes of SET', /(?:(?:GLOBAL|SESSION|LOCAL)(?:\||', ')){2}/, []],
  ['define a token reader', /this\.tokens = (?:significantTokens|tokenize)/, []],
]

test.each(SQL_READING)('only src/sql/ may %s', (_, pattern, exempt) => {
  const reading = sources('src', 'workloads', 'oracles').filter(
    (file) => !file.startsWith('src/sql/') && pattern.test(withoutComments(textOf(file))),
  )
  expect(reading.toSorted()).toEqual(exempt.toSorted())
})

test('only the readers of stored files import their migrations', () => {
  const isOutside = (file: string) => !file.startsWith('src/stored/')
  const importers = all.filter(({ file, to }) => isOutside(file) && !isOutside(to))
  expect([...new Set(importers.map(({ file }) => file))].toSorted()).toEqual([
    'src/commands/check/expectations/suite/manifest.ts',
    'src/commands/check/expectations/suite/suite-folder.ts',
    'src/commands/gate/groups.ts',
    'src/config/config.ts',
    'src/report/read-events.ts',
    'src/triage/excuse/known/load.ts',
  ])
})

test('only the computation of ids imports the sentences that they hash', () => {
  const importers = all.filter(({ to }) => to.endsWith('/stored-sentences.js'))
  expect(new Set(importers.map(({ file }) => dirname(file)))).toEqual(new Set(['src/triage/key']))
})

test('only migrations and the reader of match lines parse stored symptoms', () => {
  const isOutside = (file: string) => !/^src\/(?:stored\/|cases\/known-match-line)/.test(file)
  const frozen = '(?:became|was right|has no effect|has no place)'
  const search = new RegExp(
    `(?:split|includes|startsWith|endsWith|indexOf|match)\\(['"\`/][^)\\n]*${frozen}|/.*${frozen}.*/\\w*(?:\\.test|\\.exec|,|$)|\\bshows\\??\\.(?:split|match|startsWith|endsWith)`,
    'm',
  )
  const files = sources('src', 'workloads', 'oracles').filter(isOutside)
  expect(files.filter((file) => search.test(withoutComments(textOf(file))))).toEqual([])
})

test('only triage/excuse/ writes excuses, and the other stages cannot reach the ledger', () => {
  const writing = sources('src').filter((file) => /\.addExcuse\(/.test(textOf(file)))
  expect(writing).toEqual(['src/triage/excuse/excuses.ts'])
  const stages = readdirSync(join(root, 'src/triage')).filter((name) => !name.endsWith('.ts'))
  expect(stages.toSorted()).toEqual(['confirm', 'excuse', 'explain', 'group', 'key', 'reduce'])
  const reaching = all.filter(
    ({ file, to }) =>
      /^src\/triage\/(?:confirm|reduce|explain|group)\//.test(file) &&
      /\/(?:both-sides\/ledger|triage\/conclusions|excuse\/(?:excuses|open-mismatches))\.js$/.test(
        to,
      ),
  )
  expect(reaching.map(({ file, to }) => `${file} imports ${to}`)).toEqual([])
})

test('every property is awaited or returned, or its test would pass without it', () => {
  const floating = /(?<!(?:await|return|=>|expect\()\s*)\bfc\.assert\(/
  expect(sources('test').filter((file) => floating.test(textOf(file)))).toEqual([])
})

test('only buildNote builds a note', () => {
  const building = sources('src').filter((file) => /kind: 'other',\s*target\b/.test(textOf(file)))
  expect(building).toEqual(['src/report/note.ts'])
})

function withoutComments(text: string): string {
  return text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
}

const PAGES = [
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
  ...['README.md', 'corpus/README.md', 'reports/README.md', 'examples/money/README.md'],
  'CONTRIBUTING.md',
]
const textOf = (page: string) => readFileSync(join(root, page), 'utf8')

/** Returns the anchors of a page's headings, as GitHub generates them. */
function anchorsOf(page: string): readonly string[] {
  const headings = textOf(page)
    .replaceAll(/^```.*?^```/gms, '')
    .matchAll(/^#+ (.+)$/gm)
  const named = (heading = '') => heading.replaceAll(/[^\w\- ]/g, '').toLowerCase()
  return [...headings].map(([, heading]) => named(heading).replaceAll(' ', '-'))
}

test('docs/architecture.md has every folder of src/, and pages name only files that are there', () => {
  const page = textOf('docs/architecture.md')
  expect(FOLDERS.filter((folder) => !page.includes(`| \`src/${folder}/\` |`))).toEqual([])
  const named = PAGES.flatMap((name) => [
    ...textOf(name).matchAll(/`((?:src|workloads|oracles|bench|test)\/[^`\s]*)`/g),
  ])
  const paths = named.map(([, path = '']) => path)
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([])
})

test('no link between pages is broken', () => {
  const links = PAGES.flatMap((page) =>
    [...textOf(page).matchAll(/\]\((?!http)([^)#\s]*)#?([^)\s]*)\)/g)].map(
      ([link, path = '', anchor = '']) => {
        const to = path === '' ? page : join(dirname(page), path)
        const isThere = existsSync(join(root, to)) && (!anchor || anchorsOf(to).includes(anchor))
        return isThere ? '' : `${page}: ${link}`
      },
    ),
  )
  expect(links.filter((broken) => broken)).toEqual([])
})

test('messages and comments name only pages and headings that exist', () => {
  const text = sources('src', 'workloads', 'oracles').map(textOf).join('\n')
  const named = [...text.matchAll(/(?:"([^"\n]+)" in )?(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)]
  const isBroken = ([, title, page = '', anchor]: RegExpExecArray): boolean => {
    const heading = anchor ?? title?.toLowerCase().replaceAll(' ', '-')
    return !PAGES.includes(page) || (heading !== undefined && !anchorsOf(page).includes(heading))
  }
  expect(named.length).toBeGreaterThan(20)
  expect(named.filter(isBroken).map(([whole]) => whole)).toEqual([])
})

test('docs/README.md links to every guide, reference page and appendix', () => {
  const index = textOf('docs/README.md')
  const pages = PAGES.filter((page) => /^docs\/(guides|reference|appendix)\//.test(page))
  expect(pages.filter((page) => !index.includes(`](${relative('docs', page)})`))).toEqual([])
})

test('pages for users need no checkout: only pages for contributors name sources and scripts', () => {
  const pages = PAGES.filter((page) => !/architecture|benchmarks|CONTRIBUTING/.test(page))
  // DuckDB's own test folder is an input that users replay.
  const ownSource = /npm run|(?<!duckdb\/)\b(?:src|bench|test)\/\w/
  expect(pages.filter((page) => ownSource.test(textOf(page)))).toEqual([])
})

test('no local path or registry URL is committed', () => {
  const tracked = execFileSync('git', ['ls-files'], { cwd: root, encoding: 'utf8' }).split('\n')
  const text = tracked.filter((file) => /\.(ts|json|md|sql|mjs|yml)$/.test(file))
  const read = (file: string) => readFileSync(join(root, file), 'utf8')
  const places = [root, homedir()].filter((place) => place.length > 1)
  const naming = (file: string) => places.some((place) => read(file).includes(`${place}/`))
  expect(text.filter(naming)).toEqual([])
  expect(read('package-lock.json')).not.toMatch(/"resolved": "https?:/)
})
