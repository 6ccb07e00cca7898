import * as z from 'zod'
import { isAboutSkipping } from '../../compat/findings.js'
import { whyUnreadable } from '../../files/read-bytes.js'
import { readTextFile } from '../../files/read-text.js'
import { UsageError } from '../../model/errors.js'
import { shortHash } from '../../model/short-hash.js'
import { sum } from '../case-tables.js'
import { EVENTS_FILE } from '../event-log.js'
import { factsSchema, type RunEvent } from '../events.js'
import { elsewhereText, isCounted, otherNames } from '../findings.js'
import { readEvents } from '../read-events.js'
import { remarksOf } from '../remarks.js'
import { of, summarize } from '../summary.js'
import { formatUnrepaired } from '../unrepaired.js'
import { titleOf } from '../words.js'

const SCHEMA = 'goldeneye.gate/1'
const count = z.number().int().nonnegative()
const texts = z.array(z.string()).readonly()

const caseSchema = z.object({
  name: z.string(),
  executedOnBoth: count,
  plan: z.string().optional(),
  answers: z.string().optional(),
  states: texts.default([]),
})

/** What the event log of a run says for a gate. */
const runSchema = z.object({
  /** Beside this file. */
  folder: z.string(),
  seed: z.string(),
  reference: factsSchema.optional(),
  subject: factsSchema.optional(),
  statements: count,
  executedOnBoth: count,
  clientStatements: count,
  faults: count,
  /** Those that count. `alsoAs`: by what else the next gate knows one. */
  findings: z
    .array(z.object({ id: z.string(), title: z.string(), alsoAs: texts.optional() }))
    .readonly(),
  /** What the endpoint refuses, and cases and oracles that could not be used. */
  refused: texts,
  /** What else nobody knows: lost targets, mismatches that were not followed up, accepted differences. */
  open: texts,
  /** Of all cases together: equal where everything was the same. */
  hashes: z.object({ plans: z.string(), answers: z.string(), states: z.string() }),
  /** The cases after which the nodes of the subject held different data. */
  unequalNodes: texts,
  cases: z.array(caseSchema).readonly(),
})

const commandSchema = z.object({
  /** As it can be typed again, with its targets and its seed. */
  again: z.string(),
  exitCode: count,
  elapsedMs: count,
  conclusion: z.string(),
  /** Missing where a command writes no reports. */
  run: runSchema.optional(),
})

const gateSchema = z.object({
  schema: z.literal(SCHEMA),
  tool: z.string(),
  platform: z.string(),
  startedAt: z.string(),
  elapsedMs: count,
  /** What the commands of the targets have printed. */
  images: z.record(z.string(), z.string()),
  groups: z
    .array(z.object({ name: z.string(), exitCode: count, commands: z.array(commandSchema) }))
    .readonly(),
})

export type GateRecord = z.output<typeof gateSchema>
export type GateGroup = GateRecord['groups'][number]
export type GateCommand = GateGroup['commands'][number]
export type GateRun = z.output<typeof runSchema>

export function gateRecord(facts: Omit<GateRecord, 'schema'>): GateRecord {
  return { schema: SCHEMA, ...facts }
}

/** Throws UsageError where a file is no record of a gate. */
export function readGate(file: string): GateRecord {
  try {
    return gateSchema.parse(JSON.parse(readTextFile(file)))
  } catch (error) {
    if (error instanceof UsageError) throw error
    const isRead = error instanceof SyntaxError || error instanceof z.ZodError
    throw new UsageError(
      `${file} is not what a gate has written${isRead ? '' : `: ${whyUnreadable(error)}`}`,
      'give the gate.json of an earlier npx --no-install goldeneye gate',
    )
  }
}

const REFUSED = ['Cannot be run', 'Left out', 'Not executed']
const OPEN = [
  ...['Lost', 'Mismatches that were not followed up', 'Inconclusive', 'Known differences'],
]

/** Reads it from the event log of a run alone. `name`: that of its folder. */
export function gateRun(folder: string, name: string) {
  const events = readEvents(`${folder}/${EVENTS_FILE}`)
  const summary = summarize(events)
  const { started, totals, conclusion, reference, subject, findings } = summary
  const cases = casesIn(events)
  const remarks = remarksOf(summary)
  const linesOf = (titles: readonly string[]) =>
    remarks.filter(({ title }) => titles.includes(title)).flatMap(({ lines }) => lines)
  const leftOut = summary.incidents.flatMap(({ detail }) =>
    isAboutSkipping(detail) ? [detail] : [],
  )
  const elsewhere = findings.flatMap((one) => {
    const why = one.cause === undefined && elsewhereText(one)
    return why ? `${one.id}: ${titleOf(one)} (${why})` : []
  })
  const run: GateRun = {
    folder: name,
    seed: started.seed,
    reference,
    subject,
    ...totals,
    faults: sum(
      summary.faults,
      ({ faults }) => faults.filter((one) => !one.because && one.action !== 'repair').length,
    ),
    findings: findings
      .filter(isCounted)
      .map((one) => ({ id: one.id, title: titleOf(one), alsoAs: otherNames(one, findings) })),
    refused: [...leftOut, ...linesOf(REFUSED)],
    open: [...summary.unrepaired.map(formatUnrepaired), ...linesOf(OPEN), ...elsewhere],
    hashes: {
      plans: digestOf(cases, ({ plan }) => plan),
      answers: digestOf(cases, ({ answers }) => answers),
      states: digestOf(cases, ({ states }) => states.join()),
    },
    unequalNodes: cases.flatMap(({ name: one, states }) => (states.length > 1 ? [one] : [])),
    cases,
  }
  return { run: runSchema.parse(run), conclusion }
}

const DIGITS = 16

/** Cases that run at the same time may end in another order. */
function digestOf(cases: Cases, part: (one: Cases[number]) => string | undefined): string {
  const lines = cases.map((one) => `${one.name} ${part(one) ?? ''}`).sort()
  return shortHash(lines.join('\n'), DIGITS)
}

type Cases = GateRun['cases']

function casesIn(events: readonly RunEvent[]): Cases {
  return of(events, 'case-finished').map(({ workload, index, executedOnBoth, hashes }) => ({
    name: `${workload} #${index}`,
    executedOnBoth,
    states: [],
    ...hashes,
  }))
}
