import { NODE_ORACLE } from '../verdict.js'

/** The name of an oracle in finding ids and known differences, which file diverging nodes under `state`. */
export function toStoredOracleName(name: string): string {
  return name === NODE_ORACLE ? 'state' : name
}
