import { join, resolve } from 'node:path'
import { clipLine } from '../../core/clip.js'
import { TargetLost } from '../../core/errors.js'
import { isSuccess } from '../../core/outcome.js'
import { shortHash } from '../../core/short-hash.js'
import type { PlanProgress } from '../../execute/execute.js'
import {
  findUndeliveredWrites,
  type UndeliveredWrites,
} from '../../report/cluster/undelivered-writes.js'
import type { EventBody } from '../../report/events.js'
import { createMasker } from '../../report/mask.js'
import { buildNote } from '../../report/note.js'
import { pluralize } from '../../report/numbers.js'
import type { Refusals } from '../../runner/refusals/refusals.js'
import { getLostSql } from '../../triage/confirm/lost-connection.js'
import type { JobOutput } from './check-job.js'
import type { CheckRequest } from './check-request.js'
import { maskNotes } from './expectations/expectation.js'
import { type CaseToRecord, recordSuite } from './expectations/record-suite.js'
import { RecordingJournal } from './expectations/recording-journal.js'
import type { CheckContext } from './expectations/run-checks.js'
import type { RecordedCase } from './expectations/suite/suite-folder.js'
import { describeEnvironment } from './recorded-settings.js'

const SQL_LENGTH_MAX = 200

interface Recording extends JobOutput {
  readonly request: CheckRequest
  readonly context: CheckContext
  /** Collects the features that the server does not support. */
  readonly refusals?: Refusals
}

/** Records cases and passes them to `write`. Until that has returned, `--resume` can continue the recording. */
export async function recordAndWrite(
  cases: readonly CaseToRecord[],
  { request, context, emit, secrets, refusals }: Recording,
  write: (recorded: readonly RecordedCase[], undelivered?: UndeliveredWrites) => void,
): Promise<void> {
  const { flags, output, runs } = request
  const note = (detail: string): void => emit(buildNote(flags.expected, detail))
  const mask = createMasker(secrets)
  const file = join(output.out, 'recordings', `${shortHash(resolve(flags.expected), 12)}.ndjson`)
  const options = {
    settings: hashSettings(context),
    resumes: flags.resume === true,
    listMutantClaims: context.listMutantClaims,
  }
  const journal = new RecordingJournal(file, options, mask)
  for (const claim of journal.acted.values()) emit({ type: 'claim', ...claim })
  if (flags.resume)
    note(
      journal.size > 0
        ? `resuming the recording, with the results of ${pluralize(journal.size, 'case')}`
        : 'starting from the beginning, because no recording with these targets and settings was interrupted in this build of goldeneye',
    )
  let unanswered: string | undefined
  const onStep = (progress: PlanProgress): void => {
    const last = progress.records.at(-1)?.outcomes.at(-1)
    if (isSuccess(last)) unanswered = undefined
    else if (last?.kind === 'unknown' && last.isSent !== false) unanswered ??= getLostSql(progress)
  }
  const recording = {
    ...context,
    settings: { ...context.settings, onStep },
    runs,
    journal,
    refusals,
  }
  const finished: Extract<EventBody, { type: 'case-finished' }>[] = []
  const collect = (event: EventBody): void => {
    if (event.type === 'case-finished') finished.push(event)
    emit(event)
  }
  const recorded = await recordSuite(cases, recording, collect).catch((error) => {
    if (error instanceof TargetLost && unanswered !== undefined)
      note(
        `the server has not responded since this statement, which --restart would record: ${clipLine(unanswered, SQL_LENGTH_MAX)}`,
      )
    note('the suite is unchanged; to continue the recording, repeat the command with --resume')
    throw error
  })
  write(
    recorded.map(({ masked, ...one }) => ({
      ...one,
      expectations: maskNotes(one.expectations, mask),
      masked: masked && { ...masked, expectations: maskNotes(masked.expectations, mask) },
    })),
    findUndeliveredWrites(context.sides.subject.facts, finished),
  )
  journal.remove()
}

function hashSettings({ sides, oracles, settings, serverSettings = {} }: CheckContext): string {
  const targets = [sides.reference, sides.subject].map(({ facts }) => [facts.name, facts.version])
  const names = oracles.map(({ name }) => name)
  const all = [
    targets,
    describeEnvironment(sides),
    names,
    settings.timeoutMs,
    ...Object.entries(serverSettings),
  ]
  return JSON.stringify({ recording: shortHash(JSON.stringify(all), 12) })
}
