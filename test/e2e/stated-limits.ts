/** The size limits of docs/reference/formats.md, each with a way to build input of any size. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync, zstdCompressSync } from 'node:zlib'
import AdmZip from 'adm-zip'
import { encodeText } from '../../src/cases/blob.js'

const MEGA = 1024 * 1024
/** Room for the rest of the input. */
const SLACK = 1024

type Files = Readonly<Record<string, string | Uint8Array>>

export interface StatedLimit {
  readonly name: string
  readonly below: number
  readonly above: number
  /** The files of this size. The first is replayed. */
  readonly build: (size: number) => Files
  /** What to replay instead of the first file. */
  readonly input?: (size: number) => string
  /** The exit code above the limit: 2 for a refusal, and 0 or 3 for a gap, depending on its extent. */
  readonly code: 0 | 2 | 3
  readonly says: RegExp
}

/** Every input has a value that this mutant gets wrong. */
export const MUTANT = 'cell-cut-at-64-kib'
const QUERY = "SELECT repeat('a', 70000) AS v"
const SCRIPT = `${QUERY};\n`
const CASE_TITLE = '-- goldeneye case 1\n'
const RECORD = `query T\n${QUERY}\n----\n${'a'.repeat(70_000)}\n\n`

/** Appends comment lines, up to about this length. */
function pad(text: string, length: number, mark = '--'): string {
  const line = `${mark} `.padEnd(255, 'x')
  return text + `${line}\n`.repeat(Math.floor((length - text.length) / 256))
}

function listNumbered<T>(count: number, build: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => build(index))
}

function zip(files: Readonly<Record<string, string>>): Uint8Array {
  const archive = new AdmZip(undefined, { noSort: true })
  for (const [name, text] of Object.entries(files)) archive.addFile(name, Buffer.from(text))
  return archive.toBuffer()
}

const around = (limit: number, slack = SLACK) => ({ below: limit - slack, above: limit + slack })
const upTo = (limit: number) => ({ below: limit, above: limit + 1 })

export const STATED_LIMITS: readonly StatedLimit[] = [
  {
    name: 'the length of a statement',
    ...around(64 * MEGA),
    build: (size) => ({ 'a.sql': `SELECT '${'a'.repeat(size)}' AS v;\n` }),
    code: 2,
    says: /64 million characters, which is the limit/,
  },
  {
    name: 'the tokens of a statement',
    ...around(3 * MEGA),
    build: (count) => ({
      'a.sql': `${QUERY} FROM (VALUES ${'(1, 2), '.repeat(count / 6)}(1, 2)) GROUP BY ALL HAVING count(*) > 0;\n`,
    }),
    code: 2,
    says: /more than 3 million words, values and signs, which is the limit/,
  },
  {
    name: 'the size of a result',
    below: 2_680,
    above: 2_690,
    build: (rows) => ({ 'a.sql': `SELECT i, repeat('x', 100000) FROM range(${rows}) AS r(i);\n` }),
    code: 3,
    says: /a\.sql:1.*more than 256 MB/,
  },
  {
    name: 'the size of a file that is not streamed',
    ...around(64 * MEGA),
    build: (size) => ({ 'a.test': pad(RECORD, size, '#') }),
    code: 2,
    says: /the limit is 64 MB/,
  },
  {
    name: 'the files of a zip archive',
    ...upTo(10_000),
    build: (count) => {
      const notes = listNumbered(count - 1, (index) => [`notes/${index}.md`, ''])
      return { 'a.zip': zip({ 'a.sql': SCRIPT, ...Object.fromEntries(notes) }) }
    },
    code: 2,
    says: /more than 10,000 files, which is the limit/,
  },
  {
    name: 'the size of a zip archive',
    ...around(64 * MEGA),
    build: (size) => ({ 'a.zip': zip({ 'a.sql': SCRIPT, 'notes.md': 'x'.repeat(size) }) }),
    code: 2,
    says: /more than 64 million characters, which is the limit/,
  },
  {
    name: 'the expansion of a gzip file',
    ...around(64 * MEGA),
    build: (size) => ({ 'a.sql.gz': gzipSync(SCRIPT + `-- ${'x'.repeat(size / 2)}\n`.repeat(2)) }),
    code: 2,
    says: /more than 500 times its size, which is the limit/,
  },
  {
    name: 'the columns of a query',
    ...upTo(10_000),
    build: (count) => ({
      'a.sql': `${[QUERY, ...listNumbered(count - 1, (index) => `1 AS c${index}`)].join(', ')};\n`,
    }),
    code: 2,
    says: /10,001 columns, and the limit is 10,000/,
  },
  {
    name: 'the number of included files',
    ...upTo(1_000),
    build: (count) => ({ 'a.sql': SCRIPT + '\\i b.sql\n'.repeat(count), 'b.sql': '-- empty\n' }),
    code: 2,
    says: /more than 1,000 files, which is the limit/,
  },
  {
    name: 'the length of included files',
    ...around(64 * MEGA),
    build: (size) => ({ 'a.sql': `${SCRIPT}\\i b.sql\n\\i b.sql\n`, 'b.sql': pad('', size / 2) }),
    code: 2,
    says: /includes more than 64 million characters, which is the limit/,
  },
  {
    name: 'the size of a config file',
    ...upTo(16 * MEGA),
    build: (size) => ({ 'a.sql': SCRIPT, 'goldeneye.config.json': '{}'.padEnd(size) }),
    code: 2,
    says: /the limit is 16 MB/,
  },
  {
    name: 'the length of variables',
    ...around(16 * MEGA),
    build: (size) => ({
      'a.sql': `\\set v ${'a'.repeat(size / 16)}\n${SCRIPT}${"SELECT length(:'v');\n".repeat(16)}`,
    }),
    code: 0,
    says: /not executed: 1 statement, uses variables with more than 16 million characters/,
  },
  {
    name: 'the statements and iterations of loops',
    ...around(20_000, 5),
    build: (count) => ({
      'a.test': `loop i 0 ${count}\n\nendloop\n\n${RECORD}`,
    }),
    code: 3,
    says: /more than 20,000 statements and iterations/,
  },
  {
    name: 'the expansion of a zstd file',
    ...around(64 * MEGA),
    build: (size) => ({
      'a.sql.zst': zstdCompressSync(SCRIPT + `-- ${'x'.repeat(size / 2)}\n`.repeat(2)),
    }),
    code: 2,
    says: /more than 500 times its size, which is the limit/,
  },
  {
    name: 'the size of a migration folder',
    ...around(64 * MEGA),
    build: (size) => ({
      'migrations/1_a.up.sql': pad('CREATE TABLE t (i INTEGER);\n', size / 2),
      'migrations/2_b.up.sql': pad(SCRIPT, size / 2),
    }),
    input: () => 'migrations',
    code: 2,
    says: /more than 64 million characters, which is the limit/,
  },
  {
    name: 'the text of a token',
    ...around(16 * MEGA),
    build: () => ({}),
    input: (size) => encodeText(`${CASE_TITLE}SELECT '${'a'.repeat(size)}' AS v;\n`),
    code: 2,
    says: /more than 16 MB of text/,
  },
  {
    name: 'the repeats of a case file',
    ...around(64 * MEGA),
    build: (size) => ({
      'a.case.sql': `${CASE_TITLE}${SCRIPT}SELECT length('\${repeat:${size}:a}');\n`,
    }),
    code: 2,
    says: /values have more than 64 MiB/,
  },
  {
    name: 'the nesting of loops',
    ...upTo(100),
    build: (depth) => ({
      'a.test': `${'loop i 0 1\n\n'.repeat(depth)}${RECORD}${'endloop\n\n'.repeat(depth)}`,
    }),
    code: 2,
    says: /more than 100 loops and files are nested/,
  },
  {
    name: 'the nesting of includes',
    ...upTo(100),
    build: (depth) => ({
      ...Object.fromEntries(
        listNumbered(depth, (at) => [`f${at}.test`, `include f${at + 1}.test\n`]),
      ),
      [`f${depth}.test`]: RECORD,
    }),
    code: 2,
    says: /more than 100 loops and files are nested/,
  },
  {
    name: 'the nesting of JSON',
    ...upTo(100),
    build: (depth) => {
      const note = JSON.parse('['.repeat(depth - 1) + ']'.repeat(depth - 1))
      return { 'a.jsonl': `${JSON.stringify({ kind: 'sql', connection: 1, sql: QUERY, note })}\n` }
    },
    code: 2,
    says: /nested more than 100 levels/,
  },
]

/** Writes the files, and returns the name of the first. */
export function writeFiles(folder: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return Object.keys(files)[0] ?? ''
}
