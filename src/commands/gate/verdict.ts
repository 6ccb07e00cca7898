import { EXIT } from '../../core/exit-codes.js'
import type { Claim } from '../../report/events.js'
import type { GateChanges } from '../../report/gate/changes.js'
import {
  type GateCommand,
  type GateGroup,
  type GateRecord,
  readGate,
} from '../../report/gate/record.js'
import { pickWorstExitCode } from '../../report/gate/verdicts.js'
import type { CheckGroup } from './groups.js'

/** Reads an earlier gate record, keeping only the selected groups. Throws UsageError. */
export function readEarlierGate(file: string, names: readonly string[]): GateRecord {
  const before = readGate(file)
  const isSelected = ({ name }: GateGroup) => names.length === 0 || names.includes(name)
  return { ...before, groups: before.groups.filter(isSelected) }
}

/** The worst exit code of the groups. A regression counts as a finding. */
export function pickGateExitCode({ groups }: GateRecord, changes: GateChanges | undefined): number {
  const regression = changes?.worse.length ? EXIT.findings : EXIT.agree
  return pickWorstExitCode([...groups.map(({ exitCode }) => exitCode), regression])
}

/** These commands give a verdict without writing the report of a run. */
const VERDICT_WITHOUT_REPORT = /^(?:probe|bisect|check|known check)\b/

/** A command such as `list` or `run --dry-run` exits 0 and tests nothing. */
export function buildCommandsClaim(groups: readonly CheckGroup[], record: GateRecord): Claim {
  const needsReport = groups
    .flatMap(({ commands }) => commands)
    .map(
      (command) => command.kind === 'goldeneye' && !VERDICT_WITHOUT_REPORT.test(command.subcommand),
    )
  const hasVerdict = ({ run, exitCode }: GateCommand, at: number) =>
    exitCode <= EXIT.findings && (run !== undefined || !needsReport[at])
  return {
    what: 'the subject passes the gate',
    unit: 'command',
    asked: needsReport.length,
    verified: record.groups.flatMap(({ commands }) => commands).filter(hasVerdict).length,
    because: 'no verdict',
    next: 'include a command that tests the subject, such as "run", and fix those that were inconclusive',
  }
}
