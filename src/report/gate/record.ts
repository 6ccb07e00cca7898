import * as z from 'zod'
import { UsageError } from '../../core/errors.js'
import { decodeText } from '../../core/files/decode-text.js'
import { describeReadError, readBytes } from '../../core/files/read-bytes.js'
import { LAUNCHER } from '../../core/launcher.js'
import { shortHash } from '../../core/short-hash.js'
import { sumBy } from '../case-tables.js'
import { EVENTS_FILE } from '../event-log.js'
import { factsSchema, type RunEvent } from '../events.js'
import { describeExternalBlame, listFailingWithDuplicates } from '../findings.js'
import { buildTitle } from '../headline/headline.js'
import { isSkipNote } from '../note.js'
import { readEvents } from '../read-events.js'
import { listRemarks } from '../remarks.js'
import { eventsOfType, summarizeRun } from '../summary.js'
import { formatUnrepaired } from '../unrepaired.js'

const SCHEMA = 'goldeneye.gate/1'
/** Increment this when skip reasons are reworded. Gates compare them as text only within one version. */
const WORDING = 2
/** A record names every case and every test of its commands. */
const RECORD_BYTES_MAX = 256 * 1024 * 1024
const count = z.number().int().nonnegative()
const texts = z.array(z.string()).readonly()

const caseSchema = z.object({
  name: z.string(),
  executedOnBoth: count,
  plan: z.string().optional(),
  answers: z.string().optional(),
  states: texts.default([]),
})

/** A gate's summary of one run's event log. */
const runSchema = z.object({
  /** The run's folder, relative to gate.json. */
  folder: z.string(),
  seed: z.string(),
  reference: factsSchema.optional(),
  subject: factsSchema.optional(),
  statements: count,
  executedOnBoth: count,
  clientStatements: count,
  faults: count,
  /** The findings that fail the run. `alsoAs` lists aliases by which a later gate may know a finding. */
  findings: z
    .array(z.object({ id: z.string(), title: z.string(), alsoAs: texts.optional() }))
    .readonly(),
  /** Unsupported features, and cases and oracles that could not be used. */
  refused: texts,
  /** Unresolved issues: lost targets, untriaged mismatches and known differences. */
  open: texts,
  /** Digests over all cases. They are equal if two runs behaved identically. */
  hashes: z.object({ plans: z.string(), answers: z.string(), states: z.string() }),
  /** The cases after which the nodes of the subject held different data. */
  unequalNodes: texts,
  cases: z.array(caseSchema).readonly(),
})

/** The test names in a JUnit file, by result. */
const testsSchema = z.object({
  passed: texts,
  skipped: texts,
  failed: z.array(z.object({ name: z.string(), message: z.string() })).readonly(),
})

/** The evidence from a shell command. Secrets are masked in all of it. */
const shellSchema = z.object({
  /** The value of GOLDENEYE_SEED in the command's environment. */
  seed: z.string(),
  /** The process's own exit code. Missing if a signal ended it, or if it could not be started. */
  exitCode: count.optional(),
  signal: z.string().optional(),
  /** Standard output and standard error. The middle of a long output is omitted. */
  output: z.string(),
  /** Has either `tests`, or the `problem` that made the file unusable. */
  junit: z
    .object({ file: z.string(), tests: testsSchema.optional(), problem: z.string().optional() })
    .optional(),
})

const commandSchema = z.object({
  /** The command line that repeats it, with targets and seed. */
  again: z.string(),
  /** Always one of goldeneye's exit codes, even for a shell command. */
  exitCode: count,
  elapsedMs: count,
  conclusion: z.string(),
  /** Missing if the command writes no reports. */
  run: runSchema.optional(),
  shell: shellSchema.optional(),
})

const gateSchema = z.object({
  schema: z.literal(SCHEMA),
  tool: z.string(),
  gitSha: z.string().optional(),
  /** The version of the sentences in `refused`. */
  wording: count.default(1),
  platform: z.string(),
  startedAt: z.string(),
  elapsedMs: count,
  /** The output of each target's image command. */
  images: z.record(z.string(), z.string()),
  groups: z
    .array(z.object({ name: z.string(), exitCode: count, commands: z.array(commandSchema) }))
    .readonly(),
})

export type GateRecord = z.output<typeof gateSchema>
export type GateGroup = GateRecord['groups'][number]
export type GateCommand = GateGroup['commands'][number]
export type GateRun = z.output<typeof runSchema>
export type ShellEvidence = z.output<typeof shellSchema>
export type TestResults = z.output<typeof testsSchema>

export function buildGateRecord(facts: Omit<GateRecord, 'schema' | 'wording'>): GateRecord {
  return { schema: SCHEMA, wording: WORDING, ...facts }
}

/** Reads a gate.json. Throws UsageError if the file is not a gate record. */
export function readGate(file: string): GateRecord {
  try {
    return gateSchema.parse(JSON.parse(decodeText(readBytes(file, RECORD_BYTES_MAX), file)))
  } catch (error) {
    if (error instanceof UsageError) throw error
    const isRead = error instanceof SyntaxError || error instanceof z.ZodError
    throw new UsageError(
      `${file} is not a gate record${isRead ? '' : `: ${describeReadError(error)}`}`,
      `pass the gate.json from an earlier run of ${LAUNCHER} gate`,
    )
  }
}

const REFUSED = ['Cannot be run', 'Skipped', 'Not executed']
const OPEN = ['Unreachable', 'Untriaged mismatches', 'Inconclusive', 'Known differences']

/** Builds a run's gate summary from its event log. `name` is the name of its folder. */
export function summarizeGateRun(folder: string, name: string) {
  const events = readEvents(`${folder}/${EVENTS_FILE}`)
  const summary = summarizeRun(events)
  const { started, totals, conclusion, reference, subject, findings } = summary
  const cases = listFinishedCases(events)
  const remarks = listRemarks(summary)
  const linesOf = (titles: readonly string[]) =>
    remarks.filter(({ title }) => titles.includes(title)).flatMap(({ lines }) => lines)
  const leftOut = summary.incidents.filter(isSkipNote).map(({ detail }) => detail)
  const elsewhere = findings.flatMap((one) => {
    const why = one.cause === undefined && describeExternalBlame(one)
    return why ? `${one.id}: ${buildTitle(one)} (${why})` : []
  })
  const run: GateRun = {
    folder: name,
    seed: started.seed,
    reference,
    subject,
    ...totals,
    faults:
      summary.faultSteps.filter(({ because }) => !because).length +
      sumBy(
        summary.faults,
        ({ faults }) => faults.filter((one) => !one.because && one.action !== 'repair').length,
      ),
    // Members are listed separately, or an old finding would hide a new one in its group.
    findings: listFailingWithDuplicates(findings).map((one) => ({
      id: one.id,
      title: buildTitle(one),
      alsoAs: one.answers,
    })),
    refused: [...leftOut, ...linesOf(REFUSED)],
    open: [...summary.unrepaired.map(formatUnrepaired), ...linesOf(OPEN), ...elsewhere],
    hashes: {
      plans: hashCases(cases, ({ plan }) => plan),
      answers: hashCases(cases, ({ answers }) => answers),
      states: hashCases(cases, ({ states }) => states.join()),
    },
    unequalNodes: cases.flatMap(({ name: one, states }) => (states.length > 1 ? [one] : [])),
    cases,
  }
  return { run: runSchema.parse(run), conclusion }
}

const DIGITS = 16

/** Sorts before hashing, because concurrent cases may finish in any order. */
function hashCases(cases: Cases, part: (one: Cases[number]) => string | undefined): string {
  const lines = cases.map((one) => `${one.name} ${part(one) ?? ''}`).sort()
  return shortHash(lines.join('\n'), DIGITS)
}

type Cases = GateRun['cases']

function listFinishedCases(events: readonly RunEvent[]): Cases {
  return eventsOfType(events, 'case-finished').map(
    ({ workload, index, executedOnBoth, hashes }) => ({
      name: `${workload} #${index}`,
      executedOnBoth,
      states: [],
      ...hashes,
    }),
  )
}
