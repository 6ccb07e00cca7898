import { statSync } from 'node:fs'
import { UsageError } from '../../../core/errors.js'
import { isFile, isZip } from '../../../core/files/file-tree.js'
import { hasAtLeastBytes, rejectDamaged, streamText } from '../../../core/files/stream-text.js'
import type { SourceStatement } from '../../../core/input.js'
import type { SessionSpec, Step } from '../../../core/plan.js'
import { redactFileSecrets, redactSqlSecrets } from '../../file-secrets.js'
import { DatabaseChoice } from '../databases.js'
import { chooseReader, detectLogOrigin, isStandardInput } from '../format.js'
import type { InputReading } from '../loaded-case.js'
import { readHead } from '../read-input.js'
import { rejectUnsendable } from '../reject-unsendable.js'
import { SkipCount, type SkippedInput } from '../skips.js'
import { countRecords, openRecords, type StreamOptions } from './records.js'
import type { ScriptSteps } from './script-steps.js'

/** Files of at least this size are read and replayed in chunks. */
export const STREAMED_FROM_BYTES = 16 * 1024 * 1024

/** Whether a file is large and can be streamed. Case files, sqllogictest files, DuckLake scripts and zip archives cannot. */
export async function isLargeFile(
  path: string,
  options: StreamOptions & { readonly fromBytes?: number } = {},
): Promise<boolean> {
  if (!isFile(path) || isZip(path) || isStandardInput(path)) return false
  // If the file is unreadable, loading it reports the reason.
  if (!(await hasAtLeastBytes(path, options.fromBytes ?? STREAMED_FROM_BYTES).catch(() => false)))
    return false
  const head = await readHead(path, options)
  const { format } = chooseReader(head, path, options)
  return (
    format !== 'case' && format !== 'test' && !/^[ \t]*ATTACH\b[^;]{0,40}'ducklake:/im.test(head)
  )
}

export interface StepsPart {
  readonly steps: readonly Step[]
  readonly lines: readonly number[]
  readonly sources: readonly (SourceStatement | undefined)[]
  readonly sessions: readonly SessionSpec[]
  /** The fraction of the file that has been read, from 0 to 1. */
  readonly share: number
}

export interface StreamObserver {
  readonly onProgress: (share: number) => void
  /**
   * Called in the first pass with a script's steps, and may throw UsageError. Not called for logs
   * and traces.
   */
  readonly see: (part: StepsPart) => void
}

export interface CaseStream {
  readonly statements: number
  /** The number of input statements, including skipped ones. */
  readonly found: number
  /** Caveats about the input for the report, as sentences without a final period. */
  remarks(): readonly string[]
  parts(): AsyncGenerator<StepsPart>
  /** What has been skipped in the parts so far. */
  skipped(): readonly SkippedInput[]
  reading(): InputReading
}

/**
 * Opens a large file for two passes. The first validates it and finds each connection's last use,
 * before anything is sent.
 */
export async function openCaseStream(
  path: string,
  options: StreamOptions = {},
  watch: Partial<StreamObserver> = {},
): Promise<CaseStream> {
  const { onProgress = () => undefined, see = () => undefined } = watch
  try {
    return await openStream(path, options, { onProgress, see })
  } catch (error) {
    // Damaged compressed data turns into invalid text before its checksum is read.
    if (error instanceof UsageError && isFile(path)) await rejectDamaged(path)
    throw error
  }
}

async function openStream(
  path: string,
  options: StreamOptions,
  { onProgress, see }: StreamObserver,
): Promise<CaseStream> {
  const head = await readHead(path, options)
  const format = chooseReader(head, path, options)
  if (!('open' in format)) return openScriptStream(path, options, { onProgress, see })
  const { countByConnection, TraceConverter } = await import('../trace/trace.js')
  const { size } = statSync(path)
  const left = new Map<string, number>()
  const choice = new DatabaseChoice(path, options.fromDatabase)
  const streamRecords = async function* (skips: SkipCount) {
    const { read, remarks } = await openRecords(format, { ...options, path, head, skips })
    for await (const { text, bytesRead } of streamText(path, options))
      yield { records: read(text, false), bytesRead, remarks }
    yield { records: read('', true), bytesRead: size, remarks }
  }
  const unread = new SkipCount()
  let ofReader: readonly string[] = []
  let statements = 0
  for await (const piece of streamRecords(unread)) {
    countByConnection(piece.records, left)
    for (const { sql } of piece.records) redactSqlSecrets(sql, options.environment)
    choice.count(piece.records)
    statements += countRecords(piece.records)
    ofReader = piece.remarks()
    onProgress(piece.bytesRead / size)
  }
  const ofFile = [...ofReader, ...choice.remarks()]
  const skips = new SkipCount()
  const converter = new TraceConverter(left, {
    skips,
    ...detectLogOrigin(format, head),
    keepsVolatile: options.keepsVolatile,
  })
  async function* streamStepBatches(): AsyncGenerator<StepsPart> {
    for await (const { records, bytesRead } of streamRecords(skips)) {
      for (const record of choice.select(records, skips)) converter.add(record)
      const { steps, lines, sources } = converter.take()
      const withoutSecrets = redactFileSecrets(steps, options.environment)
      const { sessions } = converter
      yield { steps: withoutSecrets, lines, sources, sessions, share: bytesRead / size }
    }
  }
  const remarks = () => [...ofFile, ...converter.remarks()]
  return {
    statements,
    found: statements + unread.total,
    remarks,
    parts: streamStepBatches,
    skipped: () => skips.list(),
    reading: () => ({ form: 'log' }),
  }
}

/** Opens a large script or dump. Throws UsageError with the line before it yields any chunk. */
async function openScriptStream(
  path: string,
  options: StreamOptions,
  { onProgress, see }: StreamObserver,
) {
  const head = await readHead(path, options)
  const { size } = statSync(path)
  const reader = await import('./script-steps.js')
  const { fromDatabase, keepsVolatile } = options
  const { readInBestDialect } = await import('../duckdb/dialect.js')
  const { isDuckDB } = await readInBestDialect(
    head,
    (isDuckDB) => {
      const script = new reader.ScriptSteps(path, { head, isDuckDB })
      const { steps, sources } = script.read(head.slice(0, head.lastIndexOf('\n') + 1), false)
      return { plan: { steps }, sources, isDuckDB }
    },
    options,
  )
  const newSteps = (choice?: DatabaseChoice) =>
    new reader.ScriptSteps(path, { head, fromDatabase, choice, isDuckDB, keepsVolatile })
  let steps = newSteps()
  async function* readStepBatches(choice?: DatabaseChoice): AsyncGenerator<StepsPart> {
    steps = newSteps(choice)
    let share = 0
    const part = (text: string, isLast: boolean) => {
      const read = steps.read(text, isLast)
      rejectClients(steps, path)
      rejectUnsendable(read, path)
      const withoutSecrets = redactFileSecrets(read.steps, options.environment)
      return { ...read, steps: withoutSecrets, sessions: steps.sessions, share }
    }
    for await (const { text, bytesRead } of streamText(path, options)) {
      share = bytesRead / size
      yield part(text, false)
    }
    yield part('', true)
  }
  let statements = 0
  for await (const part of readStepBatches()) {
    statements += part.steps.length
    see(part)
    onProgress(part.share)
  }
  return {
    statements,
    found: steps.found,
    remarks: () => steps.remarks(),
    parts: () => readStepBatches(steps.choice),
    skipped: () => steps.skipped(),
    reading: () => steps.reading(),
  }
}

function rejectClients({ clients }: ScriptSteps, path: string): void {
  if (clients.length === 0) return
  throw new UsageError(
    `${path}: a file of this size cannot have \`-- @client\`.`,
    'Begin it with `-- goldeneye case 1`, so that it is read as a whole.',
  )
}
