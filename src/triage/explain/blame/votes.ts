import type { Diagnosed } from '../../../core/diagnosis.js'

/**
 * The component at fault, as decided by attribution runs.
 *
 * - `engine`, `optimizer`: the reference disagrees with itself.
 * - `unstable`: the subject disagrees with itself.
 * - `node`: a different node of the subject agrees with the reference.
 * - `wire`: the subject agrees if the statement is sent in a different protocol mode.
 * - `version`: standalone DuckDB of the subject's version returns the subject's result.
 * - `baseline`: the mismatch also reproduces on the user's baseline endpoint.
 * - `upstream`: the reference itself has the bug.
 * - `genuine`: the subject differs in every run.
 */
export type Blame =
  | ('engine' | 'optimizer' | 'unstable' | 'node' | 'wire')
  | ('version' | 'baseline' | 'upstream' | 'genuine')

/**
 * One rerun of the reduced case, and whether it agrees with the reference's first result. A
 * `version` run is compared with the subject's result instead.
 */
export interface AttributionRun {
  /** Describes the run: `the reference with its optimizers off`. */
  readonly voter: string
  /** For a run on the reference with other settings: `with its optimizers off`. */
  readonly settings?: string
  readonly about:
    | ('again' | 'engine' | 'optimizer' | 'prepared' | 'version')
    | ('node' | 'wire' | 'subquery' | 'as-text' | 'baseline')
  readonly says: 'agrees' | 'differs' | 'unclear'
  /** What differed, or why the run is inconclusive. Empty if it agrees. */
  readonly detail: string
}

export interface Attribution extends Diagnosed {
  readonly blame: Blame
  readonly sentence: string
  readonly votes: readonly AttributionRun[]
  /** The SQL that the subject's DuckDB received instead of the statement, if that explains its result. */
  readonly rewritten?: string
  /** The subject's result would be correct before the case's last write, as on a lagging node. */
  readonly missesLastWrite?: true
  /** For an upstream bug that the reference alone does not reproduce: the two targets that do. */
  readonly targets?: { readonly reference: string; readonly subject: string }
}

export const UNSENT = 'the result cannot be sent'

/**
 * Returns the run in which casting to text fixed the values although a plain subquery did not. The
 * engine then computes the right values, and they are lost on the wire.
 */
export function findCorrectAsTextRun(votes: readonly AttributionRun[]): AttributionRun | undefined {
  const isWrong = votes.some(({ about, says }) => about === 'subquery' && says === 'differs')
  return votes.find(({ about, says }) => isWrong && about === 'as-text' && says === 'agrees')
}

export interface AttributionFacts {
  readonly isFlaky: boolean
  readonly isBetweenNodes: boolean
  readonly isViolation?: boolean
  readonly isAlone?: boolean
}

/** Decides which component is at fault. The checks run in a fixed order, and the first that applies wins. */
export function decideBlame(
  votes: readonly AttributionRun[],
  suspect: AttributionFacts,
): Attribution {
  const find = (about: readonly AttributionRun['about'][], says: AttributionRun['says']) =>
    votes.find((vote) => about.includes(vote.about) && vote.says === says)
  const conclude = (blame: Blame, why: string): Attribution => ({
    blame,
    sentence: `${blame}: ${why}`,
    votes,
  })
  const right = suspect.isAlone ? 'does not reproduce it' : 'agrees with the reference'
  const self = find(['again', 'engine', 'prepared'], 'differs')
  if (self) return conclude('engine', `${self.voter} also returns a different result`)
  const optimizer = find(['optimizer'], 'differs')
  if (optimizer) return conclude('optimizer', `${optimizer.voter} also returns a different result`)
  if (suspect.isViolation) return conclude('wire', 'the server violated the protocol')
  if (suspect.isFlaky) return conclude('unstable', 'it reproduced only in some runs')
  if (suspect.isBetweenNodes)
    return conclude('node', 'nodes of the subject disagree with each other')
  const node = find(['node'], 'agrees')
  if (node) return conclude('node', `${node.voter} ${right}`)
  const wire = find(['wire'], 'agrees')
  if (wire) return conclude('wire', `${wire.voter} ${right}`)
  const version = find(['version'], 'agrees')
  if (version) return conclude('version', `${version.voter} returns the same result as the subject`)
  const asText = findCorrectAsTextRun(votes)
  if (asText) return conclude('wire', `${asText.voter} ${right}`)
  return conclude('genuine', summarizeRuns(votes))
}

function summarizeRuns(votes: readonly AttributionRun[]): string {
  const ofSubject = votes.filter(({ voter }) => voter.startsWith('the subject'))
  const ofReference = votes.filter((vote) => !ofSubject.includes(vote) && vote.about !== 'version')
  const count = (list: readonly AttributionRun[], says: AttributionRun['says']) =>
    `${list.filter((vote) => vote.says === says).length} of ${list.length}`
  if (ofReference.length === 0)
    return `the subject reproduces it in ${count(ofSubject, 'differs')} attribution runs`
  const right = `the reference agrees with itself in ${count(ofReference, 'agrees')} attribution runs`
  return ofSubject.length === 0
    ? right
    : `${right}, and the subject differs in ${count(ofSubject, 'differs')}`
}
