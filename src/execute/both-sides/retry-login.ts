import type { Trial } from './trial.js'

const LOGIN_RETRIES_MAX = 2

/**
 * Repeats a sequential case if one of its sessions could not log in. A server that reuses its
 * database connections can reject a login because of the state that an earlier case left. Every
 * check of this case would then depend on the order of the cases. A login that keeps failing is
 * returned as it is. `onRetry` must report the attempt, because its results are not checked.
 */
export async function retryFailedLogin<T extends { readonly trial: Trial }>(
  run: () => Promise<T>,
  onRetry?: () => void,
): Promise<T> {
  let result = await run()
  for (let retry = 0; retry < LOGIN_RETRIES_MAX && hasFailedLogin(result.trial); retry += 1) {
    onRetry?.()
    result = await run()
  }
  return result
}

/** If a statement was sent and got no response, the failed login may be the result of a crash, which must be reported. */
export function hasFailedLogin({ evidence }: Trial): boolean {
  if (evidence.concurrent) return false
  const unknown = evidence.subject.records
    .flatMap(({ outcomes }) => outcomes)
    .filter((outcome) => outcome.kind === 'unknown')
  return (
    unknown.some(({ isOpened }) => isOpened === false) &&
    unknown.every(({ isSent }) => isSent === false)
  )
}
