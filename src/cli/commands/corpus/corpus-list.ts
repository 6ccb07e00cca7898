import {
  type CorpusKind,
  classifyCorpusFile,
  loadCorpus,
} from '../../../api/corpus/corpus-folder.js'
import { type InputCase, printSkippedFiles } from '../../../api/inputs/load-inputs.js'
import { UsageError } from '../../../model/errors.js'
import { EXIT } from '../../../model/exit-codes.js'
import { statementsOf } from '../../../model/plan.js'
import { printStderrLine } from '../../../terminal/lines.js'
import type { GivenFlags } from '../flags.js'

interface Listed {
  readonly file: string
  readonly kind: CorpusKind
  readonly statements: number
  readonly sessions: number
  readonly features: readonly string[]
  readonly finding: string | null
  readonly oracle: string | null
  readonly mismatch: string | null
}

/**
 * `goldeneye corpus list`: prints one line per case and needs no database. Returns 3 if a file
 * cannot be read.
 */
export async function runCorpusListCommand(
  names: readonly string[],
  { json, grep }: GivenFlags,
): Promise<number> {
  const pattern = grep === undefined ? undefined : parseRegexFlag(grep, '--grep')
  const { cases: entries, skipped } = await loadCorpus(names)
  printSkippedFiles(skipped)
  const listed = entries.flatMap((entry) => summarizeEntryIfMatching(entry, pattern))
  process.stdout.write(json ? `${JSON.stringify(listed, null, 2)}\n` : formatCaseTable(listed))
  const broken = entries.flatMap((entry) => entry.broken ?? [])
  for (const { message, hint } of broken) printStderrLine(`${message}\n  next: ${hint}`)
  return broken.length > 0 ? EXIT.inconclusive : EXIT.agree
}

function summarizeEntryIfMatching(
  entry: InputCase,
  pattern: RegExp | undefined,
): readonly Listed[] {
  if (!entry.loaded) return []
  const { header, plan } = entry.loaded.case
  const listed: Listed = {
    file: entry.file,
    kind: classifyCorpusFile(entry.file),
    statements: statementsOf(plan).length,
    sessions: plan.sessions.length,
    features: plan.features,
    finding: header.finding ?? null,
    oracle: header.oracle ?? null,
    mismatch: header.kind ?? null,
  }
  if (!pattern) return [listed]
  const texts = [buildCaseTableRow(listed).join('  '), ...statementsOf(plan).map(({ sql }) => sql)]
  return texts.some((text) => pattern.test(text)) ? [listed] : []
}

const HEADS = ['file', 'kind', 'statements', 'sessions', 'finding', 'mismatch', 'features']

function buildCaseTableRow(one: Listed): readonly string[] {
  const { finding, mismatch, features } = one
  const facts = [finding ?? '–', mismatch ?? '–', features.join(', ') || '–']
  return [one.file, one.kind, String(one.statements), String(one.sessions), ...facts]
}

function formatCaseTable(listed: readonly Listed[]): string {
  const rows = [HEADS, ...listed.map(buildCaseTableRow)]
  const widths = HEADS.map((_, at) => Math.max(...rows.map((row) => (row[at] ?? '').length)))
  const line = (row: readonly string[]) =>
    row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell)).join('  ')
  return rows.map((row) => `${line(row)}\n`).join('')
}

function parseRegexFlag(text: string, flag: string): RegExp {
  try {
    return new RegExp(text, 'iu')
  } catch {
    throw new UsageError(
      `${flag} "${text}" is not a valid regular expression`,
      `use a plain word, or escape brackets with a backslash: ${flag} 'sum\\('`,
    )
  }
}
