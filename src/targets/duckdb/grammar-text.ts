import { open, readdir } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { addDuckDB2Syntax } from '../../sql/dialect-grammar.js'

/** The version of `@duckdb/node-api` on which the extraction is tested. A later one may lack the grammar. */
export const VERSION_WITH_GRAMMAR = '1.5.6-r.2'

const RULE_IN_IT = Buffer.from('SelectStatementInternal <- ')
const CHUNK_BYTES = 1 << 22
/** The grammar has some 50 kB; its beginning and end are searched for only within this distance of the rule. */
const REACH_BYTES = 1 << 18
const LIBRARY = /^(?:lib)?duckdb\.(?:so|dylib|dll|node)$/

/**
 * Extracts the PEG grammar embedded in DuckDB's library, which is not a supported interface. Scans
 * 70 MB in about 100 ms.
 */
export async function extractDuckDBGrammarText(): Promise<string | undefined> {
  for (const folder of listNativeBindingFolders()) {
    const names = await readdir(folder).catch(() => [])
    for (const name of names.filter((file) => LIBRARY.test(file))) {
      const text = await extractGrammarFrom(join(folder, name)).catch(() => undefined)
      if (text !== undefined) return addDuckDB2Syntax(text)
    }
  }
  return undefined
}

function listNativeBindingFolders(): readonly string[] {
  const { platform, arch } = process
  try {
    const api = createRequire(createRequire(import.meta.url).resolve('@duckdb/node-api'))
    const bindings = createRequire(api.resolve('@duckdb/node-bindings/package.json'))
    return [`${platform}-${arch}`, `${platform}-${arch}-musl`].flatMap((name) => {
      try {
        return [dirname(bindings.resolve(`@duckdb/node-bindings-${name}/package.json`))]
      } catch {
        return [] // Only the package for this platform is installed.
      }
    })
  } catch {
    return []
  }
}

/** The text around the rule, up to the NULs at both of its ends. */
export async function extractGrammarFrom(path: string): Promise<string | undefined> {
  await using file = await open(path)
  const chunk = Buffer.alloc(CHUNK_BYTES)
  for (let start = 0; ; start += CHUNK_BYTES - RULE_IN_IT.length) {
    const { bytesRead } = await file.read(chunk, 0, CHUNK_BYTES, start)
    const found = chunk.subarray(0, bytesRead).indexOf(RULE_IN_IT)
    if (found >= 0) {
      const from = Math.max(0, start + found - REACH_BYTES)
      const around = Buffer.alloc(2 * REACH_BYTES)
      const read = await file.read(around, 0, around.length, from)
      return readNulDelimitedText(around.subarray(0, read.bytesRead), start + found - from)
    }
    if (bytesRead < CHUNK_BYTES) return undefined
  }
}

function readNulDelimitedText(bytes: Buffer, at: number): string | undefined {
  const end = bytes.indexOf(0, at)
  return end < 0 ? undefined : bytes.toString('utf8', bytes.lastIndexOf(0, at) + 1, end)
}
