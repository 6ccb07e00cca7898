import { join } from 'node:path'
import type { FlagsOf } from '../../config/options/commands.js'
import { resolveSides } from '../../config/settings.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import { mapExitCodeToVerdict, VERDICT_STYLES } from '../../report/conclusion.js'
import { compareGates } from '../../report/gate/compare.js'
import { type ChangesSince, renderGatePage } from '../../report/gate/page.js'
import type { GateRecord } from '../../report/gate/record.js'
import { listTestLines } from '../../report/gate/shell-text.js'
import { formatGateConclusion } from '../../report/gate/verdicts.js'
import { formatDisplayPath } from '../../report/render.js'
import { buildGateContext, type GateListener } from './context.js'
import { selectGroups } from './groups.js'
import { runImageCommands } from './images.js'
import { runGate } from './run-gate.js'
import { buildCommandsClaim, pickGateExitCode, readEarlierGate } from './verdict.js'

/** `goldeneye gate`: runs groups of commands and records their results. The exit code is the worst one. */
export async function runReleaseGate(
  names: readonly string[],
  flags: FlagsOf<'gate'>,
  listener: GateListener,
): Promise<CommandResult> {
  const { config, ...specs } = resolveSides(flags)
  const groups = selectGroups({ gates: config.gates, specs }, names)
  const { against } = flags
  const before = against === undefined ? undefined : readEarlierGate(against, names)
  const context = buildGateContext(flags, config, process.env)
  const images = await runImageCommands(config, flags)
  const record = await runGate(groups, { ...context, ...listener }, images)
  const since = before && against ? { file: against, ...compareGates(before, record) } : undefined
  const page = join(context.out, 'gate.html')
  const result = requireEvidence({
    ...summarizeGate(record, since),
    claims: [buildCommandsClaim(groups, record)],
    report: formatDisplayPath(page),
  })
  writeWholeFile(join(context.out, 'gate.json'), `${JSON.stringify(record, null, 1)}\n`, 'replace')
  writeWholeFile(page, renderGatePage(record, result.exitCode, since), 'replace')
  return result
}

function summarizeGate(record: GateRecord, since: ChangesSince | undefined): CommandResult {
  const commands = record.groups.flatMap((group) => group.commands)
  const subjects = new Set(commands.flatMap(({ run }) => run?.subject?.name ?? []))
  const { worse = [], other = [] } = since ?? {}
  const regressions = worse.length > 0 ? `; worse than ${since?.file}` : ''
  return {
    exitCode: pickGateExitCode(record, since),
    conclusion: formatGateConclusion(record) + regressions,
    subject: [...subjects].join(', ') || undefined,
    rows: [
      ['groups', listCommandLines(record)],
      ['worse', worse, 'fail'],
      ['different', other],
    ],
  }
}

function listCommandLines({ groups }: GateRecord): readonly string[] {
  const width = Math.max(...groups.map(({ name }) => name.length))
  return groups.flatMap(({ name, commands }) =>
    commands.flatMap(({ conclusion, exitCode, shell }) => {
      const { glyph } = VERDICT_STYLES[mapExitCodeToVerdict(exitCode)]
      const failed = shell?.junit?.tests?.failed.map((test) => test.name) ?? []
      return [conclusion, ...listTestLines('failed', failed)].map(
        (line) => `${glyph} ${name.padEnd(width)}  ${line}`,
      )
    }),
  )
}
