import { Interrupted } from '../../../core/errors.js'
import type { Plan } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import type { Mismatch, Oracle } from '../../../core/verdict.js'
import type { ExecutionObserver, ExecutionState } from '../../../execute/execute.js'
import type { Dialogue } from '../../../report/terminal/dialogue.js'
import type { NamedCase } from '../../../runner/cases/prepare-cases.js'
import { isAbsent } from '../../../targets/absent.js'
import { Barrier, type SideName } from './barrier.js'
import {
  formatKeptState,
  formatNextStep,
  formatSessionShells,
  formatStepResults,
} from './step-text.js'

export interface StepperOptions {
  readonly dialogue: Dialogue
  readonly oracles: readonly Oracle[]
  readonly profile: Profile
  /** Returns a new folder on each call, to save a copy of state that no external client can reach. */
  readonly newFolder: () => string
}

const KEYS = 'Enter next · c continue · ? shells · q quit'

/** Steps through a case interactively: both sides pause before each step and after the last one. */
export class Stepper {
  private readonly meeting = new Barrier<ExecutionState>((moments) => this.stop(moments))
  private runsToEnd = false
  private shells = ''
  private readonly plan: Plan

  constructor(
    private readonly one: NamedCase,
    private readonly options: StepperOptions,
  ) {
    this.plan = one.loaded.case.plan
  }

  watch(side: SideName): ExecutionObserver {
    return {
      before: (moment) => this.meeting.arrive(side, moment),
      ended: () => this.meeting.leave(side),
    }
  }

  private async stop(moments: ReadonlyMap<SideName, ExecutionState>): Promise<void> {
    const index = Math.max(...[...moments.values()].map(({ records }) => records.length))
    const { dialogue } = this.options
    this.printStepResults(moments, index)
    if (this.runsToEnd) return
    const { name, loaded } = this.one
    const place = { name, line: loaded.lines?.[index], index, count: this.plan.steps.length }
    dialogue.say(formatNextStep(place, this.plan.steps[index]))
    this.printShellsIfChanged(moments)
    await this.handleUserCommands(moments)
  }

  private async handleUserCommands(moments: ReadonlyMap<SideName, ExecutionState>): Promise<void> {
    const { dialogue } = this.options
    const canSave = [...moments].filter(([, moment]) => isUnreachableByShell(moment))
    const more = canSave.length > 0 ? ' · s save a copy to inspect' : ''
    for (;;) {
      const line = await dialogue.ask(`[${KEYS}${more}] `)
      if (line === undefined) throw new Interrupted()
      switch (line.trim().toLowerCase()) {
        case '':
        case 'n':
          return
        case 'c':
          this.runsToEnd = true
          return
        case 'q':
          throw new Interrupted()
        case 's':
          await this.save(canSave)
          break
        case '?':
          dialogue.say(formatShellsOfSides(moments))
          break
        default:
          dialogue.say([`unknown command "${line.trim()}"`])
      }
    }
  }

  private printStepResults(moments: ReadonlyMap<SideName, ExecutionState>, index: number): void {
    if (index === 0) return
    const last = (side: SideName) => {
      const moment = moments.get(side)
      return moment && !isAbsent(moment.target.facts) ? moment.records[index - 1] : undefined
    }
    const mismatch = this.mismatchAt(moments, index)
    if (this.runsToEnd && !mismatch) return
    const { dialogue } = this.options
    const line = this.one.loaded.lines?.[index - 1]
    if (this.runsToEnd)
      dialogue.say([`step ${index}${line === undefined ? '' : `, line ${line}`}:`])
    dialogue.say(formatStepResults(last('reference'), last('subject'), mismatch))
  }

  /** The mismatch at the last step, according to the oracles that need no end state. */
  private mismatchAt(
    moments: ReadonlyMap<SideName, ExecutionState>,
    index: number,
  ): Mismatch | undefined {
    const [reference, subject] = [moments.get('reference'), moments.get('subject')]
    if (!reference || !subject) return undefined
    const { oracles, profile } = this.options
    const plan = { ...this.plan, steps: this.plan.steps.slice(0, index) }
    const history = ({ target, records }: ExecutionState) => ({
      target: target.facts,
      records,
      state: [],
    })
    const evidence = { plan, reference: history(reference), subject: history(subject) }
    const isAlone = isAbsent(reference.target.facts)
    const verdicts = oracles
      .filter(
        ({ readsState, judgesSubjectAlone }) => !readsState && (!isAlone || judgesSubjectAlone),
      )
      .map((oracle) => oracle.judge(evidence, profile))
    return verdicts.find(
      (verdict): verdict is Mismatch =>
        verdict.kind === 'mismatch' && verdict.stepIndex === index - 1,
    )
  }

  private printShellsIfChanged(moments: ReadonlyMap<SideName, ExecutionState>): void {
    const lines = formatShellsOfSides(moments)
    const text = lines.join('\n')
    if (text !== this.shells) this.options.dialogue.say(lines)
    this.shells = text
  }

  private async save(hidden: readonly (readonly [SideName, ExecutionState])[]): Promise<void> {
    for (const [side, { target, scope }] of hidden) {
      const kept = await target.keep?.(scope, this.options.newFolder(), { isCopy: true })
      if (kept) this.options.dialogue.say(formatKeptState(side, kept))
    }
  }
}

function isUnreachableByShell({ target, sessions }: ExecutionState): boolean {
  return !isAbsent(target.facts) && [...sessions.values()].every(({ shell }) => !shell)
}

function formatShellsOfSides(moments: ReadonlyMap<SideName, ExecutionState>): readonly string[] {
  return [...moments].flatMap(([side, { sessions }]) => formatSessionShells(side, sessions))
}
