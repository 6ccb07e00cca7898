import type { Substitute } from './variables.js'

/**
 * State of an `\if` block. `taken`: the current branch runs. `waiting`: no branch has run yet.
 * `past`: an earlier one has. `unknown`: the condition cannot be evaluated.
 */
type Branch = 'taken' | 'waiting' | 'past' | 'unknown'

export class Conditions {
  private readonly open: Branch[] = []

  /** Whether psql would skip the current line, too. */
  get isUntaken(): boolean {
    return /^(?:waiting|past)$/.test(this.open.find((one) => one !== 'taken') ?? '')
  }

  /** Explains why the current line is skipped. Returns undefined if psql would execute it. */
  leftOut(): string | undefined {
    const branch = this.open.find((one) => one !== 'taken')
    if (branch === undefined) return undefined
    return branch === 'unknown'
      ? 'is inside an \\if whose condition is known only at run time'
      : 'is in an \\if branch that is not taken'
  }

  follow(command: string, condition: Substitute | undefined): void {
    const isAround = this.leftOut() === undefined
    if (command === 'if') {
      this.open.push(isAround ? evaluateBranchCondition(condition) : 'past')
      return
    }
    const current = this.open.pop()
    if (command === 'endif' || current === undefined) return
    if (current === 'unknown') this.open.push(current)
    else if (current !== 'waiting') this.open.push('past')
    else this.open.push(command === 'else' ? 'taken' : evaluateBranchCondition(condition))
  }
}

function evaluateBranchCondition(condition: Substitute | undefined): Branch {
  if (condition && 'because' in condition) return 'unknown'
  return isTrue(condition?.text ?? '') ? 'taken' : 'waiting'
}

/**
 * psql accepts `on`, `1` and any prefix of `true` or `yes`. Anything else, even an invalid value,
 * is false.
 */
function isTrue(text: string): boolean {
  const word = text.toLowerCase()
  return word === '1' || word === 'on' || /^(?:t|tr|tru|true|y|ye|yes)$/.test(word)
}
