import leven from 'leven'
import { UsageError } from './errors.js'

/**
 * Finds the closest known word for a "did you mean" hint. Undefined if more than a third of the
 * word would have to change.
 */
export function findNearestWord(word: string, known: readonly string[]): string | undefined {
  const scored = known
    .map((candidate) => ({ candidate, distance: computeEditDistance(word, candidate) }))
    .sort((a, b) => a.distance - b.distance)
  const best = scored[0]
  return best && best.distance <= Math.ceil(best.candidate.length / 3) ? best.candidate : undefined
}

/** Builds the error for an unknown name. `what` starts the message, as in `there is no mutant`. */
export function unknownNameError(
  what: string,
  name: string,
  known: readonly string[],
  otherwise = `there are ${known.join(', ')}`,
): UsageError {
  const close = findNearestWord(name, known)
  return new UsageError(`${what} "${name}"`, close ? `did you mean ${close}?` : otherwise)
}

/** Swapped letters count as one edit, so that `rnu` is close to `run`. */
function computeEditDistance(left: string, right: string): number {
  const distance = leven(left, right)
  const sortLetters = (word: string) => [...word].sort().join('')
  return distance === 2 && sortLetters(left) === sortLetters(right) ? 1 : distance
}
