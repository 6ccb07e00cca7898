import { printConditions } from '../../../cases/known-conditions.js'
import { printMatch } from '../../../cases/known-match-line.js'
import {
  getTodayIsoDate,
  loadKnownIfPresent,
  resolveKnownFolder,
} from '../../../commands/known/known-folder.js'
import type { CommandOptions } from '../../../commands/shared/options.js'
import { loadConfig } from '../../../config/config.js'
import { EXIT } from '../../../core/exit-codes.js'
import { printLine } from '../../../report/terminal/lines.js'
import { escapeInvisible } from '../../../report/visible.js'
import type { KnownCase } from '../../../triage/excuse/known/known-case.js'
import { isExpired } from '../../../triage/excuse/known/known-events.js'

/** `goldeneye known list`: prints the known differences. Returns the exit code. */
export async function runKnownListCommand(flags: CommandOptions<'known list'>): Promise<number> {
  const folder = resolveKnownFolder(flags, loadConfig(flags.config).knownDifferences)
  const all = await loadKnownIfPresent(folder)
  const text = flags.json
    ? JSON.stringify(
        all.map(({ name, file, known }) => ({ name, file, ...known })),
        null,
        2,
      )
    : all.flatMap((known) => formatKnownDifference(known, getTodayIsoDate())).join('\n')
  printLine(text || `no known differences in ${folder}`)
  return EXIT.agree
}

function formatKnownDifference({ name, known }: KnownCase, day: string): readonly string[] {
  const { issue, reason, owner, expires, applies, match, also = [] } = known
  const until = isExpired(expires, day) ? `expired ${expires}` : `until ${expires}`
  const facts = [
    issue,
    ...(owner === undefined ? [] : [owner]),
    ...(expires === undefined ? [] : [until]),
    applies.length === 0 ? 'everywhere' : printConditions(applies),
  ]
  const below = [
    facts.map((fact) => escapeInvisible(fact)).join('  '),
    escapeInvisible(reason),
    printMatch(match),
  ]
  return [
    escapeInvisible(name),
    ...[...below, ...also.map((way) => `also ${way}`)].map((line) => `  ${line}`),
  ]
}
