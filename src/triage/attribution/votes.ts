/**
 * The cause of a mismatch, decided by votes. `engine`, `optimizer`: the reference does not agree with itself.
 * `unstable`: the subject does not agree with itself. `node`: another node of the subject agrees with the reference.
 * `wire`: the subject agrees when the statement is sent in another way. `version`: standalone DuckDB in the subject's
 * version answers as the subject does. `baseline`: the endpoint that the user has named as such shows it, too. `genuine`:
 * the subject differs in every run. `upstream`: the reference has the bug itself.
 */
export type Blame =
  | ('engine' | 'optimizer' | 'unstable' | 'node' | 'wire')
  | ('version' | 'baseline' | 'upstream' | 'genuine')

/**
 * Another run of the reduced case, and whether it agrees with the reference's first answer; for `version`, whether it agrees with
 * the subject's.
 */
export interface AttributionRun {
  /** What was run, in words: `the reference with its optimizers off`. */
  readonly voter: string
  readonly about:
    | ('again' | 'engine' | 'optimizer' | 'prepared' | 'version')
    | ('node' | 'wire' | 'subquery' | 'as-text' | 'baseline')
  readonly says: 'agrees' | 'differs' | 'unclear'
  /** What differed, or why the run proves nothing; empty where it agrees. */
  readonly detail: string
}

export interface Attribution {
  readonly blame: Blame
  readonly sentence: string
  readonly votes: readonly AttributionRun[]
  /** What the subject does wrong, where a run has shown more than that the answers differ: `an earlier SET has no effect`. */
  readonly diagnosis?: string
  /** The text that the subject's DuckDB gets in place of the statement, where that explains its answer. */
  readonly rewritten?: string
}

export const UNSENT = 'the result cannot be sent'

/** The values are right as text, and the subquery alone does not make them so: the engine has them, and they are lost on the wire. */
export function rightAsText(votes: readonly AttributionRun[]): AttributionRun | undefined {
  const isWrong = votes.some(({ about, says }) => about === 'subquery' && says === 'differs')
  return votes.find(({ about, says }) => isWrong && about === 'as-text' && says === 'agrees')
}

export interface AttributionFacts {
  readonly isFlaky: boolean
  readonly isBetweenNodes: boolean
  readonly isViolation?: boolean
  readonly isAlone?: boolean
}

/** Decides the cause. The checks have a fixed order, and the first one that the votes confirm wins. */
export function decide(votes: readonly AttributionRun[], suspect: AttributionFacts): Attribution {
  const find = (about: readonly AttributionRun['about'][], says: AttributionRun['says']) =>
    votes.find((vote) => about.includes(vote.about) && vote.says === says)
  const conclude = (blame: Blame, why: string): Attribution => ({
    blame,
    sentence: `${blame}: ${why}`,
    votes,
  })
  const right = suspect.isAlone ? 'does not show it' : 'agrees with the reference'
  const self = find(['again', 'engine', 'prepared'], 'differs')
  if (self) return conclude('engine', `${self.voter} answers otherwise as well`)
  const optimizer = find(['optimizer'], 'differs')
  if (optimizer) return conclude('optimizer', `${optimizer.voter} answers otherwise as well`)
  if (suspect.isViolation) return conclude('wire', 'the endpoint broke the protocol itself')
  if (suspect.isFlaky) return conclude('unstable', 'it showed only in some of the repetitions')
  if (suspect.isBetweenNodes)
    return conclude('node', 'nodes of the subject disagree with each other')
  const node = find(['node'], 'agrees')
  if (node) return conclude('node', `${node.voter} ${right}`)
  const wire = find(['wire'], 'agrees')
  if (wire) return conclude('wire', `${wire.voter} ${right}`)
  const version = find(['version'], 'agrees')
  if (version) return conclude('version', `${version.voter} answers as the subject does`)
  const asText = rightAsText(votes)
  if (asText) return conclude('wire', `${asText.voter} ${right}`)
  return conclude('genuine', tally(votes))
}

function tally(votes: readonly AttributionRun[]): string {
  const ofSubject = votes.filter(({ voter }) => voter.startsWith('the subject'))
  const ofReference = votes.filter((vote) => !ofSubject.includes(vote) && vote.about !== 'version')
  const count = (list: readonly AttributionRun[], says: AttributionRun['says']) =>
    `${list.filter((vote) => vote.says === says).length} of ${list.length}`
  if (ofReference.length === 0)
    return `the subject shows it in ${count(ofSubject, 'differs')} votes`
  const right = `the reference agrees with itself in ${count(ofReference, 'agrees')} votes`
  return ofSubject.length === 0
    ? right
    : `${right}, and the subject differs in ${count(ofSubject, 'differs')}`
}
