import { UsageError } from '../../core/errors.js'
import { statementsOf } from '../../core/plan.js'
import type { InputCase, Inputs } from '../shared/inputs/load-inputs.js'
import { type CorpusKind, classifyCorpusFile, loadCorpus } from './corpus-folder.js'

export interface Listed {
  readonly file: string
  readonly kind: CorpusKind
  readonly statements: number
  readonly sessions: number
  readonly features: readonly string[]
  readonly finding: string | null
  readonly oracle: string | null
  readonly mismatch: string | null
}

export interface CorpusListing extends Pick<Inputs, 'skipped'> {
  readonly listed: readonly Listed[]
  readonly broken: readonly UsageError[]
}

/** `goldeneye corpus list`: describes the cases whose row or SQL matches `grep`. Needs no database. */
export async function listCorpus(
  names: readonly string[],
  grep: string | undefined,
): Promise<CorpusListing> {
  const pattern = grep === undefined ? undefined : parseRegexFlag(grep, '--grep')
  const { cases, skipped } = await loadCorpus(names)
  const listed = cases.flatMap((entry) => summarizeEntryIfMatching(entry, pattern))
  return { listed, skipped, broken: cases.flatMap((entry) => entry.broken ?? []) }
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

export function buildCaseTableRow(one: Listed): readonly string[] {
  const { finding, mismatch, features } = one
  const facts = [finding ?? '–', mismatch ?? '–', features.join(', ') || '–']
  return [one.file, one.kind, String(one.statements), String(one.sessions), ...facts]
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
