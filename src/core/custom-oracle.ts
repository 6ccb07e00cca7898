import type { BaseOracle } from './verdict.js'

/** Judges evidence. An oracle is a pure function: the same evidence gives the same verdict, and nothing is sent. */
export interface Oracle extends BaseOracle {}
