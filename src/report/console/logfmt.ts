import { clip } from '../../model/clip.js'
import type { EventOf, EventType, RunEvent } from '../events.js'
import { formatDuration, formatPercent } from '../numbers.js'
import { formatOnBothSuffix } from '../on-both.js'
import { escapeInvisible } from '../visible.js'

import type { LiveState } from './state.js'

const SUMMARY_LENGTH_MAX = 300

const NOW_LENGTH_MAX = 100

type Pairs = Readonly<Record<string, string | number | undefined>>

/** One line of `key=value` pairs. A value that contains a space, a quote or an equals sign is quoted. */
export function formatLogfmt(pairs: Pairs): string {
  return Object.entries(pairs)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${quoteLogfmtValue(escapeInvisible(String(value)))}`)
    .join(' ')
}

export function formatProgressLine(state: LiveState, elapsedMs: number): string {
  const notSeenAgain = [...state.findings.values()].filter((one) => one === 'unconfirmed').length
  return formatLogfmt({
    t: joinNumberAndUnit(formatDuration(elapsedMs)),
    cases: state.cases,
    statements: state.statements,
    client_statements: state.clientStatements || undefined,
    [`executed${formatOnBothSuffix(state, '_on_both')}`]: joinNumberAndUnit(
      formatPercent(state.executedOnBoth, state.statements),
    ),
    features: state.features,
    findings: state.findings.size - notSeenAgain,
    not_seen_again: notSeenAgain || undefined,
    inconclusive: state.inconclusive,
    now: state.within === undefined ? undefined : clip(state.within, NOW_LENGTH_MAX),
  })
}

export function formatEventLine(event: RunEvent): string | undefined {
  const pairsOf = SHOWN[event.type] as ((shown: RunEvent) => Pairs | undefined) | undefined
  const pairs = pairsOf?.(event)
  return (
    pairs &&
    formatLogfmt({ t: joinNumberAndUnit(formatDuration(event.t)), event: event.type, ...pairs })
  )
}

const SHOWN: { readonly [T in EventType]?: (event: EventOf<T>) => Pairs | undefined } = {
  'run-started': ({ run, seed, workloads }) => ({ run, seed, workloads: workloads.join(',') }),
  'target-described': ({ role, facts }) => ({ role, name: facts.name, version: facts.version }),
  'mismatch-seen': buildMismatchFields,
  'finding-opened': buildMismatchFields,
  'finding-confirmed': ({ finding, times, of }) => ({ finding, times: `${times}/${of}` }),
  'finding-reduced': ({ finding, stepsBefore, stepsAfter }) => ({
    finding,
    steps: `${stepsBefore}->${stepsAfter}`,
  }),
  'finding-closed': ({ finding, id, status }) => ({ finding, id, status }),
  'version-change': ({ count, what, because }) => ({ count, what, because }),
  incident: ({ kind, target, detail }) => ({ kind, target, detail }),
  'target-lost': ({ target, reason }) => ({ target, reason }),
  canary: ({ caught }) => ({ caught: caught ? 'yes' : 'no' }),
  'run-finished': ({ exitCode: exit, reason }) => ({ exit, reason }),
  'case-not-run': ({ workload, line, because }) => ({ case: workload, line, because }),
  'known-matched': ({ name, issue, workload, index }) => ({ known: name, issue, workload, index }),
  'known-listed': ({ known }) => (known.length > 0 ? { known: known.length } : undefined),
}

function buildMismatchFields(event: EventOf<'mismatch-seen' | 'finding-opened'>): Pairs {
  const { workload, index, oracle, mismatch } = event
  const line = 'line' in event ? event.line : undefined
  const summary = clip(mismatch.summary, SUMMARY_LENGTH_MAX)
  return { workload, index, line, oracle, kind: mismatch.mismatch, summary }
}

/** Joins a number and its unit: `3.2 s` becomes `3.2s`. */
function joinNumberAndUnit(text: string): string {
  return text.replace(' ', '')
}

function quoteLogfmtValue(text: string): string {
  return /[\s"=]/.test(text) || text === '' ? JSON.stringify(text) : text
}
