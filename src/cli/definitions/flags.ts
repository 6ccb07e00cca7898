/**
 * Expands a bare `--anonymize` to its default value. Commander would otherwise take the next
 * argument as the value.
 */
export function expandAnonymiseFlag(argv: readonly string[]): readonly string[] {
  return argv.map((word) => (/^--anonymi[sz]e$/.test(word) ? `${word}=values` : word))
}
