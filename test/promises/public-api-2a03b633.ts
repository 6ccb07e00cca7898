/** The names that release 2a03b633 exports in addition to those of the earlier releases. */
export type {
  CallOptions,
  CallResult,
  CheckedCase,
  CheckOptions,
  CheckResult,
  checkSuite,
  KeptCase,
  MinimizeOptions,
  MinimizeResult,
  minimizeCorpus,
  ReducedCase,
  ReduceOptions,
  ReduceResult,
  reduceCase,
  TargetOptions,
} from '../../src/index.js'
