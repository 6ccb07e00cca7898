import { join } from 'node:path'
import type { SideSpecs } from '../../../../config/settings.js'
import type { ExecutionObserver } from '../../../../execute/execute.js'
import { UsageError } from '../../../../model/errors.js'
import type { Kept } from '../../../../model/target.js'
import { Dialogue } from '../../../dialogue.js'
import type { NamedCase } from '../replay-case.js'
import type { ReplayRun } from '../replay-run.js'
import type { SideName } from './barrier.js'
import { Stepper } from './stepper.js'

export interface InspectionFlags {
  readonly step: boolean
  readonly keep: boolean
}

/** The execution hooks for one case, and the state that they kept. The caller must close it. */
export interface InspectionObservers {
  readonly watches: Readonly<Record<SideName, ExecutionObserver>>
  readonly kept: ReadonlyMap<SideName, Kept>
  close(): void
}

export function createInspectionObservers(
  one: NamedCase,
  run: ReplayRun,
  { step, keep }: InspectionFlags,
): InspectionObservers {
  const kept = new Map<SideName, Kept>()
  const dialogue = step
    ? new Dialogue(process.stdin, process.stderr, run.interrupt.signal)
    : undefined
  const stepper = dialogue && createStepper(one, run, dialogue)
  const watch = (side: SideName): ExecutionObserver => ({
    before: stepper?.watch(side).before ?? (() => undefined),
    ended: stepper?.watch(side).ended,
    keep: keep ? createKeepHook(side, run, kept) : undefined,
  })
  const within = createProgressReporter(one, run)
  const subject = watch('subject')
  return {
    watches: {
      reference: watch('reference'),
      subject: stepper ? subject : { ...subject, before: within },
    },
    kept,
    close: () => dialogue?.close(),
  }
}

function createStepper(one: NamedCase, run: ReplayRun, dialogue: Dialogue): Stepper {
  let copies = 0
  return new Stepper(one, {
    dialogue,
    oracles: run.investigation.oracles,
    profile: run.opened.sides.profile,
    newFolder: () => {
      copies += 1
      return join(run.record.folder, 'kept', `copy-${copies}`)
    },
  })
}

function createKeepHook(
  side: SideName,
  run: ReplayRun,
  kept: Map<SideName, Kept>,
): ExecutionObserver['keep'] {
  return async (target, scope) => {
    if (!target.keep) return target.clean(scope)
    kept.set(side, await target.keep(scope, join(run.record.folder, 'kept', side)))
  }
}

/** Shows the subject's progress, because it is usually the slower side. */
function createProgressReporter(
  { name, loaded }: NamedCase,
  { record }: ReplayRun,
): ExecutionObserver['before'] {
  const { length } = loaded.case.plan.steps
  return ({ records }) => {
    if (records.length < length) record.within(`${name}: step ${records.length + 1} of ${length}`)
  }
}

export interface InspectionContext {
  readonly cases: readonly NamedCase[]
  readonly specs: Pick<SideSpecs, 'reference' | 'subject'>
  readonly isTerminal: boolean
}

/** Whether this command starts its own lab, which stops when the command exits. */
export function hasOwnLab({ reference, subject }: InspectionContext['specs']): boolean {
  return reference.kind === 'lab' || subject.kind === 'lab'
}

export function validateInspectionFlags(
  { step, keep }: InspectionFlags,
  place: InspectionContext,
): void {
  const flag = step ? '--step' : '--keep'
  if (!step && !keep) return
  if (place.cases.length > 1)
    throw new UsageError(
      `${flag} requires a single case, got ${place.cases.length}`,
      `name one file: npx --no-install goldeneye replay ${place.cases[0]?.name} ${flag}`,
    )
  const [one] = place.cases
  if (one?.loaded.case.plan.clients)
    throw new UsageError(
      `${flag} requires sequential steps, but ${one.name} has concurrent clients`,
      `omit ${flag}`,
    )
  if (step && !place.isTerminal)
    throw new UsageError(
      '--step requires an interactive terminal',
      'run it in a terminal, or omit --step',
    )
  if (keep && hasOwnLab(place.specs) && !place.isTerminal)
    throw new UsageError(
      'the temporary lab is removed when this command exits, so there is nothing to keep',
      'start a persistent lab with npx --no-install goldeneye lab up, and pass its URL with --subject',
    )
}
