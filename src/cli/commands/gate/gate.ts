import { join } from 'node:path'
import { resolveSides } from '../../../config/settings.js'
import { buildGateContext, type GateListener } from '../../../gate/context.js'
import { selectGroups } from '../../../gate/groups.js'
import { runImageCommands } from '../../../gate/images.js'
import { runGate } from '../../../gate/run-gate.js'
import { buildCommandsClaim, pickGateExitCode, readEarlierGate } from '../../../gate/verdict.js'
import { mapExitCodeToVerdict, VERDICT_STYLES } from '../../../report/conclusion.js'
import { createPainter } from '../../../report/console/paint.js'
import { detectTerminal } from '../../../report/console/terminal.js'
import { compareGates } from '../../../report/gate/compare.js'
import { type ChangesSince, renderGatePage } from '../../../report/gate/page.js'
import type { GateRecord } from '../../../report/gate/record.js'
import { listTestLines } from '../../../report/gate/shell-text.js'
import { formatGateConclusion } from '../../../report/gate/verdicts.js'
import { formatDisplayPath, writeFileAtomically } from '../../../report/render.js'
import { escapeInvisible } from '../../../report/visible.js'
import { printLine, printStderrLine } from '../../../terminal/lines.js'
import { requireEvidence } from '../../../terminal/summary.js'
import type { GivenFlags } from '../flags.js'
import { VERBS } from '../verbs/verbs.js'

/** `goldeneye gate`: runs groups of commands and records their results. Returns the worst exit code. */
export async function runGateCommand(names: readonly string[], flags: GivenFlags): Promise<number> {
  const { config, ...specs } = resolveSides(flags)
  const groups = selectGroups({ gates: config.gates, specs, subcommands: VERBS }, names)
  const { against } = flags
  const before = against === undefined ? undefined : readEarlierGate(against, names)
  const context = buildGateContext(flags, config, process.env)
  const images = await runImageCommands(config, flags)
  const record = await runGate(groups, { ...context, ...PRINT_PROGRESS }, images)
  const since = before && against ? { file: against, ...compareGates(before, record) } : undefined
  const exitCode = requireEvidence(pickGateExitCode(record, since), [
    buildCommandsClaim(groups, record),
  ])
  const page = join(context.out, 'gate.html')
  writeFileAtomically(join(context.out, 'gate.json'), `${JSON.stringify(record, null, 1)}\n`)
  writeFileAtomically(page, renderGatePage(record, exitCode, since))
  printGateSummary(record, since)
  printLine(`report ${formatDisplayPath(page)}`)
  return exitCode
}

const PRINT_PROGRESS: GateListener = {
  onCommand: (group, commandLine) => printStderrLine(`\n${group}: ${commandLine}`),
  onOutput: (text) => void process.stdout.write(text),
}

function printGateSummary(record: GateRecord, since: ChangesSince | undefined): void {
  const paint = createPainter(detectTerminal(process.stdout, process.env).color)
  const width = Math.max(...record.groups.map(({ name }) => name.length))
  printLine(`\n${paint('strong', escapeInvisible(formatGateConclusion(record)))}`)
  for (const { name, commands } of record.groups)
    for (const { conclusion, exitCode, shell } of commands) {
      const { tone, glyph } = VERDICT_STYLES[mapExitCodeToVerdict(exitCode)]
      printLine(
        `  ${paint(tone, glyph)} ${escapeInvisible(name).padEnd(width)}  ${escapeInvisible(conclusion)}`,
      )
      const failed = shell?.junit?.tests?.failed.map((test) => test.name) ?? []
      for (const line of listTestLines('failed', failed))
        printLine(`    ${' '.repeat(width)}  ${escapeInvisible(line)}`)
    }
  const commands = record.groups.flatMap((group) => group.commands)
  for (const name of new Set(commands.flatMap(({ run }) => run?.subject?.name ?? [])))
    printLine(`  subject ${escapeInvisible(name)}`)
  for (const text of since?.worse ?? []) printLine(paint('fail', `  worse: ${text}`))
  for (const text of since?.other ?? []) printLine(`  different: ${text}`)
}
