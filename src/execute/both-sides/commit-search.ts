import { type Distances, findDecidingStep, isCloser } from './run-distance.js'

/** Enough for every combination of seven commits. */
const RUNS_MAX = 128

/** For each commit, whether the reference applies it. */
export type Guess = readonly boolean[]

interface Guessed<Run> {
  readonly guess: Guess
  readonly run: Run
  readonly distances: Distances
}

interface Search<Run> {
  /** A guess wins a tie if it was tried earlier. */
  readonly first: Guess
  readonly tryGuess: (guess: Guess) => Promise<Guessed<Run>>
  readonly explainsAll: (distances: Distances) => boolean
}

interface Found<Run> extends Guessed<Run> {
  /** For each commit, the first step that would be different with its other outcome, or -1. */
  readonly decidedAt: readonly (number | undefined)[]
}

/**
 * Finds the combination of outcomes that is closest to the subject's results. One result may depend on
 * several commits, so they cannot be decided one at a time. Returns undefined if there are too many
 * combinations, and none of those tried explains the results.
 */
export async function searchOutcomes<Run>({
  first,
  tryGuess,
  explainsAll,
}: Search<Run>): Promise<Found<Run> | undefined> {
  let best = await tryGuess(first)
  const tried = new Map([[first.join(), best.distances]])
  const findNext = (): Guess | undefined => {
    for (const guess of iterateGuesses(best.guess, explainsAll(best.distances)))
      if (!tried.has(guess.join())) return guess
    return undefined
  }
  for (let guess = findNext(); guess; guess = findNext()) {
    if (tried.size === RUNS_MAX && !explainsAll(best.distances)) return undefined
    if (tried.size === RUNS_MAX) break
    const next = await tryGuess(guess)
    tried.set(guess.join(), next.distances)
    if (isCloser(next.distances, best.distances)) best = next
  }
  const decidedAt = first.map((_, at) => {
    const other = tried.get(flip(best.guess, at).join())
    return other && findDecidingStep(best.distances, other)
  })
  return { ...best, decidedAt }
}

/** The likeliest guesses come first. A guess that explains everything needs only its neighbors, which show what decides it. */
function* iterateGuesses(best: Guess, isExplained: boolean): Generator<Guess> {
  if (!isExplained) yield* [true, false].map((isApplied) => best.map(() => isApplied))
  for (let flips = 1; flips <= (isExplained ? 1 : best.length); flips += 1)
    yield* iterateFlips(best, flips, 0)
}

function* iterateFlips(guess: Guess, flips: number, from: number): Generator<Guess> {
  if (flips === 0) yield guess
  else
    for (let at = from; at < guess.length; at += 1)
      yield* iterateFlips(flip(guess, at), flips - 1, at + 1)
}

function flip(guess: Guess, at: number): Guess {
  return guess.with(at, !guess[at])
}
