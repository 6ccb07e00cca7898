import { clip } from '../../core/clip.js'
import type { Paint, TextColour } from '../../report/console/paint.js'
import { renderEscapedLine } from '../../report/html/parts.js'
import { type Html, html } from '../../report/html/template.js'
import { formatCount, pluralize } from '../../report/numbers.js'
import { escapeInvisible } from '../../report/visible.js'
import { type ProbeDocument, type ProbeFinding, probeVerdict } from './document.js'
import {
  type CellState,
  classifyMatrixCell,
  computeMatrixTotals,
  type MatrixCell,
  type MatrixReport,
  type MatrixRow,
  type WrongValueExample,
} from './report.js'
import { TRANSFER_METHODS } from './transfer-methods.js'

/** One symbol per state, so that no meaning depends on color alone. */
export const SIGNS: Readonly<Record<CellState, string>> = {
  right: '=',
  lossy: '~',
  wrong: '✗',
  refused: 'r',
  'not-applicable': '·',
}

const TONES: Readonly<Record<CellState, TextColour>> = {
  right: 'ok',
  lossy: 'info',
  wrong: 'fail',
  refused: 'info',
  'not-applicable': 'soft',
}

const LEGEND: Readonly<Record<CellState, string>> = {
  right: 'right',
  lossy: 'lossy as declared',
  wrong: 'wrong',
  refused: 'rejected',
  'not-applicable': 'not applicable',
}
const STATES = Object.keys(SIGNS) as readonly CellState[]
const DELIVERIES = 's simple, e extended, n named'

export function buildMatrixDocument(report: MatrixReport): ProbeDocument {
  const { rows, unprobed, seed, valuesPerType } = report
  const missing = rows.flatMap(({ type, missing }) =>
    missing === undefined ? [] : [[type, missing]],
  )
  const there = rows.filter((row) => row.missing === undefined)
  return {
    header: report,
    about: 'type matrix',
    settings: [`seed ${seed}`, `${valuesPerType} random values per type`],
    table: { lines: (paint) => formatMatrixTable(there, paint), html: renderMatrixTable(there) },
    findings: listWrongValues(report).map(buildWrongValueFinding),
    lists: [
      {
        title: 'Rejected',
        heads: ['type', 'method', 'error'],
        rows: rows.flatMap(listRejections),
      },
      { title: 'Lossy as declared', heads: ['what'], rows: listTypesByLoss(rows) },
      { title: 'Unsupported types', heads: ['type', 'reason'], rows: missing },
      {
        title: 'Not probed (no test values)',
        heads: ['type'],
        rows: unprobed.map((type) => [type]),
      },
    ],
    verdict: probeVerdict(computeMatrixTotals(report).differences, report.ended),
    conclusion: formatMatrixConclusion(report),
  }
}

export function formatMatrixJson(report: MatrixReport): string {
  const rows = report.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, state: classifyMatrixCell(cell) })),
  }))
  const all = {
    ...report,
    conclusion: formatMatrixConclusion(report),
    totals: computeMatrixTotals(report),
    rows,
  }
  return `${JSON.stringify(all, null, 2)}\n`
}

/** Example: `0 differences in 19 760 cell comparisons: 85 types, 735 cells right, 18 lossy as declared, 0 wrong, 0 refused`. */
function formatMatrixConclusion(report: MatrixReport): string {
  const { comparisons, differences, cells, types, missing } = computeMatrixTotals(report)
  const counted = [
    `${pluralize(types, 'type')}${missing > 0 ? ` and ${formatCount(missing)} unsupported` : ''}`,
    `${formatCount(cells.right)} cells right`,
    `${formatCount(cells.lossy)} lossy as declared`,
    `${formatCount(cells.wrong)} wrong`,
    `${formatCount(cells.refused)} rejected`,
  ]
  const end = report.ended === undefined ? '' : `. The probe ended early: ${report.ended}`
  return `${pluralize(differences, 'difference')} in ${pluralize(comparisons, 'cell comparison')}: ${counted.join(', ')}${end}`
}

const TYPE_WIDTH = 34
const OID_WIDTH = 6

function formatMatrixTable(rows: readonly MatrixRow[], paint: Paint): readonly string[] {
  const line = (type: string, oid: string, signs: readonly string[]) => {
    const groups = [0, 3, 6, 9].map((at) => signs.slice(at, at + 3).join(' '))
    const name = clip(escapeInvisible(type), TYPE_WIDTH - 2)
    const gap = ' '.repeat(TYPE_WIDTH - Array.from(name).length)
    return `${name}${gap}${oid.padEnd(OID_WIDTH)} ${groups.join('   ')}`
  }
  const indent = ' '.repeat(TYPE_WIDTH + OID_WIDTH + 1)
  const heads = [
    `${indent}result            parameter`,
    `${indent}text    binary    text    binary`,
    line('type', 'oid', TRANSFER_METHODS.map(abbreviateProtocolMode)),
  ]
  const sign = (state: CellState) => paint(TONES[state], SIGNS[state])
  const legend = STATES.map((state) => `${sign(state)} ${LEGEND[state]}`)
  return [
    ...heads.map((head) => paint('soft', head)),
    ...rows.map(({ type, oid, cells }) =>
      line(
        type,
        String(oid ?? ''),
        cells.map((cell) => sign(classifyMatrixCell(cell))),
      ),
    ),
    '',
    [...legend, paint('soft', DELIVERIES)].join('   '),
  ]
}

function abbreviateProtocolMode({ delivery }: (typeof TRANSFER_METHODS)[number]): string {
  return delivery === 'prepared' ? 'n' : (delivery[0] as string)
}

function renderMatrixTable(rows: readonly MatrixRow[]): Html {
  const legend = STATES.map(
    (state) =>
      html`<span class="chip tone ${TONES[state]}">${SIGNS[state]} ${LEGEND[state]}</span> `,
  )
  return html`<p class="chips">${legend}<span class="chip">${DELIVERIES}</span></p>
<div class="scroll"><table class="matrix"><thead>
<tr><th colspan="2"></th><th colspan="6">result</th><th colspan="6">parameter</th></tr>
<tr><th colspan="2"></th><th colspan="3">text</th><th colspan="3">binary</th><th colspan="3">text</th>
<th colspan="3">binary</th></tr>
<tr><th scope="col">type</th><th class="n" scope="col">OID</th>
${TRANSFER_METHODS.map((way) => html`<th class="sign" scope="col">${abbreviateProtocolMode(way)}</th>`)}</tr></thead>
<tbody>
${rows.map(
  ({ type, oid, cells }) => html`<tr><th scope="row" class="type">${renderEscapedLine(type)}</th>
<td class="n">${oid ?? ''}</td>${cells.map(renderMatrixCell)}</tr>\n`,
)}</tbody></table></div>`
}

function renderMatrixCell(cell: MatrixCell): Html {
  const state = classifyMatrixCell(cell)
  const compared = pluralize(cell.same + cell.lossy + cell.wrong, 'value')
  const refused = cell.refused > 0 ? `, ${formatCount(cell.refused)} rejected` : ''
  const title = cell.notApplicable ?? `${LEGEND[state]}, ${compared} compared${refused}`
  return html`<td class="sign ${TONES[state]}" title="${cell.way}: ${title}">${SIGNS[state]}</td>`
}

export interface WrongValue extends WrongValueExample {
  readonly type: string
  readonly ways: readonly string[]
  /** The total number of wrong values across these transfer methods. */
  readonly count: number
}

const PER_TYPE_MAX = 4

/** Lists a report's wrong values. A value that is wrong with several transfer methods is listed once. */
export function listWrongValues({ rows }: Pick<MatrixReport, 'rows'>): readonly WrongValue[] {
  return rows.flatMap(({ type, cells }) => {
    const found = new Map<string, WrongValue>()
    for (const { way, examples, wrong } of cells) {
      // Use only the first example of each method, because the others are probably similar.
      const [example] = examples
      if (!example) continue
      const key = JSON.stringify([example.reference, example.subject])
      const before = found.get(key) ?? { ...example, type, ways: [], count: 0 }
      found.set(key, { ...before, ways: [...before.ways, way], count: before.count + wrong })
    }
    return [...found.values()].slice(0, PER_TYPE_MAX)
  })
}

function buildWrongValueFinding(wrong: WrongValue): ProbeFinding {
  const { type, ways, count, reference, subject, hex, statement } = wrong
  const details = [formatMethods(ways), pluralize(count, 'wrong value')]
  const facts = [['bytes', hex]] as const
  const answers = { reference, subject, run: statement }
  return { tone: 'fail', mark: '✗', title: type, details, facts, ...answers }
}

function listRejections({ type, cells }: MatrixRow): readonly (readonly string[])[] {
  const waysOf = new Map<string, string[]>()
  for (const cell of cells) {
    if (cell.refused === 0) continue
    const all = cell.same + cell.lossy + cell.wrong + cell.refused
    const count = classifyMatrixCell(cell) === 'refused' ? '' : `${cell.refused} of ${all} values: `
    const text = count + (cell.message ?? '')
    waysOf.getOrInsert(text, []).push(cell.way)
  }
  return [...waysOf].map(([text, ways]) => [type, formatMethods(ways), text])
}

function listTypesByLoss(rows: readonly MatrixRow[]): readonly (readonly string[])[] {
  const typesOf = new Map<string, Set<string>>()
  for (const { type, cells } of rows) {
    for (const { loss } of cells) if (loss) typesOf.getOrInsert(loss.because, new Set()).add(type)
  }
  return [...typesOf].map(([because, types]) => [`${because}: ${[...types].join(', ')}`])
}

/** Merges transfer method names with a common prefix: `result binary extended, named`. */
function formatMethods(ways: readonly string[]): string {
  const byKind = new Map<string, string[]>()
  for (const way of ways) {
    const at = way.lastIndexOf(' ')
    const kind = way.slice(0, at)
    byKind.getOrInsert(kind, []).push(way.slice(at + 1))
  }
  return [...byKind].map(([kind, deliveries]) => `${kind} ${deliveries.join(', ')}`).join('; ')
}
