import { sumBy } from '../case-tables.js'
import type { RunGap } from '../claims.js'
import type { Claim, RunEvent } from '../events.js'
import { formatNameList } from '../headline/scope.js'
import { formatCount, pluralize } from '../numbers.js'
import { escapeInvisible } from '../visible.js'

/** What a run did with one of the user's files. A statement counts once, however many cases had it. */
export interface FileEvidence {
  readonly file: string
  readonly isTest: boolean
  readonly cases: number
  readonly statements: number
  readonly tried: number
  readonly ran: number
  readonly matched: number
  /** The line and error of the first statement that never succeeded, or else the lines that matched nothing. */
  readonly problem: string | undefined
}

/** Empty unless the run had `--mutate`. */
export function summarizeCorpus(events: readonly RunEvent[]): readonly FileEvidence[] {
  const { files = [] } = events.findLast((event) => event.type === 'corpus-listed') ?? {}
  const byFile = Map.groupBy(
    events.filter((event) => event.type === 'corpus-exercised'),
    ({ file }) => file,
  )
  return files.map(({ file, lines, skipped, isTest }) => {
    const cases = byFile.get(file) ?? []
    const collect = (field: 'tried' | 'ran' | 'matched'): ReadonlySet<number> =>
      new Set(cases.flatMap((one) => one[field]))
    const [ran, matched] = [collect('ran'), collect('matched')]
    const error = cases.flatMap(({ errors }) => errors).find(({ index }) => !ran.has(index))
    const empty = lines.filter((_, at) => ran.has(at) && !matched.has(at)).map(String)
    const noRows = empty.length > 0 ? `no rows for line ${formatNameList(empty)}` : undefined
    return {
      file,
      isTest,
      cases: cases.length,
      statements: lines.length + skipped,
      tried: collect('tried').size,
      ran: ran.size,
      matched: matched.size,
      problem: error ? `line ${lines[error.index]}: ${error.message}` : noRows,
    }
  })
}

/** Generated statements must not make a run pass if none of the user's had an effect. */
export function listCorpusClaims(files: readonly FileEvidence[]): readonly Claim[] {
  const asked = sumBy(files, ({ statements }) => statements)
  const claim = {
    what: 'your statements match or change rows',
    verb: 'of your files matched or changed rows',
    unit: 'statement',
    asked,
    verified: sumBy(files, ({ matched }) => matched),
    next: 'fix the statements that fail, run more cases, or add a file that inserts rows for them',
  }
  return asked > 0 ? [claim] : []
}

export function listCorpusGaps(files: readonly FileEvidence[] = []): readonly RunGap[] {
  return files.filter(hasOnlyFailed).map(({ file, problem, isTest }) => ({
    reason: isTest ? 'lost-test' : 'failed-on-both',
    extent: 'case',
    what: file,
    because: escapeInvisible(`no statement of ${file} succeeded${problem ? ` (${problem})` : ''}`),
    count: 1,
    next: 'fix or remove that file; if its tables are missing, add their schema to --mutate',
  }))
}

function hasOnlyFailed({ tried, ran }: FileEvidence): boolean {
  return tried > 0 && ran === 0
}

const FILES_ON_TERMINAL = 20

/** One line for each file, the least tested first. */
export function formatCorpusFiles(
  files: readonly FileEvidence[],
  isShort: boolean,
): readonly string[] {
  const rank = (one: FileEvidence): number =>
    hasOnlyFailed(one) ? -1 : one.statements > 0 ? one.matched / one.statements : 1
  const lines = files
    .toSorted((a, b) => rank(a) - rank(b))
    .map((one) => `${one.file}: ${formatEvidence(one)}`)
  const hidden = isShort ? lines.splice(FILES_ON_TERMINAL).length : 0
  return hidden > 0 ? [...lines, `${pluralize(hidden, 'more file')} in the report`] : lines
}

function formatEvidence({ cases, statements, ran, matched, problem }: FileEvidence): string {
  if (statements === 0) return `no queries of its own; ${pluralize(cases, 'generated case')}`
  if (cases === 0) return 'not reached; run more cases'
  const counts = `${formatCount(ran)} of ${pluralize(statements, 'statement')} ran, ${formatCount(matched)} matched or changed rows`
  return problem ? `${counts} (${problem})` : counts
}
