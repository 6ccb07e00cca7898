import { setFlagsFromString } from 'node:v8'

/**
 * Makes V8 optimize only very hot functions. Most of goldeneye's code runs briefly between
 * statements, and optimizing it costs more CPU time than it saves. Only Node 20 has this flag.
 */
export function delayOptimizingCompiler(): void {
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=1500000')
}
