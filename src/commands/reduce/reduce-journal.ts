import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { shortHash } from '../../core/short-hash.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import type { ReductionJournal } from '../../triage/confirm/investigation.js'
import type { CandidateResult } from '../../triage/reduce/plans/search.js'

/** Everything that a journal's results depend on. They are reused only if all of it is unchanged. */
export interface ReduceJournalKey {
  readonly tool: string
  readonly case: string
  /** The connection spec of each side, without secrets. */
  readonly sides: unknown
  readonly versions: readonly string[]
}

export interface ReduceJournal {
  readonly size: number
  readonly unused: string | undefined
  /** The recorded results for one signature: whether each candidate reproduces that mismatch. */
  readonly about: (signature: string) => ReductionJournal
  readonly finish: () => void
}

const FORMAT = 'goldeneye reduction 1'

interface JournalSection {
  readonly of: string
  readonly known: Map<string, CandidateResult>
  /** Set if the reduction started from the case up to its mismatch. Releases up to 0.3 started from the whole case. */
  readonly isCut: boolean
  isFinished: boolean
}

/**
 * Opens a reduction's journal. `finish` deletes a default journal, but keeps a file that the user
 * named. Throws UsageError.
 */
export function openJournal(
  file: string,
  what: ReduceJournalKey,
  { isOwn, mask }: { readonly isOwn: boolean; readonly mask: (text: string) => string },
): ReduceJournal {
  const of = hashJournalKey(what)
  const before = readSection(file, isOwn)
  const unused = !before || before.isFinished || before.of === of ? undefined : KEY_MISMATCH_REASON
  const isSame = before !== undefined && unused === undefined && !before.isFinished
  terminateLastLine(file)
  if (!isSame) appendJournalEntry(file, { format: FORMAT, of, cut: true })
  const known = isSame ? before.known : new Map<string, CandidateResult>()
  return {
    size: known.size,
    unused,
    about: (signature) => {
      const prefix = `${shortHash(signature, 8)} `
      const ofSignature = [...known].filter(([key]) => key.startsWith(prefix))
      return {
        known: new Map(ofSignature.map(([key, answer]) => [key.slice(prefix.length), answer])),
        remember: (key, { fails, instead }) => {
          const alternative = instead === undefined ? {} : { instead: mask(instead) }
          appendJournalEntry(file, { key: prefix + key, fails, ...alternative })
        },
      }
    },
    finish: () => {
      if (isOwn) rmSync(file, { force: true })
      else appendJournalEntry(file, { finished: true })
    },
  }
}

/** Whether the journal has unfinished results for candidates of the whole case. Throws UsageError. */
export function startsFromWholeCase(file: string, what: ReduceJournalKey): boolean {
  const section = readSection(file, true)
  return section?.of === hashJournalKey(what) && !section.isFinished && !section.isCut
}

function hashJournalKey(what: ReduceJournalKey): string {
  return shortHash(JSON.stringify(what), 32)
}

/**
 * Throws UsageError if the file is not a journal. Call it before reducing, so that the command
 * fails early.
 */
export function validateJournalFile(file: string): void {
  readSection(file, false)
}

const KEY_MISMATCH_REASON = 'it belongs to a different case, target or version'

/** Terminates a partially written last line, so that the next entry starts on its own line. */
function terminateLastLine(file: string): void {
  const text = existsSync(file) ? readJournalText(file) : ''
  if (text !== '' && !text.endsWith('\n')) appendJournalText(file, '\n')
}

function appendJournalEntry(file: string, line: unknown): void {
  appendJournalText(file, `${JSON.stringify(line)}\n`)
}

function appendJournalText(file: string, text: string): void {
  writeOrThrowUsageError(file, 'choose a different file with --journal', () => {
    mkdirSync(dirname(file), { recursive: true })
    appendFileSync(file, text)
  })
}

function readSection(file: string, isOwn: boolean): JournalSection | undefined {
  const text = existsSync(file) ? readJournalText(file) : ''
  let section: JournalSection | undefined
  for (const line of text.split('\n').map(parseJournalLine)) {
    if (!line) continue
    if (line.format !== undefined) section = createJournalSection(file, line)
    else if (!section) throw notAJournalError(file)
    else if (line.finished === true) section.isFinished = true
    else if (typeof line.key === 'string' && typeof line.fails === 'boolean') {
      const instead = typeof line.instead === 'string' ? { instead: line.instead } : {}
      section.known.set(line.key, { fails: line.fails, ...instead })
    }
  }
  // A default journal can lack a section only if its first line was partially written, which is harmless.
  if (!section && text !== '' && !isOwn) throw notAJournalError(file)
  return section
}

function createJournalSection(file: string, { format, of, cut }: Line): JournalSection {
  if (format !== FORMAT || typeof of !== 'string') throw notAJournalError(file)
  return { of, known: new Map(), isCut: cut === true, isFinished: false }
}

type Line = Readonly<Record<string, unknown>>

function parseJournalLine(text: string): Line | undefined {
  try {
    const line: unknown = JSON.parse(text)
    return typeof line === 'object' && line !== null ? (line as Line) : undefined
  } catch {
    return undefined // An incomplete line, or the end of the file.
  }
}

function readJournalText(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code
    throw new UsageError(
      `${file} cannot be read (${code})`,
      'choose a different file with --journal',
    )
  }
}

function notAJournalError(file: string): UsageError {
  return new UsageError(
    `${file} is not a reduction journal that this version can read`,
    'choose a different file with --journal; this file was not changed',
  )
}
