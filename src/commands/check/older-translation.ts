import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { LIMITATION } from '../../core/input.js'
import type { SuiteCase } from './expectations/suite/suite-folder.js'

/** The version of the readers, the translation and the evidence rules. Suites without one have the first. */
export const TRANSLATION_VERSION = 3

/** The statements that the first version skipped, or translated differently. */
const RETRANSLATED =
  /\bCLOSE\s+\S|\bDECLARE\b[^;]*\b(?:HOLD|LIMIT|OFFSET|FOR\s+(?:UPDATE|SHARE|NO|KEY))\b|\b(?:ANY|SOME|ALL)\s*\(\s*'\{|^\s*DROP\s[^;]*,/i

/**
 * Whether a file may differ from its recorded copy only because goldeneye now translates it differently. A file
 * that cannot be tested in full never passed, so it need not stay as it was recorded.
 */
export function mayBeRetranslated({ source }: SuiteCase, file: LoadedCase): boolean {
  const { translation = 1 } = source ?? {}
  if (translation >= TRANSLATION_VERSION) return false
  if (file.skipped.some(({ reason }) => reason.endsWith(LIMITATION))) return false
  if (isReadAnew(file)) return true
  if (translation > 1) return false
  return (file.sources ?? []).some((one) =>
    RETRANSLATED.test(one?.written ?? one?.recorded?.replace(/\(\s*\$\d/g, "('{") ?? ''),
  )
}

/** The second version merged sessions, missed prompts and commands, and skipped `set_config`. */
function isReadAnew({ reading, sources = [] }: LoadedCase): boolean {
  if (reading?.form === 'report' || reading?.infersSessions) return true
  return sources.some(
    (one) =>
      one?.original?.hasOwnStorage !== undefined ||
      /\bset_config\b/i.test(one?.written ?? one?.recorded ?? ''),
  )
}
