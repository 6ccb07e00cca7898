/**
 * Expands a bare `--anonymize` to its default value. Commander would otherwise take the next
 * argument as the value.
 */
export function expandBareAnonymize(argv: readonly string[]): readonly string[] {
  return argv.map((word) => (word === '--anonymize' ? `${word}=values` : word))
}
