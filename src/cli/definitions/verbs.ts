import type { Command } from 'commander'
import { COMMANDS, type CommandName, type FlagsOf } from '../../config/options/commands.js'
import type { CommandResult } from '../../report/command-result.js'
import { printLine } from '../../report/terminal/lines.js'

/** Takes a command's arguments and flags, and returns the exit code. */
type Handler = (...given: Parameters<Parameters<Command['action']>[0]>) => Promise<number>

/** Each handler imports its command only when it runs, so that `--help` is fast. */
export const HANDLERS: Readonly<Record<string, Handler>> = {
  init: async (options) => (await import('../../commands/init/init.js')).runInitCommand(options),
  run: async (workloads, options) => {
    await checkFlags(options)
    const asked = { ...options, workload: [...workloads, ...(options.workload ?? [])] }
    if (options.lastFailed)
      return (await import('../../commands/run/last-failed.js')).replayLastFailed(asked)
    if (options.dryRun) return (await import('../../commands/run/dry-run.js')).printDryRun(asked)
    const { searchForBugs } = await import('../../commands/run/run.js')
    return (await searchForBugs(asked)).exitCode
  },
  check: async (only, options) =>
    (await import('../../commands/check/check.js'))
      .checkExpectations({ ...options, only })
      .then(({ exitCode }) => exitCode),
  replay: async (files, options) =>
    (await import('../handlers/replay/replay.js')).runReplayCommand(files, options),
  upgrade: async (files, options) =>
    (await import('../../commands/upgrade/upgrade.js')).runUpgradeCommand(files, options),
  bisect: async (word, options) => {
    const { withVersionFlagNames } = await import('../../commands/upgrade/own-flags.js')
    const { bisectVersions } = await import('../../commands/bisect/bisect.js')
    return summarize(withVersionFlagNames(() => bisectVersions(word, options)))
  },
  record: async (options) =>
    summarize((await import('../../commands/record/record.js')).recordTraffic(options)),
  shadow: async (options) =>
    (await import('../../commands/shadow/shadow.js')).runShadowCommand(options),
  reduce: async (file, options) =>
    (await import('../handlers/reduce/reduce.js')).runReduceCommand(file, options),
  export: async (word, options) =>
    (await import('../../commands/export/export.js')).exportCase(word, options),
  'corpus add': async (word, options) =>
    (await import('../../commands/corpus/corpus-add.js')).runCorpusAddCommand(word, options),
  'corpus check': async (names, options) =>
    (await import('../handlers/corpus/corpus-check.js')).runCorpusCheckCommand(names, options),
  'corpus list': async (names, options) =>
    (await import('../handlers/corpus/corpus-list.js')).runCorpusListCommand(names, options),
  'corpus minimize': async (folders, options) =>
    (await import('../handlers/corpus/corpus-minimize.js')).runCorpusMinimizeCommand(
      folders,
      options,
    ),
  'known add': async (words, options) =>
    (await import('../../commands/known/known-add.js')).addKnownDifferences(words, options),
  'known list': async (options) =>
    (await import('../handlers/known/known-list.js')).runKnownListCommand(options),
  'known check': async (options) =>
    (await import('../handlers/known/known-check.js')).runKnownCheckCommand(options),
  'probe types': async (options) =>
    summarize((await import('../../commands/probe/probe-types.js')).probeTypes(options)),
  'probe sql': async (options) =>
    summarize((await import('../../commands/probe/probe-sql.js')).probeSql(options)),
  'probe drivers': async (options) =>
    summarize((await import('../../commands/probe/probe-drivers.js')).probeDriversOf(options)),
  'probe profile': async (options) =>
    summarize(
      (await import('../../commands/probe/probe-types.js')).probeProfile(options),
      options.against === undefined ? 'stderr' : 'stdout',
    ),
  'probe ducklake': async (options) =>
    summarize((await import('../../commands/probe/probe.js')).probeDucklake(options)),
  gate: async (groups, options) =>
    (await import('../handlers/gate/gate.js')).runGateCommand(groups, options),
  report: async (folder, options) =>
    (await import('../handlers/report/report.js')).runReportCommand(folder, options),
  'report history': async (folder, options) =>
    (await import('../../commands/report/report-history.js')).reportHistory(folder, options),
  'report merge': async (folders, options) =>
    (await import('../../commands/report/merge-shards.js')).mergeShards(folders, options).exitCode,
  list: async (what, options) =>
    (await import('../../commands/list/list.js')).runListCommand(what, options),
  lab: async (action, node, options) =>
    (await import('../../commands/lab/lab.js')).runLabCommand(action, node, options),
  clean: async (options) =>
    (await import('../../commands/clean/clean.js')).cleanLeftovers(options, printLine),
} satisfies Record<CommandName, Handler>

const MAIN_USES: Readonly<Record<string, readonly string[]>> = {
  'Test a server in CI': ['init', 'run', 'check'],
  'Replay your own SQL': ['replay', 'record'],
  'Reduce cases and minimize a corpus': ['reduce', 'corpus', 'export'],
}

/** The top-level commands under their headings: the three main uses, then all others. */
export function listCommandGroups(): readonly (readonly [
  title: string,
  names: readonly string[],
])[] {
  const main = Object.values(MAIN_USES).flat()
  const others = Object.keys(COMMANDS).filter((name) => !name.includes(' ') && !main.includes(name))
  return [...Object.entries(MAIN_USES), ['Other commands', others]]
}

/** Waits for a command, prints its summary, and returns its exit code. */
async function summarize(
  running: Promise<CommandResult>,
  to?: 'stdout' | 'stderr',
): Promise<number> {
  const result = await running
  return (await import('../../report/terminal/summary.js')).printSummary(result, to)
}

/** Validates the flags early, before the slow import of the `run` modules. */
async function checkFlags(options: FlagsOf<'run'>): Promise<void> {
  const { resolveSearch } = await import('../../config/search-settings.js')
  const { resolveSides } = await import('../../config/settings.js')
  resolveSearch(options, resolveSides(options).config)
}
