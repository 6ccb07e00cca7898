import { createHmac } from 'node:crypto'

/** Maps a value to a number below `size`. The mapping is consistent and one-to-one. */
export type NumberReplacer = (kind: string, value: bigint, size: bigint) => bigint

/**
 * Creates a replacer from `key`, random bytes that are discarded afterwards. Without the key, the
 * original values cannot be recovered.
 */
export function createNumberReplacer(key: Uint8Array): NumberReplacer {
  const others = new Map<string, bigint>()
  const taken = new Set<string>()
  return (kind, value, size) => {
    const id = `${kind}/${size}/${value}`
    const known = others.get(id)
    if (known !== undefined) return known
    const hash = createHmac('sha512', key).update(id).digest('hex')
    let other = BigInt(`0x${hash}`) % size
    const isTaken = () => taken.has(`${kind}/${size}/${other}`)
    // A value maps to itself only if no other number is free.
    for (let tried = 0n; isTaken() || (other === value && tried < size); tried += 1n)
      other = (other + 1n) % size
    others.set(id, other)
    taken.add(`${kind}/${size}/${other}`)
    return other
  }
}
