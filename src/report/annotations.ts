import { isCounted } from './findings.js'
import { headlineOf } from './headline/headline.js'
import type { RunSummary } from './summary.js'
import { graverTexts, inEachFile, kindText, placeOf } from './words.js'
import { answerLines, statementsOf } from './writers/finding-text.js'

export interface Annotation {
  readonly level: 'error' | 'warning'
  /** Relative to the root of the repository. */
  readonly file: string
  /** Counted from 1; undefined for a message about the whole file. */
  readonly line: number | undefined
  readonly title: string
  readonly text: string
}

/** Lists what fails a run: counted findings, and files that cannot be run. */
export function problemsOf(summary: RunSummary, folder: string): readonly Annotation[] {
  return [
    ...inEachFile(summary)
      .filter(isCounted)
      .map((finding) => ({
        ...{ level: 'error' as const, ...placeOf(finding, summary, folder) },
        title: `${finding.id} ${kindText(finding.mismatch)}`,
        text: [
          headlineOf(finding),
          ...graverTexts(summary.findings, [finding]),
          ...statementsOf(finding),
          ...answerLines(finding, summary),
        ].join('\n'),
      })),
    ...summary.notRun
      .filter(({ isLeftOut }) => !isLeftOut)
      .map(({ workload: file, line, because: text }) => ({
        ...{ level: 'warning' as const, file, line },
        ...{ title: 'cannot be run', text },
      })),
  ]
}

/** GitHub shows at most ten annotations of each level for a step, and silently drops the rest. */
const SHOWN_MAX = 10

/** The workflow commands that create these annotations. If there are more than GitHub shows, the last one says so. */
export function annotations(all: readonly Annotation[]): readonly string[] {
  return (['error', 'warning'] as const).flatMap((level) => {
    const ofLevel = all.filter((one) => one.level === level)
    if (ofLevel.length <= SHOWN_MAX) return ofLevel.map(command)
    const shown = ofLevel.slice(0, SHOWN_MAX - 1)
    const rest = ofLevel.length - shown.length
    return [...shown.map(command), `::${level}::and ${rest} more, see the report`]
  })
}

function command({ level, file, line, title, text }: Annotation): string {
  const properties = [
    `file=${property(file)}`,
    ...(line === undefined ? [] : [`line=${line}`]),
    `title=${property(title)}`,
  ]
  return `::${level} ${properties.join(',')}::${data(text)}`
}

/** Escapes line breaks, which end the command, percent signs, which begin an escape, and `##[`, which begins a command anywhere. */
function data(text: string): string {
  const whole = text.replaceAll('##[', '# #[').replaceAll('%', '%25')
  return whole.replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}
