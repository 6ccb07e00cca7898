import { type RunVerdict, VERDICT_STYLES } from '../conclusion.js'
import { escapeInvisibleLines } from '../visible.js'
import { wrapAroundCommand } from '../wrap-text.js'
import type { Layout } from './layout.js'
import type { Paint, TextColour } from './paint.js'

/** A label with one value per line. A row without values is not printed. */
export type SummaryRow = readonly [label: string, values: readonly string[], tone?: TextColour]

export interface SummaryContent {
  readonly verdict: RunVerdict
  readonly conclusion: string
  readonly subject?: string
  /** The rows that are specific to the command. */
  readonly rows?: readonly SummaryRow[]
  readonly evidence?: readonly string[]
  readonly duration?: string
  /** The path of the report. */
  readonly report?: string
  readonly next?: string
}

/** Formats the aligned rows that end the output of every command that gives a verdict. */
export function formatSummary(content: SummaryContent, paint: Paint): readonly string[] {
  const single = (label: 'subject' | 'duration' | 'report' | 'next'): SummaryRow => [
    label,
    content[label] === undefined ? [] : [content[label]],
  ]
  const all: readonly SummaryRow[] = [
    ['verdict', [content.conclusion], VERDICT_STYLES[content.verdict].tone],
    single('subject'),
    ...(content.rows ?? []),
    ['evidence', content.evidence ?? []],
    single('duration'),
    single('report'),
    single('next'),
  ]
  return formatRows(all, { paint, columns: Infinity })
}

/** Aligns labels and values, and wraps the values. A path stays whole, so that it can be copied. */
export function formatRows(
  all: readonly SummaryRow[],
  { paint, columns }: Pick<Layout, 'paint' | 'columns'>,
): readonly string[] {
  const rows = all.filter(([, values]) => values.length > 0)
  const width = Math.max(...rows.map(([label]) => label.length))
  return rows.flatMap(([label, values, tone]) =>
    values
      .flatMap((value) => escapeInvisibleLines(value.replaceAll('\n', '\\n')))
      .flatMap((value) =>
        label === 'report' ? value : wrapAroundCommand(value, columns - width - 2),
      )
      .map((value, at) => {
        const head = paint('soft', (at === 0 ? label : '').padStart(width))
        return `${head}  ${tone ? paint(tone, value) : value}`
      }),
  )
}
