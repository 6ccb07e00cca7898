import { LineCounter } from '../../line-counter.js'

export interface ScriptFile {
  readonly path: string
  /** The start of its text. */
  readonly head: string
  /** The migration folder, if the file is only a part of its case. */
  readonly caseName?: string
  readonly isMigration?: boolean
  readonly isDownMigration?: boolean
}

/** The text of a script or an included file, and how far it has been read. */
export interface Source {
  readonly name: string
  readonly text: string
  readonly lines: LineCounter
  /** Whether the file ends where the text ends. */
  readonly isWhole: boolean
  /** The line of the main script that includes the file; undefined for the main script. */
  readonly mainLine?: number
  at: number
  /** Text before this offset is already in the query buffer, or is not part of any statement. */
  taken: number
}

export function isMarkdown(path: string): boolean {
  return /\.(?:md|markdown)$/i.test(path)
}

export function createScriptSource(name: string, text: string, firstLine = 1): Source {
  const lines = new LineCounter(text, firstLine)
  return { name, text, lines, isWhole: false, at: 0, taken: 0 }
}

export function readRestOfLine(source: Source): string {
  const { text, at } = source
  const end = text.indexOf('\n', at)
  source.at = end < 0 ? text.length : end
  source.taken = source.at
  return text.slice(at, source.at)
}
