import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import {
  listTargetFlags,
  resolveReportsFolder,
  resolveSetting,
  resolveSides,
} from '../../../config/settings.js'
import { clock, readPackageVersion } from '../../../config/surroundings.js'
import { parseSeed } from '../../../generate/seed.js'
import { EXIT } from '../../../model/exit-codes.js'
import { quoteShellWord } from '../../../model/shell-word.js'
import { mapExitCodeToVerdict, VERDICT_STYLES } from '../../../report/conclusion.js'
import { createPainter } from '../../../report/console/paint.js'
import { detectTerminal } from '../../../report/console/terminal.js'
import type { Claim } from '../../../report/events.js'
import { compareGates } from '../../../report/gate/compare.js'
import { type ChangesSince, renderGatePage } from '../../../report/gate/page.js'
import {
  buildGateRecord,
  type GateCommand,
  type GateGroup,
  type GateRecord,
  readGate,
  summarizeGateRun,
} from '../../../report/gate/record.js'
import {
  formatGateConclusion,
  formatVerdict,
  pickWorstExitCode,
} from '../../../report/gate/verdicts.js'
import { createMasker } from '../../../report/mask.js'
import { formatDisplayPath, writeFileAtomically } from '../../../report/render.js'
import { escapeInvisible } from '../../../report/visible.js'
import { printLine, printStderrLine } from '../../../terminal/lines.js'
import { requireEvidence } from '../../output/verdict.js'
import type { GivenFlags } from '../flags.js'
import { VERBS } from '../verbs/verbs.js'
import { type CheckGroup, parseSubcommand, selectGroups } from './groups.js'
import { runImageCommands } from './images.js'
import { runCommand } from './run-command.js'

/** `goldeneye gate`: runs groups of commands and records their results. Returns the worst exit code. */
export async function runGateCommand(names: readonly string[], flags: GivenFlags): Promise<number> {
  const { config, ...specs } = resolveSides(flags)
  const groups = selectGroups(config, specs, names)
  const { against } = flags
  const before = against === undefined ? undefined : readEarlierGate(against, names)
  const startedMs = clock.nowMs()
  const out = resolveReportsFolder(flags)
  const seed = resolveSetting(flags.seed, 'seed', config.seed) ?? '1'
  parseSeed(seed) // Reject an invalid seed before anything runs.
  const given = [...listTargetFlags(flags, config), '--seed', seed]
  const place = { out, given, env: buildChildEnvironment({ ...flags, out, seed }) }
  const images = await runImageCommands(config, flags)
  const done: GateGroup[] = []
  for (const group of groups) {
    done.push(await runGroup(group, place))
    if (isStopped(done.at(-1)?.exitCode)) break
  }
  const record = buildGateRecord({
    tool: readPackageVersion(),
    platform: `${process.platform} ${process.arch}, node ${process.version}`,
    startedAt: new Date(startedMs).toISOString(),
    elapsedMs: clock.nowMs() - startedMs,
    images,
    groups: done,
  })
  const since = before && against ? { file: against, ...compareGates(before, record) } : undefined
  const change = since?.worse.length ? EXIT.findings : EXIT.agree
  const worst = pickWorstExitCode([...done.map((group) => group.exitCode), change])
  const exitCode = requireEvidence(worst, [buildCommandsClaim(groups, done)])
  const page = join(out, 'gate.html')
  writeFileAtomically(join(out, 'gate.json'), `${JSON.stringify(record, null, 1)}\n`)
  writeFileAtomically(page, renderGatePage(record, exitCode, since))
  printGateSummary(record, since)
  printLine(`report ${formatDisplayPath(page)}`)
  return exitCode
}

/** These commands give a verdict without writing the report of a run. */
const VERDICT_WITHOUT_REPORT = /^(?:probe|bisect|check|known check)\b/

/** A command such as `list` or `run --dry-run` exits 0 and tests nothing. */
function buildCommandsClaim(groups: readonly CheckGroup[], done: readonly GateGroup[]): Claim {
  const verbs = groups.flatMap(({ commands }) => commands.map(parseSubcommand))
  const hasVerdict = ({ run, exitCode }: GateCommand, at: number) =>
    exitCode <= EXIT.findings && (run !== undefined || VERDICT_WITHOUT_REPORT.test(verbs[at] ?? ''))
  return {
    what: 'the subject passes the gate',
    unit: 'command',
    asked: verbs.length,
    verified: done.flatMap(({ commands }) => commands).filter(hasVerdict).length,
    because: 'no verdict',
    next: 'include a command that tests the subject, such as "run", and fix those that were inconclusive',
  }
}

/** Reads an earlier gate record, keeping only the selected groups. */
function readEarlierGate(file: string, names: readonly string[]): GateRecord {
  const before = readGate(file)
  const isAsked = ({ name }: GateGroup) => names.length === 0 || names.includes(name)
  return { ...before, groups: before.groups.filter(isAsked) }
}

function isStopped(exitCode = 0): boolean {
  return exitCode >= EXIT.interrupted
}

interface GateContext {
  readonly out: string
  /** The target and seed flags, as command-line arguments. */
  readonly given: readonly string[]
  readonly env: NodeJS.ProcessEnv
}

/**
 * Passes the gate's flags as environment variables, so that a command's own flags win and passwords
 * stay out of its arguments.
 */
function buildChildEnvironment(flags: GivenFlags): NodeJS.ProcessEnv {
  const { subject, reference, profile, config, wait, serverLog, out, seed } = flags
  const given = { subject, reference, profile, config, wait, server_log: serverLog, out, seed }
  const entries = Object.entries(given).filter(([, value]) => value !== undefined)
  const named = entries.map(([name, value]) => [`GOLDENEYE_${name.toUpperCase()}`, value])
  return { ...process.env, ...Object.fromEntries(named) }
}

async function runGroup({ name, commands }: CheckGroup, place: GateContext): Promise<GateGroup> {
  const done: GateCommand[] = []
  for (const words of commands) {
    printStderrLine(`\n${name}: goldeneye ${words.map(quoteShellWord).join(' ')}`)
    done.push(await runOne(words, name, place))
    if (isStopped(done.at(-1)?.exitCode)) break
  }
  return { name, exitCode: pickWorstExitCode(done.map(({ exitCode }) => exitCode)), commands: done }
}

const ID_BYTES = 4

async function runOne(
  words: readonly string[],
  group: string,
  { out, given, env }: GateContext,
): Promise<GateCommand> {
  const startedMs = clock.nowMs()
  const again = formatRerunCommand(words, given)
  const hasReports = listSupportedFlags(words).has('--reporter')
  // The unique name is used to find the run's folder afterwards.
  const name = `gate-${randomBytes(ID_BYTES).toString('hex')}`
  const named = hasReports ? [...words, '--name', `${name}-${group}`, '--out', out] : words
  const { exitCode, lastLine } = await runCommand(named, env)
  const elapsedMs = clock.nowMs() - startedMs
  const folder = existsSync(out) ? readdirSync(out).find((one) => one.includes(name)) : undefined
  if (folder === undefined) {
    const conclusion = lastLine || formatVerdict(exitCode)
    return { again, exitCode, elapsedMs, conclusion }
  }
  return { again, exitCode, elapsedMs, ...summarizeGateRun(join(out, folder), folder) }
}

/** The equivalent command to run outside the gate. `given` holds alternating flags and values. */
function formatRerunCommand(words: readonly string[], given: readonly string[]): string {
  const flags = listSupportedFlags(words)
  const more = given.filter((_, at) => {
    const flag = given[at - (at % 2)] ?? ''
    // A recorded suite has its own seed.
    if (flag === '--seed' && parseSubcommand(words) === 'check') return false
    return flags.has(flag) && !words.some((word) => word.split('=')[0] === flag)
  })
  const typed = ['npx --no-install goldeneye', ...[...words, ...more].map(quoteShellWord)].join(' ')
  return createMasker([])(typed)
}

function listSupportedFlags(words: readonly string[]): ReadonlySet<string> {
  const typed = Object.keys(VERBS[parseSubcommand(words)]?.flags ?? {})
  return new Set(typed.map((flag) => flag.replace(/ .*/, '')))
}

function printGateSummary(record: GateRecord, since: ChangesSince | undefined): void {
  const paint = createPainter(detectTerminal(process.stdout, process.env).color)
  const width = Math.max(...record.groups.map(({ name }) => name.length))
  printLine(`\n${paint('strong', escapeInvisible(formatGateConclusion(record)))}`)
  for (const { name, exitCode, commands } of record.groups) {
    const { tone, glyph } = VERDICT_STYLES[mapExitCodeToVerdict(exitCode)]
    for (const { conclusion } of commands)
      printLine(
        `  ${paint(tone, glyph)} ${escapeInvisible(name).padEnd(width)}  ${escapeInvisible(conclusion)}`,
      )
  }
  const commands = record.groups.flatMap((group) => group.commands)
  for (const name of new Set(commands.flatMap(({ run }) => run?.subject?.name ?? [])))
    printLine(`  subject ${escapeInvisible(name)}`)
  for (const text of since?.worse ?? []) printLine(paint('fail', `  worse: ${text}`))
  for (const text of since?.other ?? []) printLine(`  different: ${text}`)
}
