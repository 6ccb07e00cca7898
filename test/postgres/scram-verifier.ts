import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto'

/**
 * Builds the verifier that PostgreSQL stores for a password (RFC 5803). Before version 16, this is
 * the only way to change the iteration count.
 */
export function scramVerifier(password: string, iterations: number): string {
  const salt = randomBytes(16)
  const salted = pbkdf2Sync(password, salt, iterations, 32, 'sha256')
  const keyed = (text: string) => createHmac('sha256', salted).update(text).digest()
  const stored = createHash('sha256').update(keyed('Client Key')).digest('base64')
  const server = keyed('Server Key').toString('base64')
  return `SCRAM-SHA-256$${iterations}:${salt.toString('base64')}$${stored}:${server}`
}
