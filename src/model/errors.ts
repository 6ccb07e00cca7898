import { clip } from './clip.js'

/** A message may repeat a word of a file, and a word may be a megabyte. */
const MESSAGE_LENGTH_MAX = 1_500

/** A mistake of the user: one sentence and what to do next. The command ends with exit code 2 and no stack trace. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(clip(message, MESSAGE_LENGTH_MAX))
  }
}

/** A target that cannot be used any more in this run. The command ends with exit code 3. */
export class TargetLost extends Error {
  override readonly name = 'TargetLost'
  /** Without a full stop, because a report continues the sentence. */
  readonly reason: string
  constructor(
    readonly target: string,
    reason: string,
  ) {
    super(`${target} is lost: ${reason.replace(/\.$/, '')}`)
    this.reason = reason.replace(/\.$/, '')
  }
}

/** The user stopped the run in the middle of a case. The case proves nothing about either side. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor() {
    super('stopped in the midst of a case')
  }
}

/** A bug in goldeneye. The command ends with exit code 4 and asks the user to report it. */
export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

/** Throws AssertionFailure where a condition does not hold that goldeneye's own code guarantees. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message)
}

/** For the default branch of a switch over a union. It is reached only when the switch lacks a case. */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable: ${JSON.stringify(value)}`)
}

export function refuse(message: string, hint: string): never {
  throw new UsageError(message, hint)
}
