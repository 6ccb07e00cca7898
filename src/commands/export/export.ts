import { basename } from 'node:path'
import { encodeBlob } from '../../cases/blob.js'
import { printVerifiedCase } from '../../cases/case-file.js'
import { exportScript, listScriptLimits } from '../../cases/export/script.js'
import type { ReferenceAnswers } from '../../cases/export/shared.js'
import { exportSql } from '../../cases/export/sql.js'
import { exportTest } from '../../cases/export/test.js'
import { getCaseDisplayName } from '../../cases/import/load.js'
import { listTargetFlags, type TargetFlags } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { clock, nextScope } from '../../config/surroundings.js'
import type { Case } from '../../core/case.js'
import { UsageError, unreachable } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { refuseToOverwrite, writeNewFile } from '../../core/files/new-files.js'
import { LAUNCHER } from '../../core/launcher.js'
import { usesSecondLogin } from '../../core/tenants.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { findFirstMismatch, type Trial } from '../../execute/both-sides/trial.js'
import { EVENT_VERSION, eventSchema } from '../../report/events.js'
import { createMasker, maskDeep } from '../../report/mask.js'
import { summarizeRun } from '../../report/summary.js'
import { writeCaseText } from '../../report/terminal/guard.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { renderFindingMarkdown } from '../../report/writers/markdown.js'
import { type BothSides, withBothSides } from '../../runner/lifecycle/both-sides.js'
import { buildRunStartEvents } from '../../runner/lifecycle/run-record.js'
import { getAgreementMessage } from '../../targets/absent.js'
import { investigateMismatch } from '../../triage/confirm/investigate.js'
import { collectReferenceResults } from '../../triage/explain/reference-answers.js'
import { buildFindingEvents } from '../../triage/group/finding-events.js'
import {
  applyAnonymiseFlag,
  checkAnonymise,
  formatKeptValues,
} from '../shared/inputs/anonymised.js'
import { loadSingleCase, readFindingRecord } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'

export type ExportFlags = CommandOptions<'export'>

type ExportFormat = 'case' | 'sql' | 'test' | 'script' | 'issue' | 'blob'

type ExportRequest = Awaited<ReturnType<typeof resolveExportRequest>>

/**
 * `goldeneye export <case>`. Returns 3 if the anonymized case behaves differently, or if there is
 * no mismatch to report.
 */
export async function exportCase(word: string, flags: ExportFlags): Promise<number> {
  const target = flags.output === undefined ? undefined : { path: flags.output, flag: '--output' }
  if (target) refuseToOverwrite([target])
  const request = await resolveExportRequest(word, flags)
  const { whole, exitCode } = await anonymiseIfRequested(request)
  const text = await renderExport({ ...request, case: whole })
  if (text === undefined) return EXIT.inconclusive
  if (target) writeNewFile(target, text, false)
  else writeCaseText(text)
  return exitCode
}

async function resolveExportRequest(word: string, asked: ExportFlags) {
  const { anonymize } = asked
  const format = asked.format as ExportFormat
  checkAnonymise(anonymize)
  if (asked.check && anonymize === undefined)
    throw new UsageError('--check requires --anonymize', 'add --anonymize')
  const one = await loadSingleCase(word, { ...asked, anonymize: undefined })
  const { file, loaded } = one
  const { plan } = loaded.case
  if ((plan.clients || usesSecondLogin(plan)) && !LOSSLESS_FORMATS.has(format))
    throw new UsageError(
      `${file} has ${plan.clients ? 'concurrent clients' : 'two logins'}, which the ${format} format cannot express`,
      `export it as case or blob; ${LAUNCHER} replay runs it`,
    )
  const flags = { ...one.flags, anonymize }
  return { ...one, flags, format, name: deriveExportName(file, loaded.case), case: loaded.case }
}

/** The formats that can represent any case, including one with concurrent clients. */
const LOSSLESS_FORMATS: ReadonlySet<ExportFormat> = new Set(['case', 'blob', 'issue'])

function deriveExportName(file: string, { header }: Case): string {
  const stem = basename(getCaseDisplayName(file)).replace(/(?:\.case)?\.[^.]+$/, '')
  return header.finding ?? (stem === '' ? 'case' : stem)
}

/** Anonymizes the case if --anonymize is given, and reports on stderr which values were kept. */
async function anonymiseIfRequested(
  request: ExportRequest,
): Promise<{ readonly whole: Case; readonly exitCode: number }> {
  const { flags, case: whole } = request
  if (flags.anonymize === undefined) return { whole, exitCode: EXIT.agree }
  const say = (text: string | undefined) => void (text && printStderrLine(text))
  if (!flags.check) {
    const other = applyAnonymiseFlag(whole, flags.anonymize)
    say(formatKeptValues(other))
    return { whole: other.case, exitCode: EXIT.agree }
  }
  const checked = await anonymiseAndVerify(whole, flags.anonymize, request)
  say(formatKeptValues(checked.anonymised))
  say(checked.says)
  const exitCode = checked.isSame ? EXIT.agree : EXIT.inconclusive
  return { whole: checked.anonymised.case, exitCode }
}

async function renderExport(request: ExportRequest): Promise<string | undefined> {
  const { case: whole, name, format } = request
  const answers = () => runOnReferenceOnly(request)
  switch (format) {
    case 'case':
      return printVerifiedCase(whole)
    case 'blob':
      return `${encodeBlob(whole)}\n`
    case 'sql':
      return exportSql(whole)
    case 'test':
      return exportTest(whole, { name: `test/goldeneye/${name}`, answers: await answers() })
    case 'script':
      for (const limit of listScriptLimits(whole).slice(0, 1))
        printStderrLine(`warning: the script may not reproduce the case: ${limit}`)
      return exportScript(whole, { answers: await answers(), oids: await loadCommonOids() })
    case 'issue':
      return exportIssue(request)
    default:
      return unreachable(format)
  }
}

async function exportIssue(request: ExportRequest): Promise<string | undefined> {
  const { flags } = request
  // The run's record contains the original values, so it must not be used for an anonymized case.
  const file = flags.anonymize === undefined ? request.file : undefined
  const { text, because } = await buildIssueText({ ...request, file })
  if (text === undefined) printStderrLine(because)
  return text
}

async function loadCommonOids(): Promise<ReadonlyMap<string, readonly number[]>> {
  const { COMMON_TYPES, buildTypeSpellingMap: spellings } = await import(
    '../../values/types/profile-oids.js'
  )
  return new Map([...spellings(COMMON_TYPES)].map(([type, { oids }]) => [type, oids]))
}

function runOnReferenceOnly(request: ExportRequest): Promise<ReferenceAnswers> {
  const { specs, timeoutMs, case: whole } = request
  const { plan } = whole
  const subject = { kind: 'none', name: 'none' } as const
  const referenceOnly = { ...specs, subject, timeoutMs, isQuiet: true }
  return withBothSides(
    referenceOnly,
    async ({ opened: { sides }, investigation: { settings } }) => {
      const side = { scope: nextScope(), settings, oracles: [], profile: undefined }
      const history = await executeOnTarget(plan, sides.reference, side)
      return collectReferenceResults({ plan, reference: history }, sides.profile.unstable)
    },
  )
}

const ATTEMPTS_MAX = 5

/**
 * Retries anonymization until the case reproduces the same mismatch. Some mismatches depend on the
 * order or the sum of the values.
 */
function anonymiseAndVerify(
  whole: Case,
  flag: string | undefined,
  { specs, timeoutMs }: { readonly specs: SideSpecs; readonly timeoutMs: number },
) {
  return withBothSides({ ...specs, timeoutMs }, async ({ tryCase }) => {
    const shown = describeTrialResult(await tryCase(whole))
    let last = applyAnonymiseFlag(whole, flag)
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
      if (describeTrialResult(await tryCase(last.case)) === shown)
        return {
          anonymised: last,
          isSame: true,
          says: `the anonymized case has the same result: ${shown}`,
        }
      if (attempt < ATTEMPTS_MAX) last = applyAnonymiseFlag(whole, flag)
    }
    const says = `after ${ATTEMPTS_MAX} attempts, the anonymized case does not reproduce the original result: ${shown}`
    return { anonymised: last, isSame: false, says }
  })
}

function describeTrialResult(trial: Trial): string {
  const found = findFirstMismatch(trial)
  if (!found) return getAgreementMessage(trial.evidence.reference.target)
  const { stepIndex, mismatch } = found.mismatch
  const where = stepIndex === undefined ? 'at the end' : `in step ${stepIndex + 1}`
  return `${mismatch} mismatch ${where} (oracle ${found.oracle.name})`
}

interface IssueSource {
  readonly case: Case
  readonly name: string
  /** The case file, possibly in a finding's folder. Undefined if the case was changed after loading. */
  readonly file: string | undefined
  readonly flags: TargetFlags
  readonly specs: SideSpecs
  readonly timeoutMs: number
}

/** Builds the issue text from the run's record. If there is no record, first runs the case on both sides. */
async function buildIssueText(
  source: IssueSource,
): Promise<{ readonly text: string | undefined; readonly because: string }> {
  const record = source.file === undefined ? undefined : readFindingRecord(source.file)
  if (record)
    return { text: renderFindingMarkdown(record.finding, record.run, undefined), because: '' }
  return withBothSides({ ...source.specs, timeoutMs: source.timeoutMs }, (both) =>
    buildIssueFromTrial(source, both),
  )
}

async function buildIssueFromTrial(source: IssueSource, both: BothSides) {
  const { opened, investigation } = both
  const trial = await both.tryCase(source.case)
  const found = findFirstMismatch(trial)
  const none = (because: string) => ({ text: undefined, because: `${source.name}: ${because}` })
  if (!found)
    return none(
      `${getAgreementMessage(opened.sides.reference.facts)}, so there is nothing to report`,
    )
  const { header } = source.case
  const conclusion = await investigateMismatch(
    { trial, ...found },
    header.from,
    opened.sides,
    investigation,
  )
  if (conclusion.kind === 'doubtful') return none(conclusion.because)
  const { types } = opened.sides.profile
  const where = { workload: source.name, index: 0, types }
  const mask = createMasker(opened.secrets)
  const run = {
    run: 'export',
    name: 'export',
    seed: '0',
    config: {},
    oracles: [],
    budget: {},
    startedAt: new Date(clock.nowMs()).toISOString(),
    workloads: [source.name],
    targetFlags: [...listTargetFlags(source.flags)],
  }
  const { reference, subject } = opened.sides
  const bodies = [
    ...buildRunStartEvents(run, { reference: reference.facts, subject: subject.facts }),
    ...buildFindingEvents(
      { ...conclusion, case: { ...source.case, header: conclusion.case.header } },
      'F1',
      where,
    ),
  ]
  const events = bodies.map((body, seq) =>
    eventSchema.parse(maskDeep({ v: EVENT_VERSION, seq, t: 0, ...body }, mask)),
  )
  const summary = summarizeRun(events)
  const [finding] = summary.findings
  return { text: finding && renderFindingMarkdown(finding, summary, undefined), because: '' }
}
