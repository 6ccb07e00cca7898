import { clip } from './clip.js'

/** Messages are truncated because they may quote a token from an input file, which can be megabytes long. */
const MESSAGE_LENGTH_MAX = 1_500

/**
 * A user error, with a one-sentence message and a hint on what to do. The command exits with code 2
 * and prints no stack trace.
 */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(clip(message, MESSAGE_LENGTH_MAX))
  }
}

/** A case needs fault commands that the user has not requested. The command exits with code 3. */
export class ConsentMissing extends UsageError {
  constructor(reason: string) {
    super(`the case did not run: ${reason}`, 'add that flag if the cluster is disposable')
  }
}

/** A target is unusable for the rest of the run. The command exits with code 3. */
export class TargetLost extends Error {
  override readonly name = 'TargetLost'
  /** Has no final period, because reports embed it in a longer sentence. */
  readonly reason: string
  constructor(
    readonly target: string,
    reason: string,
  ) {
    super(`${target} is unreachable: ${reason.replace(/\.$/, '')}`)
    this.reason = reason.replace(/\.$/, '')
  }
}

/** The user stopped the run in the middle of a case. The case proves nothing about either side. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor() {
    super('stopped in the middle of a case')
  }
}

/** A bug in goldeneye. The command ends with exit code 4 and asks the user to report it. */
export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

/** Checks an internal invariant. Throws AssertionFailure if it does not hold. */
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
