/** Recovers the code and facts of a mismatch that version 1 of the event log stored as sentences. */
import { firstLine } from '../core/clip.js'
import {
  type Anomaly,
  type AnyMismatch,
  isMismatchCode,
  type MismatchCode,
  type MismatchFacts,
} from '../core/mismatch-code.js'
import type { ObjectSummary } from '../core/symptom.js'
import { createLookupTable } from '../core/word-table.js'
import { parseOutcome, parseViolation } from './log-outcomes.js'

/** Adds what version 2 has. The facts that the mismatch already has are kept. */
export function migrateMismatch<T extends AnyMismatch>(mismatch: T): T {
  const { code = inferCode(mismatch), facts } = decodeMismatch(mismatch)
  const recovered = recoverFacts(mismatch, code, facts)
  const all = { ...recovered, ...facts }
  return { ...mismatch, ...(code && { code }), ...(Object.keys(all).length > 0 && { facts: all }) }
}

function recoverFacts(
  { mismatch, reference = '', subject = '', summary }: AnyMismatch,
  code: MismatchCode | undefined,
  facts: MismatchFacts,
): MismatchFacts {
  const [expected, actual] = [parseOutcome(reference), parseOutcome(subject)]
  const isState = code === 'wrong-final-state' || code === 'nodes-diverge'
  const type = code === 'wrong-value' && !facts.modes && readColumnType(reference, facts)
  const violation = mismatch === 'protocol' && parseViolation(facts.detail ?? summary)
  const shown = reference.replace(
    /^ROLLBACK, behind /,
    'ROLLBACK, because the transaction failed with ',
  )
  return {
    ...(shown !== reference && { sides: [shown, subject] }),
    ...((expected.kind !== 'other' || actual.kind !== 'other') && {
      outcomes: { expected, actual },
    }),
    ...(isState && {
      objects: { expected: parseObjects(reference), actual: parseObjects(subject) },
    }),
    ...(type && { type }),
    ...(violation && { violation }),
  }
}

const CODES_BY_KIND = createLookupTable<MismatchCode>({
  value: 'wrong-value',
  'row-count': 'wrong-row-count',
  'affected-rows': 'wrong-affected-rows',
  order: 'wrong-order',
  status: 'wrong-status',
})

function inferCode({
  mismatch = '',
  summary,
  reference,
  subject,
}: AnyMismatch): MismatchCode | undefined {
  if (mismatch === 'tag') return summary.startsWith('the command tag ') ? 'wrong-tag' : undefined
  if (mismatch !== 'outcome') return CODES_BY_KIND[mismatch]
  if (parseOutcome(subject ?? '').kind === 'error') return 'unexpected-error'
  return parseOutcome(reference ?? '').kind === 'error' ? 'missing-error' : undefined
}

const HEADING_LENGTH_MAX = 2_000

/** Reads the type of the first wrong cell from the heading of the reference's rows. */
function readColumnType(
  rows: string,
  { expectedRow = [], actualRow = [] }: MismatchFacts,
): string | undefined {
  const at = expectedRow.findIndex((cell, index) => cell !== actualRow[index])
  const column = firstLine(rows).split(' | ')[at] ?? ''
  if (column.length > HEADING_LENGTH_MAX) return undefined
  return /^(?:\w+|.*?\)) ([A-Z][A-Z_ ]*(?:\(.*\))?(?:\[\d*\])*)$/.exec(column)?.[1]
}

/** Reads one side of a final state: the node's name, then each `kind:name: description` with its rows. */
function parseObjects(side: string): readonly ObjectSummary[] {
  return side
    .split(/\n(?=[a-z ]+:.*: )/)
    .slice(1)
    .map((text) => {
      const [head = '', columns, ...extraRows] = text.split('\n| ')
      const [, kind = '', name = '', description = '', extraCount = '0'] =
        /^([^:]*):(.*?): (.*?)(?:, (\d+) only here)?$/s.exec(head) ?? []
      return {
        kind,
        name,
        description,
        extraCount: Number(extraCount),
        extraRows,
        columns: columns?.split(' | ') ?? [],
      }
    })
}

/** The code and facts of a mismatch. If it has no code, those that reports and triage need are recovered from its summary. */
function decodeMismatch(mismatch: AnyMismatch): Partial<Anomaly> & { facts: MismatchFacts } {
  const { code, facts = {} } = mismatch
  if (isMismatchCode(code)) return { code, facts }
  const [, snapshot, summary = mismatch.summary] = DIVERGENCE.exec(mismatch.summary) ?? []
  const found = decodeSummary({ ...mismatch, summary })
  const divergence = snapshot && { divergence: { snapshot: Number(snapshot), summary } }
  return { code: found?.code, facts: { ...found?.facts, ...divergence } }
}

const DIVERGENCE = /^at snapshot (\d+)(?!\d).*? it parts from its serial replay: (.*)$/s

/** Summaries of releases without codes, by kind of mismatch. Each named group is a fact. The first match wins. */
const SUMMARIES: readonly (readonly [kind: string, code: MismatchCode, pattern: RegExp])[] = [
  ['outcome', 'truncated-by-cancel', /^a cancelled query ends as if /],
  ['error-class', 'sqlstate-unsupported', /^SQLSTATE 0A000 says that a feature is not supported/],
  ['error-class', 'sqlstate-shared', /^one SQLSTATE stands for errors/],
  ['error-class', 'sqlstate-internal', /^SQLSTATE /],
  ['error-class', 'race-sqlstate', /has SQLSTATE (?<actual>\w+)/],
  ['error-class', 'race-sqlstate', /SQLSTATE /],
  ['error-class', 'unexpected-internal-error', /^(?<expected>\S+) became an internal error/],
  ['error-class', 'wrong-error-class', /^(?<expected>\S+) became \S+(?: or \S+)*$/],
  ['column-names', 'wrong-column-name', /^column /],
  ['type', 'lost-precision', /lost its precision$/],
  [
    'row-count',
    'wrong-row-count',
    /^the reference has (?<expected>\S+) rows?, the subject (?<actual>\S+)$/,
  ],
  [
    'status',
    'wrong-status',
    /^the transaction is (?<actual>\w+)(?:, where it should be (?<expected>\w+))?$/,
  ],
  ['lost-commit', 'lost-update', /^one of two transactions is overwritten /],
  ['crash', 'connect-failed', /^no session /],
  ['crash', 'outage-exit', /^the server ends under concurrent/],
  ['crash', 'outage-disconnect', /^the server closes every connection under/],
  [
    'crash',
    'outage-invalidated',
    /^an internal error invalidates the database under concurrent clients/,
  ],
  ['hang', 'outage-freeze', /^the server stops answering anybody/],
]

function decodeSummary(mismatch: AnyMismatch): Anomaly | undefined {
  const { mismatch: kind, summary } = mismatch
  if (kind === 'value') return decodeValue(mismatch)
  if (kind === 'protocol') return decodeProtocol(mismatch)
  if (kind === 'state' || kind === 'nodes') return decodeState(mismatch)
  for (const [ofKind, code, pattern] of SUMMARIES) {
    const match = ofKind === (kind ?? ofKind) && pattern.exec(summary)
    if (match) return { code, facts: { ...match.groups } }
  }
  return undefined
}

function decodeValue({ summary, reference = '', subject = '' }: AnyMismatch): Anomaly | undefined {
  if (subject.startsWith('no result set')) return { code: 'missing-result-set' }
  const [, twoWays, expected, actual] =
    /^(?=.*\)$)(sent in two ways, )?\((.*)\) became \((.*)\)$/s.exec(summary) ?? []
  if (expected === undefined || actual === undefined) return undefined
  const modes = [reference, subject].map((side) => /^(.+?), step \d/.exec(side)?.[1] ?? 'simple')
  const rows = { expectedRow: expected.split(' | '), actualRow: actual.split(' | ') }
  return { code: 'wrong-value', facts: { ...rows, ...(twoWays && { modes }) } }
}

function decodeProtocol({ summary, subject = '' }: AnyMismatch): Anomaly | undefined {
  if (subject === 'text' || subject === 'binary') {
    const isUnrequested = summary.startsWith('results come in binary')
    return {
      code: isUnrequested ? 'unrequested-binary' : 'misdescribed-format',
      facts: { actual: subject },
    }
  }
  if (!subject.includes('bytes ')) return undefined
  const detail = summary.replace(/^the endpoint broke the protocol: /, '')
  const [, name] = /; (\w+) is not answered$/.exec(subject) ?? []
  return { code: 'protocol-violation', facts: { detail, name } }
}

function decodeState({ mismatch, summary }: AnyMismatch): Anomaly | undefined {
  const [, variant, name, ...nodes] =
    /^([a-z ]+):(.*) differs between (\S+) and (\S+)$/s.exec(summary) ?? []
  if (variant === undefined) return undefined
  return {
    code: mismatch === 'nodes' ? 'nodes-diverge' : 'wrong-final-state',
    facts: { variant, name, nodes },
  }
}
