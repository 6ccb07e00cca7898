import type { FlagsOf } from '../../config/options/commands.js'
import { toFlagName } from '../../config/options/flag.js'
import { resolveSides, type TargetFlags } from '../../config/settings.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { refuseToOverwrite, writeNewFile } from '../../core/files/new-files.js'
import type { Profile } from '../../core/profile.js'
import { type CommandResult, maskResult, requireEvidence } from '../../report/command-result.js'
import { detectTerminal } from '../../report/console/terminal.js'
import { createMasker } from '../../report/mask.js'
import { writeOwn } from '../../report/terminal/guard.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { type ProgressPrinter, probeProgress } from '../../report/terminal/progress.js'
import { runToResult } from '../../runner/lifecycle/interrupt.js'
import { openSides } from '../../runner/open-targets/sides.js'
import type { CommandOptions } from '../shared/options.js'
import { formatFitnessReport, probeDuckLakeFitness, summarizeFitness } from './ducklake/fitness.js'
import { ProbeSession } from './session.js'

export type ProbeFlags = CommandOptions<'probe types'> &
  FlagsOf<'probe sql'> &
  FlagsOf<'probe drivers'> &
  FlagsOf<'probe profile'> &
  FlagsOf<'probe ducklake'>

interface Probe {
  readonly reference: ProbeSession
  readonly subject: ProbeSession
  readonly profile: Profile
  readonly signal: AbortSignal
  readonly date: string
  readonly hasColours: boolean
  readonly progress: ProgressPrinter
  print(text: string): void
  write(flag: 'html' | 'jsonFile' | 'output', text: () => string): void
}

type Ask = (opened: Probe) => Promise<CommandResult>

/**
 * Opens standalone DuckDB and the endpoint, calls `ask`, and returns its result. Throws
 * UsageError and TargetLost.
 */
export function runProbeCommand(flags: ProbeFlags, ask: Ask): Promise<CommandResult> {
  return runToResult((signal) => runProbeOnSides(ask, flags, signal), flags)
}

async function runProbeOnSides(
  ask: Ask,
  flags: ProbeFlags,
  signal: AbortSignal,
): Promise<CommandResult> {
  const { config: _, ...specs } = resolveSides({ ...flags, reference: 'duckdb' })
  const files = (['html', 'jsonFile', 'output'] as const).flatMap((name) => {
    const path = flags[name]
    return typeof path === 'string' ? [{ name, path, flag: toFlagName(name) }] : []
  })
  const isForced = flags.force === true
  refuseToOverwrite(files, isForced)
  const sessions: ProbeSession[] = []
  const opened = await openSides(specs, ({ target, detail }) =>
    printStderrLine(`${target}: ${detail}`),
  )
  try {
    const { profile, ...targets } = opened.sides
    for (const target of [targets.reference, targets.subject])
      sessions.push(await ProbeSession.open(target, nextScope()))
    const [reference, subject] = sessions as [ProbeSession, ProbeSession]
    const mask = createMasker(opened.secrets)
    const result = await ask({
      reference,
      subject,
      profile,
      signal,
      date: new Date(clock.nowMs()).toISOString().slice(0, 10),
      hasColours: detectTerminal(process.stdout, process.env).color,
      progress: probeProgress(flags.quiet === true),
      print: (text) => writeOwn(process.stdout, mask(text), 'colours'),
      write: (flag, text) => {
        const file = files.find(({ name }) => name === flag)
        if (file) writeNewFile(file, mask(text()), isForced)
      },
    })
    const claims = opened.listMutantClaims().filter(({ verified }) => verified === 0)
    const judged =
      result.exitCode === EXIT.agree && claims.length > 0
        ? requireEvidence({ ...result, claims })
        : result
    return maskResult({ ...judged, subject: targets.subject.facts.name, report: flags.html }, mask)
  } finally {
    try {
      for (const session of sessions) await session.close()
    } finally {
      await opened.close()
    }
  }
}

export function requireWireProtocol(flags: TargetFlags): void {
  if (resolveSides({ ...flags, reference: 'duckdb' }).subject.kind !== 'duckdb') return
  throw new UsageError(
    'in-process DuckDB has no wire protocol to probe',
    'give --subject lab, a URL such as postgres://user@host:5432/db, or a name from the config file',
  )
}

/**
 * `goldeneye probe ducklake`: checks whether the endpoint can host a DuckLake catalog.
 */
export async function probeDucklake(flags: ProbeFlags): Promise<CommandResult> {
  requireWireProtocol(flags)
  return runProbeCommand(flags, async ({ subject: { target, scope }, print, hasColours }) => {
    const fitness = await probeDuckLakeFitness(target, scope)
    print(formatFitnessReport(fitness, target.facts, hasColours))
    return summarizeFitness(fitness)
  })
}
