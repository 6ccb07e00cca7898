import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { LIMITATION } from '../../core/input.js'
import type { SuiteCase } from './expectations/suite/suite-folder.js'

/** The version of the translation from PostgreSQL's SQL. Suites without one have the first. */
export const TRANSLATION_VERSION = 2

/** The statements that the first version skipped, or translated differently. */
const RETRANSLATED =
  /\bCLOSE\s+\S|\bDECLARE\b[^;]*\b(?:HOLD|LIMIT|OFFSET|FOR\s+(?:UPDATE|SHARE|NO|KEY))\b|\b(?:ANY|SOME|ALL)\s*\(\s*'\{|^\s*DROP\s[^;]*,/i

/**
 * Whether a file may differ from its recorded copy only because goldeneye now translates it differently. A file
 * that cannot be tested in full never passed, so it need not stay as it was recorded.
 */
export function mayBeRetranslated({ source }: SuiteCase, file: LoadedCase): boolean {
  if (source?.translation !== undefined) return false
  if (file.skipped.some(({ reason }) => reason.endsWith(LIMITATION))) return false
  return (file.sources ?? []).some((one) =>
    RETRANSLATED.test(one?.written ?? one?.recorded?.replace(/\(\s*\$\d/g, "('{") ?? ''),
  )
}
