import type { KnownOccurrence } from '../../../src/triage/excuse/known/known-events.js'
import type { FindingsRecord, SeenDifference } from '../../../src/triage/findings-options.js'
import type { Finding } from '../../../src/triage/group/finding.js'

export const FROM = { workload: 'a.sql', seed: '0', index: 0 }

/** Records the triage result of each difference in a case. */
export class Recorded implements FindingsRecord {
  readonly findings: Finding[] = []
  readonly known: KnownOccurrence[] = []
  readonly doubts: string[] = []
  readonly untriaged: string[] = []
  /** The steps of the differences that a finding explains. */
  readonly explained: (number | undefined)[] = []
  readonly explainedKinds: string[] = []

  finding(finding: Finding): void {
    this.findings.push(finding)
  }

  accepted(known: KnownOccurrence): void {
    this.known.push(known)
  }

  nothing(because: string): void {
    this.doubts.push(because)
  }

  seen(_: unknown, text: string): void {
    this.untriaged.push(text)
  }

  again(_id: string, { difference }: SeenDifference): void {
    this.explained.push(difference.mismatch.stepIndex)
    this.explainedKinds.push(difference.key.kind)
  }
}
