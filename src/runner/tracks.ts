/** The workloads that start after the smoke checks and get most of the testing time. */
export const MAIN_WORKLOADS: readonly string[] = [
  'ducklake-metadata',
  'attach-storm',
  'typed-mutations',
]

/** The workload that counts acknowledged writes under concurrency. Its first case follows those of the main workloads. */
export const WRITE_COUNTING_WORKLOAD = 'write-bursts'

/** The workload in which writers on different nodes conflict. Its first case is short, and precedes those of the main workloads. */
export const RACING_WORKLOAD = 'replication-concurrent'

/** The workloads for replicated clusters. Their cases are short, so taking turns with the others would give them little time. */
export const CLUSTER_WORKLOADS: readonly string[] = ['replication', RACING_WORKLOAD]

/** The parts of a run that take turns. Of two with the same claim, the earlier one goes first. */
export const TRACKS = ['walk', 'faults', 'main', 'cluster', 'other'] as const

export type Track = (typeof TRACKS)[number]
