import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { printVerifiedCase } from '../../cases/case-file.js'
import { buildCaseSlug, slugify } from '../../cases/case-name.js'
import { addExpectations } from '../../cases/expectations.js'
import { resolveReportsFolder } from '../../config/settings.js'
import type { Case } from '../../core/case.js'
import { EXIT } from '../../core/exit-codes.js'
import type { Step } from '../../core/plan.js'
import { pluralize } from '../../report/numbers.js'
import { printLine, printStderrLine } from '../../report/terminal/lines.js'
import { loadOnlyCase, readConfirmedMismatch } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'
import { CORPUS, loadCorpusIfAny, writeCase } from './corpus-folder.js'

export type CorpusAddFlags = CommandOptions<'corpus add'>

/**
 * `goldeneye corpus add`: saves a case under a descriptive name. Never adds a finding twice or
 * overwrites a file.
 */
export async function runCorpusAddCommand(word: string, flags: CorpusAddFlags): Promise<number> {
  const source = await loadSourceCase(word, flags)
  const { case: kept } = source
  const kind = flags.kind ?? (kept.header.finding === undefined ? 'seed' : 'regression')
  const folder = flags.to ?? join(CORPUS, `${kind}s`)
  const there = await findCorpusFileByFinding(kept.header.finding, flags.to ?? CORPUS)
  if (there !== undefined) {
    printLine(`${kept.header.finding} is already in the corpus: ${there}`)
    return EXIT.agree
  }
  const text = source.text ?? printVerifiedCase(kept)
  const file = writeCase(folder, text, { name: flags.name, otherwise: source.name, flag: '--to' })
  printLine(file)
  for (const note of warnAboutAbsolutePaths(text)) printStderrLine(`${file}: ${note}`)
  return EXIT.agree
}

interface Source {
  readonly case: Case
  /** The original text, if the source is a `.case.sql` file. */
  readonly text: string | undefined
  readonly name: string
}

async function loadSourceCase(word: string, flags: CorpusAddFlags): Promise<Source> {
  const { file, loaded: input } = await loadOnlyCase(word, { reports: resolveReportsFolder(flags) })
  const { case: loaded, skipped } = input
  for (const { count, unit, reason } of skipped)
    printStderrLine(`skipped: ${pluralize(count, unit)}, ${reason}`)
  const finding = readConfirmedMismatch(file)
  if (!finding) {
    const isOurs = file.endsWith('.case.sql') && existsSync(file)
    const text = isOurs ? readFileSync(file, 'utf8') : undefined
    return {
      case: loaded,
      text,
      name: slugFromFileName(file) ?? buildCaseSlug(loaded, { kind: loaded.header.kind }),
    }
  }
  const answers = loaded.plan.steps.map((step, index) =>
    findRecordedResult(step, finding.steps[index]),
  )
  const { mismatch: kind, stepIndex } = finding.mismatch
  const plan = addExpectations(loaded.plan, answers)
  const name = buildCaseSlug(loaded, { kind, stepIndex })
  return { case: { ...loaded, plan }, text: undefined, name }
}

function findRecordedResult(
  step: Step,
  recorded: { readonly text: string; readonly reference: string } | undefined,
): string | undefined {
  const isSame = step.kind === 'statement' && recorded?.text === step.statement.sql
  return isSame ? recorded.reference : undefined
}

/** The slug of the user's file name, or undefined for the generic `case.sql`. */
function slugFromFileName(word: string): string | undefined {
  if (!existsSync(word)) return undefined
  const slug = slugify(
    basename(word)
      .replace(/\.[^.]+$/, '')
      .replace(/\.case$/, ''),
  )
  return slug === '' || slug === 'case' ? undefined : slug
}

/** The first corpus file with this finding in its header. */
async function findCorpusFileByFinding(
  id: string | undefined,
  corpus: string,
): Promise<string | undefined> {
  if (id === undefined) return undefined
  const { cases } = await loadCorpusIfAny(corpus)
  return cases.find(({ loaded }) => loaded?.case.header.finding === id)?.file
}

function warnAboutAbsolutePaths(text: string): readonly string[] {
  const path = /'(\/(?:[\w.-]+\/)[^'\n]*|[A-Za-z]:\\[^'\n]*)'/.exec(text)?.[1]
  return path === undefined
    ? []
    : [
        `the case uses ${path}, which may not exist on other machines; use \${dir:x} as a folder placeholder`,
      ]
}
