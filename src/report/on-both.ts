import { isAbsent } from '../targets/absent.js'

export interface WithReference {
  readonly reference?: { readonly profile: string }
}

export function hasNoReference({ reference }: WithReference): boolean {
  return reference !== undefined && isAbsent(reference)
}

/** Returns a suffix such as ` on both`, or an empty string if the run has no reference. */
export function formatOnBothSuffix(run: WithReference, words = ' on both'): string {
  return hasNoReference(run) ? '' : words
}
