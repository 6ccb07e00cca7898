import { FEATURE_KINDS } from '../../../../workloads/smoke/examples/feature.js'
import type { Paint, TextColour } from '../../../report/console/paint.js'
import {
  renderCard,
  renderCollapsible,
  renderEscapedLine,
  renderSection,
  renderTable,
} from '../../../report/html/parts.js'
import { type HtmlFragment, html } from '../../../report/html/template.js'
import { formatCount, pluralize } from '../../../report/numbers.js'
import { type ProbeDocument, type ProbeFinding, probeVerdict } from '../document.js'
import {
  BEHAVIOUR_LABELS,
  BEHAVIOURS,
  type ContractReport,
  countBehaviours,
  type FeatureBehaviour,
  type FeatureResult,
} from './report.js'

const TONES: Readonly<Record<FeatureBehaviour, TextColour>> = {
  same: 'ok',
  differs: 'fail',
  refused: 'info',
  'refused badly': 'fail',
  'not asked': 'soft',
}

const HEADS = BEHAVIOURS.map((behaviour) => BEHAVIOUR_LABELS[behaviour])

/** The behaviors that the report explains, most severe first. */
const EXPLAINED = ['refused badly', 'differs', 'refused', 'not asked'] as const

export function buildContractDocument(report: ContractReport): ProbeDocument {
  const { features } = report
  const kinds = FEATURE_KINDS.flatMap((kind) => {
    const all = features.filter((one) => one.kind === kind)
    return all.length === 0 ? [] : [{ kind, all }]
  })
  const rows = kinds.map(({ kind, all }) => {
    const counts = countBehaviours(all)
    return [kind, ...BEHAVIOURS.map((behaviour) => formatCount(counts[behaviour]))]
  })
  const counts = countBehaviours(features)
  return {
    header: report,
    about: 'SQL contract',
    settings: [],
    table: {
      lines: (_: Paint) => [['', ...HEADS], ...rows].map(formatCountsRow),
      html: renderTable({ heads: ['', ...HEADS], rows, numbers: HEADS }),
    },
    findings: EXPLAINED.flatMap((behaviour) =>
      groupIntoFindings(features.filter((one) => one.behaviour === behaviour)),
    ),
    lists: [],
    more: renderSection(
      'Every feature',
      renderCard(kinds.map(({ kind, all }) => renderFeatureList(kind, all))),
    ),
    verdict: probeVerdict(counts.differs + counts['refused badly'], report.ended),
    conclusion: formatContractConclusion(report),
  }
}

export function formatContractJson(report: ContractReport): string {
  const { features, ...rest } = report
  const all = {
    ...rest,
    conclusion: formatContractConclusion(report),
    counts: countBehaviours(features),
    features,
  }
  return `${JSON.stringify(all, null, 2)}\n`
}

/** Example: `1 180 of 1 240 features behave the same: 12 differ, 40 rejected, 2 unclean rejections; 6 not tested`. */
function formatContractConclusion({ features, ended }: ContractReport): string {
  const counts = countBehaviours(features)
  const unasked = counts['not asked']
  const differences = [
    `${formatCount(counts.differs)} ${counts.differs === 1 ? 'differs' : 'differ'}`,
    `${formatCount(counts.refused)} rejected`,
    pluralize(counts['refused badly'], 'unclean rejection'),
  ]
  const asked = pluralize(features.length - unasked, 'feature')
  const rest = `${formatCount(unasked)} not tested`
  const end = ended === undefined ? '' : `. The probe ended early: ${ended}`
  return `${formatCount(counts.same)} of ${asked} behave the same: ${differences.join(', ')}; ${rest}${end}`
}

const KIND_WIDTH = 16

function formatCountsRow([kind = '', ...cells]: readonly string[]): string {
  const columns = cells.map((cell, at) => cell.padStart((HEADS[at] ?? '').length + 3))
  return kind.padEnd(KIND_WIDTH) + columns.join('')
}

function groupIntoFindings(features: readonly FeatureResult[]): readonly ProbeFinding[] {
  const groups = Map.groupBy(features, (one) =>
    [one.cause ?? one.because, one.error && generalizeErrorMessage(one.error, one.name)]
      .filter((text) => text !== undefined)
      .join(': '),
  )
  return [...groups]
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([title, group]) => {
      const { behaviour, error, reference, subject, example } = group[0] as FeatureResult
      const names = FEATURE_KINDS.map((kind) => {
        const all = group.filter((one) => one.kind === kind).map(({ name }) => name)
        return [kind, all.length === 0 ? undefined : all.join(', ')] as const
      })
      return {
        tone: TONES[behaviour],
        mark: BEHAVIOUR_LABELS[behaviour],
        title,
        details: [pluralize(group.length, 'feature')],
        facts: [...names, ['error', error]],
        reference,
        subject,
        run: example,
      }
    })
}

/** Generalizes an error message by masking quoted names, values, calls and the feature's own name. */
function generalizeErrorMessage(error: string, name: string): string {
  const shape = error
    .replaceAll(/"[^"]*"|'[^']*'|`[^`]*`/g, '…')
    .replace(/^([^{]*)\{.*\}/s, '$1…')
    .replaceAll(/\b[\w.]*\([^()]*(?:\([^()]*\)[^()]*)*\)/g, '…')
  return /^\w+$/.test(name) ? shape.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), '…') : shape
}

function renderFeatureList(kind: string, features: readonly FeatureResult[]): HtmlFragment {
  const rows = features.map(({ name, behaviour, example, because, error }) => [
    renderEscapedLine(name),
    html`<span class="chip tone ${TONES[behaviour]}">${BEHAVIOUR_LABELS[behaviour]}</span>`,
    example !== undefined && html`<code>${renderEscapedLine(example)}</code>`,
    renderEscapedLine([because, error].filter((text) => text !== undefined).join(': ')),
  ])
  const heads = ['feature', 'behavior', 'example', 'details']
  return renderCollapsible(pluralize(rows.length, kind), renderTable({ heads, rows }))
}
