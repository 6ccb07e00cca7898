import { defineOracle as defineBuiltInOracle } from '../compare/define.js'
import type { Oracle } from '../core/custom-oracle.js'

/** Creates an oracle whose own bugs never count as agreement: if it throws, the verdict is inconclusive. */
export function defineOracle(oracle: Oracle): Oracle {
  return defineBuiltInOracle(oracle)
}
