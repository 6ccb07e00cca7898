/**
 * Returns `inner` with some members replaced. Every other member is read from `inner` on each access, so the wrapper of a target
 * or a session cannot lose a capability, including one that is added to the interface later.
 */
export function wrapWithOverrides<T extends object>(inner: T, overrides: Partial<T>): T {
  return new Proxy(inner, {
    get: (_, key) => {
      const owner = key in overrides ? overrides : inner
      const member: unknown = Reflect.get(owner, key)
      return typeof member === 'function' ? member.bind(owner) : member
    },
  })
}

/** For a wrapper that is a class: it does not compile unless it declares the optional members of `T` too. */
export type AllMembers<T> = { readonly [K in keyof Required<T>]: T[K] }
