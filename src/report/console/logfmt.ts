import { clip } from '../../core/clip.js'
import type { EventOf, EventType, RunEvent } from '../events.js'
import { formatDuration } from '../numbers.js'
import { escapeInvisible } from '../visible.js'

const SUMMARY_LENGTH_MAX = 300

type Pairs = Readonly<Record<string, string | number | undefined>>

/** One line of `key=value` pairs. A value that contains a space, a quote or an equals sign is quoted. */
export function formatLogfmt(pairs: Pairs): string {
  return Object.entries(pairs)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${quoteLogfmtValue(escapeInvisible(String(value)))}`)
    .join(' ')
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
