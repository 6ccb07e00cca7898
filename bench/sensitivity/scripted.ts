import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { diceOf } from '../../src/generate/dice.js'
import { drawWorkloadCase } from './cases.js'
import { COMMANDS, type CommandName, type Project, recordSuite, runCommand } from './commands.js'
import { EXCUSES, type ExcuseCase, SILENT_ORACLE } from './excuses.js'
import { loseWrite, type Misbehavior, MisbehaviorScript } from './misbehavior.js'
import { startSabotagingServer } from './server.js'

/** The exit code after one sabotage of a case beside a gap, or of a concurrent case. */
export interface ScriptedOutcome {
  readonly group: string
  readonly name: string
  readonly command: CommandName
  readonly exitCode: number | null
}

const CONCURRENT_SABOTAGES = 4
/** Every burst has at least this many writes. */
const BURST_WRITES_MIN = 10

/** Loses or repeats one write of concurrent clients, once. */
function drawConcurrentCase(seed: number, index: number): ExcuseCase {
  const dice = diceOf(seed + index)
  const outside = Array.from(
    { length: CONCURRENT_SABOTAGES },
    (_, at): Misbehavior => ({
      match: /\bINSERT\s+INTO\b.*\b(?:keyed|plain)\b/is,
      on: ({ isIdle }) => isIdle,
      needsSuccess: true,
      nth: 1 + dice.below(BURST_WRITES_MIN),
      // If a key rejects the second INSERT, the client gets an error for a write that was applied.
      act: at % 2 === 0 ? loseWrite : ({ execute }) => execute().then(() => execute()),
    }),
  )
  return {
    name: `write-bursts #${index}`,
    text: drawWorkloadCase('write-bursts', BigInt(seed), index),
    outside,
  }
}

export async function measureScripted(
  { cli, folder }: Pick<Project, 'cli' | 'folder'>,
  { seed, concurrentCases }: { readonly seed: number; readonly concurrentCases: number },
): Promise<readonly ScriptedOutcome[]> {
  const all = [
    ...Object.entries(EXCUSES).flatMap(([reason, cases]) =>
      cases.map((one) => [`beside a gap: ${reason}`, one] as const),
    ),
    ...Array.from(
      { length: concurrentCases },
      (_, at) => ['concurrent clients', drawConcurrentCase(seed, at)] as const,
    ),
  ]
  const outcomes: ScriptedOutcome[] = []
  for (const [at, [group, one]] of all.entries())
    for (const result of await sabotageCase(one, { cli, folder: join(folder, `scripted-${at}`) }))
      outcomes.push({ ...result, group, name: one.name })
  return outcomes
}

/** Returns the file's path within the folder. */
export function writeExcuseCase(
  { text, extension = 'sql' }: Pick<ExcuseCase, 'text' | 'extension'>,
  folder: string,
): string {
  const file = `cases/a.${extension}`
  mkdirSync(join(folder, 'cases'), { recursive: true })
  writeFileSync(join(folder, file), text)
  writeFileSync(join(folder, 'silent-oracle.mjs'), SILENT_ORACLE)
  return file
}

async function sabotageCase(one: ExcuseCase, place: Pick<Project, 'cli' | 'folder'>) {
  const { nodes, standing = [], flags = [] } = one
  const words = [writeExcuseCase(one, place.folder), ...flags]
  const script = new MisbehaviorScript()
  const server = await startSabotagingServer({ nodes, intercept: script.intercept })
  const project = { ...place, url: server.url, hasBugs: false }
  const results: Pick<ScriptedOutcome, 'command' | 'exitCode'>[] = []
  try {
    script.reset(standing)
    await recordSuite(project, flags)
    for (const command of COMMANDS) {
      const control = await runCommand(project, command, words)
      if (control.exitCode !== 0 && control.exitCode !== 3)
        throw new Error(`${one.name} fails without a sabotage:\n${control.printed}`)
      for (const sabotage of one.outside) {
        script.reset([sabotage, ...standing])
        const { exitCode } = await runCommand(project, command, words)
        if (script.applied.has(sabotage)) results.push({ command, exitCode })
      }
      script.reset(standing)
    }
    if (results.length === 0) throw new Error(`no sabotage of ${one.name} was applied`)
    return results
  } finally {
    await server.close()
  }
}
