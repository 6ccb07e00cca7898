import { setTimeout as pause } from 'node:timers/promises'
import { resolveSides } from '../../config/settings.js'
import { clock } from '../../config/surroundings.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import { shortHash } from '../../core/short-hash.js'
import { ReconnectingTarget } from '../../execute/both-sides/reconnecting-target.js'
import { buildNote } from '../../report/note.js'
import { pluralize } from '../../report/numbers.js'
import { buildTrialSettings } from '../../runner/build-trial-settings.js'
import { describeLateCrash } from '../../runner/lifecycle/late-crash.js'
import { executeRun, type OpenRun } from '../../runner/lifecycle/run.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import { chooseWorkers } from '../../runner/loop/automatic-workers.js'
import type { RunEnd } from '../../runner/loop/pipeline.js'
import { ALL_DONE } from '../../runner/loop/run-loop.js'
import { addLakeClients, explainMissingClients } from '../../runner/open-targets/lake-run.js'
import { type OpenedSides, openSides } from '../../runner/open-targets/sides.js'
import { listAllOracles, mayCancel } from '../../runner/registry.js'
import { filterSupportedOracles } from '../../runner/supported.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import type { CheckJob } from './check-job.js'
import {
  type CheckFlags,
  type CheckRequest,
  isFullUpdate,
  resolveCheckRequest,
} from './check-request.js'
import type { CheckContext } from './expectations/run-checks.js'
import { assertSuiteFolder } from './expectations/suite/suite-folder.js'
import { completeStagedSuite, lockSuite } from './expectations/suite/suite-lock.js'
import { followOwnFailures } from './own-failures.js'
import { prepareUpdate } from './update-suite.js'
import { prepareVerification } from './verify-suite.js'

/** Records or verifies a suite. Throws UsageError and TargetLost. */
export async function checkExpectations(given: CheckFlags): Promise<RunOutcome> {
  const { expected, update } = given
  if (expected.trim() === '')
    throw new UsageError('--expected is empty', 'name the folder of the suite')
  await completeStagedSuite(expected)
  if (!update) return executeCheck(given)
  assertSuiteFolder(expected)
  // The manifest is read under the lock, or this job could undo another one's update.
  const unlock = await lockSuite(expected)
  return executeCheck(given).finally(unlock)
}

async function executeCheck(given: CheckFlags): Promise<RunOutcome> {
  const request = resolveCheckRequest(given)
  const { flags, output, specs, search, kept } = request
  const job = await (kept && !isFullUpdate(flags)
    ? prepareVerification(request, kept)
    : prepareUpdate(request))
  const description = {
    verb: 'check',
    seed: search.seed,
    budget: {},
    workloads: request.workloads.map(({ name }) => name),
    oracles: request.oracles.map(({ name }) => name),
    settings: {
      reference: specs.reference,
      subject: specs.subject,
      shard: search.shard,
      timeoutMs: search.timeoutMs,
      suite: shortHash(JSON.stringify(kept ?? {}), 12),
    },
  }
  const probed = {
    ...specs,
    skipsCancelProbe: !mayCancel(flags.workload),
    // A workaround that the suite lacks could hide a regression.
    commands: kept && (kept.rules.commands ?? ('as-planned' as const)),
    isRecording: flags.update,
    recordedSettings: kept && !isFullUpdate(flags) ? (kept.settings ?? {}) : undefined,
  }
  const { signal, ignoresProcessSignals } = flags
  return executeRun(
    { kind: 'search', specs: probed, output, description, signal, ignoresProcessSignals },
    (run) => runJob(job, request, run),
  )
}

async function runJob(job: CheckJob, request: CheckRequest, run: OpenRun): Promise<RunEnd> {
  const { opened, record, signal } = run
  const onRecorded = followOwnFailures(run, request)
  let loginRetries = 0
  const onLoginRetry = (): void => {
    loginRetries += 1
  }
  let lake: OpenedSides | undefined
  const openClients = async (): Promise<CheckContext> => {
    const specs = {
      ...resolveSides(addLakeClients(request.given, request.lakeCatalog)),
      skipsCancelProbe: true,
    }
    lake = await openSides(specs, (incident) => record.emit({ type: 'incident', ...incident }))
    const oracles = filterSupportedOracles(listAllOracles(), lake.sides, record.emit)
    return { ...buildContext({ ...run, opened: lake }, request), oracles, onLoginRetry }
  }
  let opening: ReturnType<NonNullable<CheckContext['openLake']>> | undefined
  const openLake: CheckContext['openLake'] = () => {
    opening ??= openClients().catch(explainMissingClients)
    return opening
  }
  // A worker does not wait for a lost server. Its case runs again alone, and waits then.
  const patience = { nowMs: clock.nowMs, pause, signal, awayMsMax: -1 }
  const openLanes = async (count: number) =>
    (await opened.lanes(count)).map((one) => ({
      ...one,
      subject: new ReconnectingTarget(one.subject, patience),
    }))
  const context = {
    ...buildContext(run, request),
    listMutantClaims: opened.listMutantClaims,
    workers: chooseWorkers(request.workers, { ...request, opened }, openLanes),
  }
  const { subject, profile } = context.sides
  const hasClients = profile.capabilities.has('ducklake-client')
  try {
    await job(
      { ...context, onLoginRetry, ...(!hasClients && { openLake }) },
      { emit: record.emit, secrets: opened.secrets },
    )
    onRecorded()
  } catch (error) {
    if (error instanceof TargetLost && !signal.aborted && subject.gone && !request.flags.update)
      record.emit({ type: 'subject-died', reason: error.reason })
    throw error
  } finally {
    await lake?.close()
    // If the last case crashed the server, the cleanup and the next job need it back.
    if (!subject.gone && !signal.aborted) await opened.restart?.('doubt')
    const detail = `${pluralize(loginRetries, 'login')} failed, so the case ran again`
    if (loginRetries > 0) record.emit(buildNote(subject.facts.name, detail))
  }
  return signal.aborted ? { kind: 'interrupted' } : ALL_DONE
}

function buildContext(
  { opened, record, signal }: OpenRun,
  { specs, search, oracles }: CheckRequest,
) {
  const { sides, restart, perturbed, takeInternalLoss, serverSettings } = opened
  const patience = { nowMs: clock.nowMs, pause, signal }
  const awayMsMax = specs.waitMs ?? sides.profile.awayMsMax
  const subject = new ReconnectingTarget(sides.subject, { ...patience, restart, awayMsMax })
  return {
    oracles,
    signal,
    perturbed,
    takeInternalLoss,
    serverSettings,
    describeLateCrash: () => describeLateCrash(opened),
    nowMs: clock.nowMs,
    grammar: duckdbGrammar,
    tell: record.within,
    ledger: record.ledger,
    sides: { ...sides, subject, reference: new ReconnectingTarget(sides.reference, patience) },
    settings: { ...buildTrialSettings(search.timeoutMs, signal), opensInOrder: true },
    reduceBudgetMs: search.reduceBudgetMs,
  } satisfies CheckContext
}
