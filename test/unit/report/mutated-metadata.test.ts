import { expect, test } from 'vitest'
import { decideExitCode } from '../../../src/report/decide.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { finishedCase, numbered, started } from './synthetic-run.js'

test.each([
  ['corpus', 'agree', 0],
  ['corpus', 'inconclusive', 3],
  ['ducklake-metadata', 'agree', 3],
] as const)(
  '%s with a catalog that is broken on both sides, and the differential verdict %s, exits %i',
  (workload, verdict, code) => {
    const verdicts = [
      { oracle: 'differential', verdict },
      {
        oracle: 'catalog-invariants',
        verdict: 'inconclusive' as const,
        because: 'both sides violate S1',
        isOutOfScope: true,
      },
    ]
    const events = numbered([
      { ...started, workloads: [workload] },
      finishedCase(1, { workload, verdicts }),
      { type: 'canary', workload, index: 1, caught: true },
    ])
    expect(decideExitCode(summarizeRun(events), { kind: 'budget' }).exitCode).toBe(code)
  },
)

test.each([
  ['custom', true, 0],
  ['catalog-invariants', false, 3],
])(
  'a corpus run that %s cannot judge, out of scope: %s, exits %i',
  (oracle, isOutOfScope, code) => {
    const workload = 'corpus'
    const verdicts = [
      { oracle: 'differential', verdict: 'agree' },
      { oracle, verdict: 'inconclusive', isOutOfScope },
    ] as const
    const events = numbered([
      { ...started, workloads: [workload] },
      finishedCase(1, { workload, verdicts }),
      { type: 'canary', workload, index: 1, caught: true },
    ])
    expect(decideExitCode(summarizeRun(events), { kind: 'budget' }).exitCode).toBe(code)
  },
)
