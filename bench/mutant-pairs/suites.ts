import type { MutantName } from '../../src/mutants/mutants.js'

/** A small suite of one workload. Each old bug is paired with each new bug other than itself. */
export interface PairSuite {
  readonly name: string
  readonly workload: string
  readonly caseCount: number
  readonly nodeCount: number
  readonly oldBugs: readonly MutantName[]
  readonly newBugs: readonly MutantName[]
}

export const SUITES: readonly PairSuite[] = [
  {
    name: 'values',
    workload: 'types',
    caseCount: 1,
    nodeCount: 1,
    oldBugs: ['tag-count-off', 'modifier-zero', 'microseconds-dropped', 'row-lost-often'],
    newBugs: [
      'tag-count-off',
      'microseconds-dropped',
      'list-nulls-dropped',
      'empty-list-as-null',
      'struct-fields-reversed',
      'every-oid-text',
      'nan-as-null',
      'row-lost-often',
    ],
  },
  {
    name: 'writes',
    workload: 'typed-mutations',
    caseCount: 1,
    nodeCount: 1,
    oldBugs: ['status-always-idle', 'returning-not-counted', 'insert-loses-last-row'],
    newBugs: [
      'status-always-idle',
      'insert-loses-last-row',
      'count-of-earlier-write',
      'returning-not-counted',
      'update-sets-first-column',
      'rollback-ignored',
      'row-lost-often',
    ],
  },
  {
    name: 'transactions',
    workload: 'transactions',
    caseCount: 1,
    nodeCount: 1,
    oldBugs: ['snapshot-per-statement', 'rollback-ignored'],
    newBugs: [
      'snapshot-per-statement',
      'snapshot-of-last-commit',
      'rollback-ignored',
      'value-wrong-at-times',
    ],
  },
  {
    name: 'bursts',
    workload: 'write-bursts',
    caseCount: 1,
    nodeCount: 1,
    oldBugs: ['write-lost', 'count-of-another-write'],
    newBugs: [
      'write-lost',
      'write-done-twice',
      'count-of-another-write',
      'returning-of-another-write',
    ],
  },
  {
    name: 'replication',
    workload: 'replication',
    caseCount: 1,
    nodeCount: 2,
    oldBugs: ['volatile-per-node'],
    newBugs: [
      'use-not-replicated',
      'entry-skipped',
      'entry-applied-twice',
      'forwarded-write-lost',
      'nothing-replicated',
    ],
  },
  // The only replication mutant that the lab combines with another is volatile-per-node.
  {
    name: 'lost-entries',
    workload: 'replication',
    caseCount: 1,
    nodeCount: 2,
    oldBugs: ['use-not-replicated', 'entry-skipped'],
    newBugs: ['volatile-per-node', 'row-lost-often'],
  },
]

/** The pairs in which the old bug removes the new bug's effect. Each reason follows from the mutants' definitions. */
const OVERWRITES: Readonly<Partial<Record<MutantName, Partial<Record<MutantName, string>>>>> = {
  'snapshot-per-statement': {
    'snapshot-of-last-commit': 'each statement takes a new snapshot, which replaces the old one',
  },
}

export function explainOverwrite(oldBug: MutantName, newBug: MutantName): string | undefined {
  return OVERWRITES[oldBug]?.[newBug]
}
