import type { Command } from 'commander'
import { formatCommand } from '../../core/launcher.js'

/** What `-h` prints. Each entry is one line, and the whole text fits 24 lines of 80 columns. */
interface ShortHelp {
  readonly summary: string
  /** The arguments of each example, with what it does. */
  readonly examples: Readonly<Record<string, string>>
  readonly flags: Readonly<Record<string, string>>
}

const SUBJECT = { '--subject <target>': 'test this URL or configured target (default: the lab)' }
const RESTART = { '--restart <command>': 'restart the server with this command after a crash' }
const CONFIG = { '--config <file>': 'read this file instead of goldeneye.config.json' }

const RUN: ShortHelp = {
  summary: 'Search for bugs: compare generated SQL on your server and on standalone DuckDB.',
  examples: {
    '--subject postgres://me@localhost:5432/db': 'test a server for one minute',
    '--subject URL --seed 1 --cases 20': 'run the same cases every time',
  },
  flags: {
    ...SUBJECT,
    '--duration <time>': 'stop after this time (default: 60s, up to 2m more)',
    '--seed <number>': 'generate the cases from this seed (default: random)',
    '--cases <n>': 'stop after this many cases',
    '--faults <names>': 'inject these faults, such as kill-leader',
    ...RESTART,
    '--workers <n>': 'run this many cases concurrently (default: automatic)',
    '--max-findings <n>': 'stop after this many distinct findings',
    '--dry-run': 'print the SQL without connecting to the subject',
    ...CONFIG,
  },
}

const CHECK: ShortHelp = {
  summary: 'Run a recorded suite, and fail only if something got worse.',
  examples: {
    '--subject URL --update': "record the server's behavior in corpus/expected",
    '--subject URL': 'exit 1 if a result is worse than the recorded one',
  },
  flags: {
    '--subject <target>': 'test this URL or configured target',
    '--update': 'record the current results as the expectations',
    '--regenerate': 'with --update, generate new cases',
    '--workload <name>': 'with --update, generate only this workload',
    '--cases <n>': 'with --update, generate this many cases per workload',
    '--last-failed': 'run only the cases that failed when last checked',
    '--bail': 'stop after the first case with a regression',
    '--faults <names>': 'also run or record the cases with these faults',
    ...RESTART,
    ...CONFIG,
  },
}

const REPLAY: ShortHelp = {
  summary: 'Compare your own SQL, or a finding, on your server and on standalone DuckDB.',
  examples: {
    'schema.sql queries.sql --subject URL': 'compare scripts, dumps, logs or traces',
    'GE-7f3a9c21 --subject URL --step': 'go through a finding step by step',
  },
  flags: {
    ...SUBJECT,
    '--step': 'pause before each step, and show both results',
    '--keep': 'keep the data on both sides for inspection',
    '--anonymize [what]': 'replace the values, so that you can share the report',
    '--timeout <time>': 'limit the time for each statement (default: 30s)',
    '--faults <names>': 'run each file through these faults, such as kill-leader',
    ...RESTART,
    ...CONFIG,
  },
}

const SHORT_HELP: Readonly<Record<string, ShortHelp>> = { run: RUN, check: CHECK, replay: REPLAY }

/** Gives a command with many flags a short `-h`. For the others, `-h` stays the same as `--help`. */
export function addShortHelp(command: Command, name: string): void {
  const help = SHORT_HELP[name]
  if (!help) return
  command
    .helpOption('--help', 'show all flags')
    .option('-h', 'show examples and the most common flags')
    .on('option:h', () => {
      const usage = command.createHelp().commandUsage(command)
      command.configureHelp({ formatHelp: () => formatShortHelp(name, usage, help) }).help()
    })
}

function formatShortHelp(name: string, usage: string, help: ShortHelp): string {
  const width = Math.max(...Object.keys(help.flags).map(({ length }) => length))
  const command = formatCommand(...name.split(' '))
  const lines = [
    `Usage: ${usage}`,
    help.summary,
    '',
    'Examples:',
    ...Object.entries(help.examples).flatMap(([words, purpose]) => [
      `  # ${purpose}`,
      `  ${command} ${words}`,
    ]),
    '',
    'Common flags:',
    ...Object.entries(help.flags).map(([syntax, text]) => `  ${syntax.padEnd(width)}  ${text}`),
    '',
    `${command} --help lists all flags.`,
  ]
  return `${lines.join('\n')}\n`
}
