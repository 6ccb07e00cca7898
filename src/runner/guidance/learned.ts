import type { Evidence } from '../../core/history.js'
import type { Target } from '../../core/target.js'
import type { Workload } from '../../core/workload.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../report/events.js'
import { isAbsent } from '../../targets/absent.js'
import type { Guidance, WordCounts } from './guidance-file.js'
import { QueryPlans } from './query-plans.js'
import { extractGuidanceWords } from './weights.js'

export class Learned {
  private readonly words: Map<string, WordCounts>
  private readonly plans: Set<string>
  private readonly features: Set<string>
  private readonly errors: Set<string>
  private readonly queryPlans = new QueryPlans()

  constructor(private readonly before: Guidance) {
    this.words = new Map(Object.entries(before.words))
    this.plans = new Set(before.plans)
    this.features = new Set(before.features)
    this.errors = new Set(before.errors)
  }

  /**
   * Wraps one side so that it also collects query plans: the reference if there is one, otherwise
   * the subject.
   */
  asking(sides: Sides): Sides {
    const around = (target: Target) => this.queryPlans.around(target)
    return isAbsent(sides.reference.facts)
      ? { ...sides, subject: around(sides.subject) }
      : { ...sides, reference: around(sides.reference) }
  }

  see(workload: string, { plan, subject }: Evidence): void {
    for (const feature of plan.features) this.features.add(`${workload}: ${feature}`)
    for (const { stepIndex, outcomes } of subject.records) {
      const step = plan.steps[stepIndex]
      if (step?.kind !== 'statement') continue
      const { sql, expect } = step.statement
      const last = outcomes.at(-1)
      if (last?.kind === 'error') this.errors.add(last.errorClass)
      const reached = this.queryPlans.take(sql)
      const isNew = reached !== undefined && !this.plans.has(reached)
      if (isNew) this.plans.add(reached)
      const hasFailed = last?.kind === 'error' && (expect ?? 'ok') === 'ok'
      for (const word of extractGuidanceWords(sql)) {
        const [sent, failed, news] = this.words.get(word) ?? [0, 0, 0]
        this.words.set(word, [sent + 1, failed + Number(hasFailed), news + Number(isNew)])
      }
    }
  }

  /** Records the features of a corpus case, and returns whether any is new. */
  cover(features: readonly string[]): boolean {
    const { size } = this.features
    for (const feature of features) this.features.add(feature)
    return this.features.size > size
  }

  get guidance(): Guidance {
    return {
      weights: this.before.weights,
      words: Object.fromEntries([...this.words].sort(([one], [other]) => (one < other ? -1 : 1))),
      plans: [...this.plans],
      features: [...this.features].sort(),
      errors: [...this.errors].sort(),
    }
  }

  /**
   * Formats a word that never occurred, with a hint if only its case is wrong: keywords are
   * uppercase and functions lowercase.
   */
  private formatUnusedWord(word: string): string {
    const other = [word.toUpperCase(), word.toLowerCase()].find((one) => this.words.has(one))
    return other === undefined ? word : `${word} (write ${other})`
  }

  event(workloads: readonly Workload[]): EventBody {
    const features = workloads.flatMap(({ name, features }) =>
      features.map((one) => `${name}: ${one}`),
    )
    const functions = [...new Set(workloads.flatMap(({ functions }) => functions?.() ?? []))]
    const isAnswered = (name: string) => {
      const [sent, failed] = this.words.get(name.toLowerCase()) ?? [0, 0]
      return sent > failed
    }
    const weighted = Object.entries(this.before.weights).flatMap(([word, own]) =>
      own > 0 ? [word] : [],
    )
    return {
      type: 'coverage',
      plans: this.plans.size,
      newPlans: this.plans.size - this.before.plans.length,
      never: [
        {
          what: 'features',
          of: features.length,
          names: features.filter((one) => !this.features.has(one)),
        },
        {
          what: 'functions',
          of: functions.length,
          names: functions.filter((one) => !isAnswered(one)),
        },
        {
          what: 'words with a weight', // A misspelled word would otherwise be ignored silently.
          of: weighted.length,
          names: weighted
            .filter((one) => !this.words.has(one))
            .map((one) => this.formatUnusedWord(one)),
        },
      ],
    }
  }
}
