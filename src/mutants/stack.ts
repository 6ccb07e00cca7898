import { UsageError } from '../core/errors.js'
import { LAUNCHER } from '../core/launcher.js'
import { unknownNameError } from '../core/nearest.js'
import { getCentralFault, MUTANTS, type MutantName } from './mutants.js'

/** One mutant, or several joined by `+`. The first is closest to the client. */
export type MutantStack = MutantName | `${MutantName}+${string}`

/** Parses `NAME` or `NAME+NAME+...`. Throws UsageError for unknown names and impossible combinations. */
export function parseMutants(text: string): readonly MutantName[] {
  if (/,|(?:^|\+)(?:\+|$)/.test(text))
    throw new UsageError(
      `"${text}" is not a list of mutants`,
      'join the names with +, as in nan-as-null+empty-text-as-null',
    )
  const names = text.split('+').map(findMutant)
  const repeated = names.find((name, index) => names.indexOf(name) !== index)
  if (repeated) throw new UsageError(`the mutant "${repeated}" is given twice`, 'name it once')
  const [first, second] = names.filter((name) => getCentralFault(name))
  if (second)
    throw new UsageError(
      `the mutants "${first}" and "${second}" cannot be combined, because a lab has at most one replication or recovery mutant`,
      'test them in separate runs',
    )
  return names
}

/** Looks up one mutant. Throws UsageError with the closest name if there is none. */
export function findMutant(name: string): MutantName {
  const names = MUTANTS.map((mutant) => mutant.name)
  const found = names.find((known) => known === name)
  if (found) return found
  throw unknownNameError('there is no mutant', name, names, `${LAUNCHER} list mutants`)
}
