import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { printVerifiedCase } from '../../cases/case-file.js'
import { questionIn } from '../../compare/oracle-query-header.js'
import { createOptionReader } from '../../config/options/resolve.js'
import { resolveReportsFolder } from '../../config/settings.js'
import { clock } from '../../config/surroundings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import type { Case } from '../../core/case.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { refuseToOverwrite, writeNewFile } from '../../core/files/new-files.js'
import { statementsOf } from '../../core/plan.js'
import { findFirstMismatch, type JudgedMismatch } from '../../execute/both-sides/trial.js'
import { explainUnparsableCase } from '../../execute/both-sides/unreadable.js'
import { type CommandResult, maskResult } from '../../report/command-result.js'
import { formatFailure } from '../../report/input/input-summary.js'
import { createMasker } from '../../report/mask.js'
import { formatDuration } from '../../report/numbers.js'
import { writeCaseText } from '../../report/terminal/guard.js'
import { createPrinter } from '../../report/terminal/printer.js'
import { escapeInvisible } from '../../report/visible.js'
import { isAgreeing } from '../../runner/cases/run-case.js'
import { findExclusiveAccessReason } from '../../runner/exclusive-access.js'
import { accountForCase } from '../../runner/input/input-ledger.js'
import { StepResults } from '../../runner/input/step-results.js'
import { type BothSides, useBothSides } from '../../runner/lifecycle/both-sides.js'
import { runToResult } from '../../runner/lifecycle/interrupt.js'
import type { OpenedSides } from '../../runner/open-targets/sides.js'
import { selectOracles } from '../../runner/registry.js'
import { getAgreementMessage } from '../../targets/absent.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import { stripUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import { FindingBudget, RESERVES } from '../../triage/confirm/budget.js'
import { FLAKY_RUNS } from '../../triage/confirm/confirm.js'
import { investigateMismatch } from '../../triage/confirm/investigate.js'
import type {
  Investigation,
  InvestigationResult,
  ShrinkOptions,
} from '../../triage/confirm/investigation.js'
import { type IsolatedMismatch, isolateDifference } from '../../triage/confirm/isolate.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { findUpstreamBugs } from '../../triage/excuse/upstream.js'
import { attachWrongWrite } from '../../triage/explain/wrong-write.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import type { Finding } from '../../triage/group/finding.js'
import { findRecordedMismatch } from '../../triage/group/unreduced.js'
import type { FoundMismatch } from '../../triage/key/culprit.js'
import { hashCandidatePlan } from '../../triage/reduce/plans/search.js'
import { serializeSignature } from '../../triage/reduce/signature.js'
import { loadSingleCase, requireSecrets } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'
import { findEarlyMismatch } from './early-mismatch.js'
import {
  formatCaseCommand,
  formatUnconfirmedReason,
  reduceProgress,
  resumeCommand,
  summarizeReduction,
} from './reduce-format.js'
import {
  openJournal,
  type ReduceJournal,
  startsFromWholeCase,
  validateJournalFile,
} from './reduce-journal.js'

const CONFIRM = 3
/** With more concurrent candidates, most of their runs are wasted. */
const WORKERS_MAX = 4
/**
 * The version in the journal key. Later releases resume these journals, so change it only if old
 * results would be wrong.
 */
const JOURNAL_KEY_VERSION = '0.1.0'
/** High enough that the time budget is the effective limit, because a user is waiting. */
const EXECUTIONS_MAX = 1_000_000

type ReduceRequest = Awaited<ReturnType<typeof resolveReduceRequest>>

export interface ReduceOutcome extends CommandResult {
  /** The mismatch with its reduced case. Undefined if there was nothing to reduce. */
  readonly finding?: Finding
}

/**
 * `goldeneye reduce <case>`: finds the minimal case that reproduces the same mismatch. The exit code
 * is 3 if there is none. Throws UsageError and TargetLost.
 */
export async function reduceInput(
  word: string,
  flags: CommandOptions<'reduce'>,
): Promise<ReduceOutcome> {
  const request = await resolveReduceRequest(word, flags)
  const { specs, timeoutMs, loaded } = request
  const oracles = selectOracles(flags.oracle ?? listQueryingOracles(loaded.case))
  const isQuiet = flags.quiet || flags.isSilent
  const options = { ...specs, timeoutMs, oracles, isQuiet, stopsItself: true }
  const reduce = async (both: BothSides): Promise<ReduceOutcome> => {
    const { sides, secrets } = both.opened
    const outcome = await reduceOn(both, request)
    return maskResult({ ...outcome, subject: sides.subject.facts.name }, createMasker(secrets))
  }
  const outcome = await runToResult((signal) => useBothSides(options, signal, reduce), flags)
  return { ...outcome, duration: formatDuration(clock.nowMs() - request.startedMs) }
}

async function resolveReduceRequest(word: string, flags: CommandOptions<'reduce'>) {
  const cores = Math.min(WORKERS_MAX, availableParallelism())
  const read = createOptionReader('reduce', flags)
  const request = {
    word,
    startedMs: clock.nowMs(),
    reduceBudgetMs: read('reduceBudget'),
    maxExecutions: read('maxExecutions') ?? EXECUTIONS_MAX,
    workers: read('workers') ?? cores,
    say: createPrinter(flags).progress,
  }
  if (flags.output !== undefined) refuseToOverwrite([{ path: flags.output, flag: '--output' }])
  if (flags.journal !== undefined) validateJournalFile(flags.journal)
  const one = await loadSingleCase(word, flags)
  const { plan } = one.loaded.case
  if (plan.clients)
    throw new UsageError(
      `${one.name} has concurrent clients, which cannot be reduced step by step`,
      `replay reduces the case if the order of their statements is enough to reproduce the difference: ${formatCaseCommand('replay', one.file, one.flags)}`,
    )
  if (plan.steps.length === 0)
    throw new UsageError(`${one.name} has no step to run`, 'its file says why it is skipped')
  requireSecrets(one.name, plan.steps, one.loaded.lines)
  return { ...one, ...request }
}

/**
 * The oracles whose check queries appear in the plan, if the case reproduces a finding of one of them.
 * Generated cases have such queries too, so the header may name another oracle. Empty means all.
 */
function listQueryingOracles({ header, plan }: Case): readonly string[] {
  const asked = statementsOf(plan).flatMap(({ sql }) => questionIn(sql)?.oracle ?? [])
  return header.oracle === undefined || asked.includes(header.oracle) ? [...new Set(asked)] : []
}

async function reduceOn(both: BothSides, request: ReduceRequest): Promise<ReduceOutcome> {
  const { opened, investigation } = both
  const { loaded, name, say } = request
  if (investigation.signal.aborted) return notReduced(`${name}: ${formatNotReproduced(0, '')}`)
  const first = await reproduceMismatch(request, both)
  if (typeof first === 'string') return notReduced(`${name}: ${first}`)
  const kept: KeptJournal = {}
  const target = await selectMismatch(first, loaded.case, both)
  const rerunBudget = new FindingBudget(request.reduceBudgetMs, clock.nowMs, request.startedMs)
  const how: Investigation = {
    ...investigation,
    nowMs: clock.nowMs,
    rerunBudget,
    oracles: target.oracles,
    confirm: CONFIRM,
    extraConfirmRuns: Math.max(FLAKY_RUNS, loaded.case.header.repeat ?? 0),
    reduceBudgetMs: request.reduceBudgetMs,
    grammar: duckdbGrammar,
    shrinking: await buildShrinkOptions(opened, request, kept),
    // `onProgress` already reports the size of the case.
    tell: (phase) => phase.startsWith('reducing') || say(phase),
  }
  const { sides } = opened
  const result = await investigateMismatch(target, loaded.case.header.from, sides, how)
  const traced =
    result.kind === 'finding'
      ? await attachWrongWrite(result, { sides, investigation: how })
      : result
  return saveReduction(traced, request, kept)
}

/** Selects the mismatch that the case's finding names, or else the first one. */
async function selectMismatch(
  first: FoundMismatch,
  saved: Case,
  { opened: { sides }, investigation }: BothSides,
): Promise<IsolatedMismatch> {
  const { all } = listCaseDifferences(first.trial, sides.profile)
  // `replay` would report the first part of a final state.
  const part = all.find((one) => one.data && one.oracle === first.oracle)
  const recorded =
    findRecordedMismatch(saved, first.trial, sides) ??
    (part && { difference: part, others: all, trial: first.trial })
  const isOnlyMismatch = recorded?.trial === first.trial && recorded.others.length === 1
  if (!recorded || isOnlyMismatch) return { ...first, oracles: investigation.oracles }
  return isolateDifference(recorded, { sides, known: new KnownDifferences([]), investigation })
}

/** Holds the journal, which is opened only if there is something to reduce. */
interface KeptJournal {
  journal?: ReduceJournal
}

async function buildShrinkOptions(
  opened: OpenedSides,
  request: ReduceRequest,
  kept: KeptJournal,
): Promise<ShrinkOptions> {
  const { say, maxExecutions, loaded, flags } = request
  // Concurrent candidates would see each other's changes to global state.
  const why = request.workers === 1 ? undefined : findExclusiveAccessReason(loaded.case.plan)
  if (why !== undefined) say(`this case cannot be reduced in parallel: ${why}`)
  return {
    maxExecutions,
    lanes: await opened.lanes(why === undefined ? request.workers : 1),
    // With --anonymize each run uses different values, so earlier results cannot be reused.
    ...(flags.anonymize === undefined && {
      keepsWholeCase: keepsWholeCase(opened, request),
      journal: (signature, stage) => {
        kept.journal ??= openReduceJournal(opened, request)
        return kept.journal.about(serializeSignature(signature) + (stage ?? ''))
      },
    }),
    onProgress: reduceProgress(say, clock.nowMs, request.startedMs),
  }
}

function locateJournal({ sides }: OpenedSides, { flags, specs, loaded }: ReduceRequest) {
  const key = hashCandidatePlan(loaded.case.plan)
  const identity = {
    tool: JOURNAL_KEY_VERSION,
    case: key,
    sides: [specs.reference, specs.subject].map(stripSpecPassword),
    versions: [sides.reference, sides.subject].map(({ facts }) => facts.version),
  }
  const file = flags.journal ?? join(resolveReportsFolder(flags), 'reductions', `${key}.ndjson`)
  return { file, identity }
}

function keepsWholeCase(opened: OpenedSides, request: ReduceRequest): boolean {
  const { file, identity } = locateJournal(opened, request)
  return startsFromWholeCase(file, identity)
}

function openReduceJournal(opened: OpenedSides, request: ReduceRequest): ReduceJournal {
  const { flags, say } = request
  const { file, identity } = locateJournal(opened, request)
  const mask = createMasker(opened.secrets)
  const journal = openJournal(file, identity, { isOwn: flags.journal === undefined, mask })
  if (journal.unused) say(`${file} is not used: ${journal.unused}`)
  if (journal.size > 0) say(`resuming from ${file}: ${journal.size} results are cached`)
  return journal
}

function stripSpecPassword(spec: TargetSpec): unknown {
  if (spec.kind === 'pg') return { ...spec, url: stripUrlSecrets(spec.url) }
  if (spec.kind !== 'ducklake' || spec.catalog === undefined) return spec
  return { ...spec, catalog: stripSpecPassword(spec.catalog) }
}

function notReduced(conclusion: string): ReduceOutcome {
  return { exitCode: EXIT.inconclusive, conclusion }
}

const BUDGET_GROWTH = 3

const NOT_STARTED =
  'the difference reproduces, but the reduction ended before it had a result; try a larger --reduce-budget'

function saveReduction(
  result: InvestigationResult,
  { word, name, loaded, flags, startedMs, reduceBudgetMs }: ReduceRequest,
  { journal }: KeptJournal,
): ReduceOutcome {
  if (result.kind === 'doubtful') return notReduced(`${name}: ${result.because}`)
  if (!result.reduction)
    return notReduced(
      `${name}: ${result.status === 'confirmed' ? NOT_STARTED : formatUnconfirmedReason(result)}`,
    )
  const text = printVerifiedCase(result.case)
  if (flags.output !== undefined)
    writeNewFile({ path: flags.output, flag: '--output' }, text, false)
  else if (!flags.isSilent) writeCaseText(text)
  // Do this after writing: the journal must survive a failed write, and the resume command needs an
  // unused output name.
  const { minimal, executions } = result.reduction
  if (minimal) journal?.finish()
  // If the budget ended before the first candidate, it would do so again.
  const elapsedMs = clock.nowMs() - startedMs
  const isStuck = executions === 0 && elapsedMs > (1 - RESERVES.reduction) * reduceBudgetMs
  const enough = `${Math.ceil((BUDGET_GROWTH * elapsedMs) / 1000)}s`
  const again = isStuck ? { ...flags, reduceBudget: enough } : flags
  const resume = journal ? resumeCommand(word, again) : 'reduce the printed case'
  return {
    ...summarizeReduction(result, loaded.case),
    exitCode: EXIT.findings,
    next: minimal ? undefined : `to resume: ${resume}`,
    finding: result,
  }
}

/** Some differences are flaky, so a case counts as agreeing only after this many runs. */
const TRIES = 10

const NOTHING_TO_JUDGE = 'no oracle can check this case, so there is nothing to reduce'

async function reproduceMismatch(
  request: ReduceRequest,
  both: BothSides,
): Promise<FoundMismatch | string> {
  const { name, loaded, flags, startedMs, reduceBudgetMs } = request
  const { opened, tryCase } = both
  const { header, plan } = loaded.case
  const early = keepsWholeCase(opened, request)
    ? undefined
    : await findEarlyMismatch(loaded.case, both)
  if (early) return early
  const repeat = Math.max(header.repeat ?? 1, TRIES)
  const isSpent = (): boolean => clock.nowMs() > startedMs + reduceBudgetMs
  const trial = await tryCase({ header: { repeat }, plan }, (one) => !isAgreeing(one) || isSpent())
  const shown = findFirstMismatch(trial)
  if (shown) return { trial, ...shown }
  if (trial.verdicts.length === 0) return NOTHING_TO_JUDGE
  const unreadable = explainUnparsableCase(trial.evidence)
  if (unreadable !== undefined) return unreadable
  const results = new StepResults()
  results.observe(trial.evidence)
  const { firstFailure } = accountForCase(name, loaded, results)
  if (firstFailure)
    createPrinter(flags).note(
      escapeInvisible(
        createMasker(opened.secrets)(`first failure: ${formatFailure(firstFailure)}`),
      ),
    )
  const [upstream] = findUpstreamBugs(trial, opened.sides.profile).flatMap(
    (one) => findFirstMismatch(one) ?? [],
  )
  if (upstream) return formatUpstreamBug(upstream)
  const unclear = trial.verdicts.find(({ verdict }) => verdict.kind === 'inconclusive')?.verdict
  if (unclear?.kind !== 'inconclusive')
    return formatNotReproduced(trial.runs ?? 1, getAgreementMessage(opened.sides.reference.facts), {
      planned: repeat,
      isSpent: isSpent(),
    })
  const where = unclear.stepIndex === undefined ? '' : ` at step ${unclear.stepIndex + 1}`
  return `the result is inconclusive${where}, so there is nothing to reduce: ${unclear.because}`
}

function formatUpstreamBug({ mismatch }: JudgedMismatch): string {
  const what = mismatch.code === 'internal-error' ? 'the same internal error' : 'a bug in this case'
  return `DuckDB itself has ${what}, so the subject is not at fault; to reduce DuckDB's bug, use --subject duckdb --reference none`
}

/**
 * Explains why there is no mismatch after `tries` runs. `agreement` is a phrase such as `both sides
 * agree`. Fewer runs than planned mean that the user interrupted, or that the budget is spent.
 */
export function formatNotReproduced(
  tries: number,
  agreement: string,
  { planned = TRIES, isSpent = false } = {},
): string {
  if (tries === 0) return 'interrupted before the case ran, so there is no result'
  const why = isSpent ? '--reduce-budget is spent' : 'interrupted'
  if (tries < planned) return `${why}; ${agreement} so far (${tries} of ${planned} runs)`
  return `${agreement}, there is nothing to reduce (${tries} runs)`
}
