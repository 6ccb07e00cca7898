import { UsageError } from '../errors.js'
import { describeJsonError, parseEditedJson } from './json.js'
import { describeReadError } from './read-bytes.js'
import { readTextFile } from './read-text.js'

/** A kind of JSON file that goldeneye writes. Its first entry is `"goldeneye": "<kind> <format>"`. */
export interface GoldeneyeFile {
  readonly kind: 'contract' | 'profile' | 'guidance' | 'suite'
  /** The newest version of the format that this goldeneye reads. */
  readonly format: number
  readonly writtenBy: string
}

/** Reads such a file. Throws UsageError if it is of a different kind or has a newer format. */
export function readGoldeneyeJson(path: string, file: GoldeneyeFile): unknown {
  const json = parseJson(readText(path, file), path, file)
  const marker = (json as { readonly goldeneye?: unknown } | null)?.goldeneye
  const [, kind, format] = /^(\w+) (\d+)$/.exec(typeof marker === 'string' ? marker : '') ?? []
  if (kind !== file.kind) {
    const begins = `expected it to begin with "goldeneye": "${file.kind} ${file.format}"`
    throw unusableFileError(`${path} is not a goldeneye ${file.kind} file: ${begins}`, file)
  }
  if (Number(format) <= file.format) return json
  throw new UsageError(
    `${path} was written by a newer goldeneye (format ${format}, this one reads ${file.format})`,
    `update goldeneye, or regenerate the file with ${file.writtenBy}`,
  )
}

/** Prints JSON with one line per object entry down to `depth`, to keep diffs readable. */
export function printByLine(value: unknown, depth: number, indent = ''): string {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value)
  const entries = isObject && depth > 0 ? Object.entries(value) : []
  if (entries.length === 0) return JSON.stringify(value)
  const inner = `${indent}  `
  const lines = entries.map(
    ([name, one]) => `${inner}${JSON.stringify(name)}: ${printByLine(one, depth - 1, inner)}`,
  )
  return `{\n${lines.join(',\n')}\n${indent}}`
}

/** Formats a schema validation issue, prefixed by its property path if it has one. */
export function formatSchemaIssue(issue: {
  readonly path: readonly PropertyKey[]
  readonly message: string
}): string {
  return issue.path.length === 0 ? issue.message : `${issue.path.join('.')}: ${issue.message}`
}

/** Builds the error for an unusable file, with a hint on how to create a valid one. */
export function unusableFileError(message: string, { writtenBy }: GoldeneyeFile): UsageError {
  return new UsageError(message, `write one with ${writtenBy}`)
}

function readText(path: string, file: GoldeneyeFile): string {
  try {
    return readTextFile(path)
  } catch (error) {
    if (error instanceof UsageError) throw error
    const code = (error as NodeJS.ErrnoException).code
    if (code !== 'ENOENT')
      throw unusableFileError(
        `the ${file.kind} ${path} cannot be read: ${describeReadError(error)}`,
        file,
      )
    const missing = `there is no ${file.kind} file ${path}`
    if (path.includes('\\'))
      throw new UsageError(missing, `write the path with /: ${path.replaceAll('\\', '/')}`)
    throw unusableFileError(missing, file)
  }
}

function parseJson(text: string, path: string, file: GoldeneyeFile): unknown {
  if (text.trim() === '') throw unusableFileError(`${path} is empty`, file)
  try {
    return parseEditedJson(text)
  } catch (error) {
    throw new UsageError(
      `${path} ${describeJsonError(error)}`,
      `fix the file, or write one with ${file.writtenBy}`,
    )
  }
}
