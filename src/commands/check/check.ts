import { setTimeout as pause } from 'node:timers/promises'
import { clock } from '../../config/surroundings.js'
import { TargetLost } from '../../core/errors.js'
import { shortHash } from '../../core/short-hash.js'
import { ReconnectingTarget } from '../../execute/both-sides/reconnecting-target.js'
import { pluralize } from '../../report/numbers.js'
import { executeRun, type OpenRun } from '../../runner/lifecycle/run.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import type { RunEnd } from '../../runner/loop/pipeline.js'
import { ALL_DONE } from '../../runner/loop/run-loop.js'
import { buildTrialSettings, mayCancel } from '../../runner/registry.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import type { CheckJob } from './check-job.js'
import {
  type CheckFlags,
  type CheckRequest,
  isFullUpdate,
  resolveCheckRequest,
} from './check-request.js'
import type { CheckContext } from './expectations/run-checks.js'
import { prepareUpdate } from './update-suite.js'
import { prepareVerification } from './verify-suite.js'

/** Records or verifies a suite. Throws UsageError and TargetLost. */
export async function checkExpectations(given: CheckFlags): Promise<RunOutcome> {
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
    sendsAsPlanned: true,
    isRecording: flags.update,
  }
  const { signal, ignoresProcessSignals } = flags
  return executeRun(
    { kind: 'search', specs: probed, output, description, signal, ignoresProcessSignals },
    (run) => runJob(job, request, run),
  )
}

async function runJob(
  job: CheckJob,
  { flags, specs, search, oracles }: CheckRequest,
  { opened, record, signal }: OpenRun,
): Promise<RunEnd> {
  const { sides, restart, perturbed, secrets } = opened
  const patience = { nowMs: clock.nowMs, pause, signal }
  const awayMsMax = specs.waitMs ?? sides.profile.awayMsMax
  const subject = new ReconnectingTarget(sides.subject, { ...patience, restart, awayMsMax })
  let loginRetries = 0
  const context: CheckContext = {
    oracles,
    signal,
    perturbed,
    nowMs: clock.nowMs,
    grammar: duckdbGrammar,
    tell: record.within,
    sides: { ...sides, subject, reference: new ReconnectingTarget(sides.reference, patience) },
    settings: { ...buildTrialSettings(search.timeoutMs, signal), opensInOrder: true },
    reduceBudgetMs: search.reduceBudgetMs,
    onLoginRetry: () => {
      loginRetries += 1
    },
  }
  try {
    await job(context, { emit: record.emit, secrets })
  } catch (error) {
    if (error instanceof TargetLost && !signal.aborted && subject.gone && !flags.update)
      record.emit({ type: 'subject-died', reason: error.reason })
    throw error
  } finally {
    const detail = `${pluralize(loginRetries, 'attempt')} discarded unchecked, because a login failed and the case ran again`
    if (loginRetries > 0)
      record.emit({ type: 'incident', kind: 'other', target: subject.facts.name, detail })
  }
  return signal.aborted ? { kind: 'interrupted' } : ALL_DONE
}
