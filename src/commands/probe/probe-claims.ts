import { EXIT } from '../../core/exit-codes.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import type { Claim } from '../../report/events.js'
import { type ContractReport, countBehaviours } from './contract/report.js'
import type { ProbeDocument } from './document.js'
import type { DriversReport } from './drivers.js'
import { computeMatrixTotals, type MatrixReport } from './report.js'

export function buildTypesClaim({ endpoint, rows }: MatrixReport): Claim {
  return {
    what: `${endpoint.name} preserves values`,
    unit: 'type',
    asked: rows.length,
    verified: rows.filter((row) => computeMatrixTotals({ rows: [row] }).comparisons > 0).length,
    because: 'no value could be compared',
    next: 'choose types that the server supports with --type',
  }
}

/** A rejected feature is a result: the probe exists to find out which ones the server supports. */
export function buildFeaturesClaim({ endpoint, features }: ContractReport): Claim {
  return {
    what: `${endpoint.name} runs DuckDB's SQL`,
    unit: 'feature',
    asked: features.length,
    verified: features.length - countBehaviours(features)['not asked'],
    because: 'not sent to the server',
    next: 'choose other features with --feature; --json-file lists why each one was skipped',
  }
}

export function buildDriversClaim({ endpoint, drivers }: DriversReport): Claim {
  return {
    what: `drivers work with ${endpoint.name}`,
    unit: 'driver',
    asked: drivers.length,
    verified: drivers.filter(({ fails, unsent }) => fails || unsent === undefined).length,
    because: 'the statement guard blocked a statement',
  }
}

/** Decides a probe's result, and keeps the verdict on its page consistent with it. */
export function concludeProbe(
  draft: ProbeDocument,
  claim: Claim,
): { readonly document: ProbeDocument; readonly result: CommandResult } {
  const result = requireEvidence({
    exitCode: EXIT[draft.verdict],
    conclusion: draft.conclusion,
    claims: [claim],
  })
  const verdict = result.exitCode === EXIT.inconclusive ? 'inconclusive' : draft.verdict
  return { document: { ...draft, verdict, conclusion: result.conclusion }, result }
}
