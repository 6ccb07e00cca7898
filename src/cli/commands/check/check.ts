import { setTimeout as pause } from 'node:timers/promises'
import { clock } from '../../../config/surroundings.js'
import type { CheckContext } from '../../../expectations/run-checks.js'
import { Interrupted, TargetLost } from '../../../model/errors.js'
import { shortHash } from '../../../model/short-hash.js'
import { classifyStopError } from '../../../report/conclusion.js'
import type { EventBody } from '../../../report/events.js'
import { buildTrialSettings } from '../../../runner/registry.js'
import type { OpenedSides } from '../../../sides/sides.js'
import { duckdbGrammar } from '../../../targets/duckdb/grammar.js'
import { ReconnectingTarget } from '../../../trial/reconnecting-target.js'
import { Interrupt } from '../../interrupt.js'
import type { RunRecord } from '../../output/record.js'
import { RunOpener } from '../run/opening.js'
import { TimeLimit } from '../run/time-limit.js'
import { type CheckFlags, type CheckRequest, resolveCheckRequest } from './check-request.js'
import { prepareUpdate } from './update-suite.js'
import { prepareVerification } from './verify-suite.js'

/** The work of the command once both sides are open. */
export type CheckJob = (
  context: CheckContext,
  output: { readonly emit: (event: EventBody) => void; readonly secrets: readonly string[] },
) => Promise<void>

/** `goldeneye check`: records or verifies a suite. Returns the exit code. */
export async function runCheckCommand(given: CheckFlags): Promise<number> {
  const request = resolveCheckRequest(given)
  const { flags, config, specs, search, kept } = request
  const job = await (kept && !flags.update
    ? prepareVerification(request, kept)
    : prepareUpdate(request))
  const interrupt = new Interrupt()
  const limit = new TimeLimit(interrupt.signal)
  const opening = new RunOpener(flags, specs, limit, (facts) => ({
    ...facts,
    ...{ config, verb: 'check', seed: search.seed, budget: {} },
    workloads: request.workloads.map(({ name }) => name),
    oracles: request.oracles.map(({ name }) => name),
    settings: {
      ...{
        reference: specs.reference,
        subject: specs.subject,
        shard: search.shard,
        timeoutMs: search.timeoutMs,
      },
      suite: shortHash(JSON.stringify(kept ?? {}), 12),
    },
  }))
  let opened: OpenedSides | undefined
  try {
    const { sides, exitCode } = await opening.open()
    if (!sides) return interrupt.exitCode ?? exitCode
    opened = sides.opened
    limit.opened()
    return await runJob(job, request, { opened, record: opening.record(opened.sides), interrupt })
  } finally {
    interrupt.close()
    limit.beginClosing()
    await opened?.close()
    limit.close()
  }
}

interface OpenRun {
  readonly opened: OpenedSides
  readonly record: RunRecord
  readonly interrupt: Interrupt
}

async function runJob(
  job: CheckJob,
  { flags, specs, search, oracles }: CheckRequest,
  { opened, record, interrupt }: OpenRun,
): Promise<number> {
  const { sides, restart, perturbed, secrets } = opened
  const { signal } = interrupt
  const patience = { nowMs: clock.nowMs, pause, signal }
  const awayMsMax = specs.waitMs ?? sides.profile.awayMsMax
  const subject = new ReconnectingTarget(sides.subject, { ...patience, restart, awayMsMax })
  const context: CheckContext = {
    ...{
      oracles,
      signal,
      perturbed,
      nowMs: clock.nowMs,
      grammar: duckdbGrammar,
      tell: record.within,
    },
    sides: { ...sides, subject, reference: new ReconnectingTarget(sides.reference, patience) },
    settings: { ...buildTrialSettings(search.timeoutMs, signal), opensInOrder: true },
    reduceBudgetMs: search.reduceBudgetMs,
  }
  try {
    await job(context, { emit: record.emit, secrets })
  } catch (error) {
    if (error instanceof TargetLost && !signal.aborted) {
      if (subject.gone && !flags.update) record.emit({ type: 'subject-died', reason: error.reason })
      return record.finish({ kind: 'lost', target: error.target, reason: error.reason })
    }
    if (!(error instanceof Interrupted || error instanceof TargetLost)) {
      record.finish(classifyStopError(error))
      throw error
    }
  }
  return record.finish(signal.aborted ? interrupt.ending : { kind: 'budget' })
}
