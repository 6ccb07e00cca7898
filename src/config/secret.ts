import { getFileSecret, getSecretVariableName } from '../cases/file-secrets.js'

/**
 * Resolves `${secret:name}` from the input file that contained the secret, or from its environment
 * variable.
 */
export function lookUpSecret(name: string): string | undefined {
  return getFileSecret(name) ?? process.env[getSecretVariableName(name)]
}
