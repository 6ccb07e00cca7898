// The public API. docs/reference/api.md describes each name.

export type { CallOptions, CallResult, SidesOptions, TargetOptions } from './api/call.js'
export {
  type CheckedCase,
  type CheckOptions,
  type CheckResult,
  checkSuite,
} from './api/check.js'
export { defineConfig } from './api/define-config.js'
export { defineOracle } from './api/define-oracle.js'
export {
  type KeptCase,
  type MinimizeOptions,
  type MinimizeResult,
  minimizeCorpus,
} from './api/minimize.js'
export {
  type ReducedCase,
  type ReduceOptions,
  type ReduceResult,
  reduceCase,
} from './api/reduce.js'
export {
  type CampaignOptions,
  type RunFinding,
  type RunResult,
  replayCases,
  runCampaign,
} from './api/run.js'
export { comparableRows } from './compare/rows/cells.js'
export type { ConfigFile } from './config/config.js'
export type { Check } from './core/check.js'
export type { Oracle } from './core/custom-oracle.js'
export { TargetLost, UsageError } from './core/errors.js'
export type { Evidence, History, StepRecord } from './core/history.js'
export type { Cell, Column, Outcome, Row, Rows } from './core/outcome.js'
export type { Plan, Step } from './core/plan.js'
export type { Evaluate, Prediction } from './core/prediction.js'
export type { Capability, Profile } from './core/profile.js'
export { type Parameter, type Statement, statement } from './core/statement.js'
export { agree, type Mismatch, type Verdict, verdictOf } from './core/verdict.js'
export type { Workload, WorkloadContext } from './core/workload.js'
export { defineWorkload } from './generate/define.js'
export type { Dice } from './generate/dice.js'
export { type Intent, type Story, story } from './generate/plan-generator.js'
export { newScript, planFrom, type Script, send } from './generate/script.js'
export { quoteString as quote } from './sql/identifiers.js'
export { wireCanonical } from './values/postgres/wire-canonical.js'
