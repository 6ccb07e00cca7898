import { UsageError } from '../../core/errors.js'

/**
 * Rewrites usage errors to name the flags of `upgrade` and `bisect`: `--subject "duckdb@1.5"`
 * becomes `--to "1.5"`.
 */
export async function withVersionFlagNames<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    throw new UsageError(renameVersionFlags(error.message), renameVersionFlags(error.hint))
  }
}

function renameVersionFlags(text: string): string {
  return text
    .replaceAll(/--reference(?![\w-])/g, '--from')
    .replaceAll(/--subject(?![\w-])/g, '--to')
    .replaceAll(/duckdb@(?=\d)/g, '')
}
