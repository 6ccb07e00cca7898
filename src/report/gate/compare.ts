import { formatActivityText, isSmokeCheck } from '../case-tables.js'
import { formatCount, pluralize } from '../numbers.js'
import { escapeInvisible } from '../visible.js'
import type { GateChanges } from './changes.js'
import { compareShellCommands } from './compare-shell.js'
import type { GateGroup, GateRecord, GateRun } from './record.js'
import { formatVerdict } from './verdicts.js'

const CASES_NAMED = 5

/** Compares a gate with an earlier one, for the groups and cases that both ran. */
export function compareGates(before: GateRecord, after: GateRecord): GateChanges {
  const pairs = before.groups.map((was) => ({
    was,
    now: after.groups.find(({ name }) => name === was.name),
  }))
  const isReworded = before.wording !== after.wording
  const all = pairs.flatMap(({ was, now }) => (now ? [compareGroups(was, now, isReworded)] : []))
  const gone = pairs.flatMap(({ was, now }) => (now ? [] : [`${was.name} was not run`]))
  return {
    worse: [...gone, ...all.flatMap(({ worse }) => worse)],
    other: all.flatMap(({ other }) => other),
  }
}

function compareGroups(was: GateGroup, now: GateGroup, isReworded: boolean): GateChanges {
  const [old, recent] = [was, now].map(({ commands }) => commands.flatMap(({ run }) => run ?? []))
  const runs = { old: old ?? [], recent: recent ?? [] }
  const idsBefore = new Set(runs.old.flatMap(({ findings }) => findings.flatMap(listFindingIds)))
  const skips = (isReworded ? compareSkipCounts : compareSkipReasons)(runs.old, runs.recent)
  const shell = compareShellCommands(was.commands, now.commands)
  const isRed = was.exitCode === 0 && now.exitCode !== 0
  const worse = [
    ...(isRed ? [`passed before, now: ${formatVerdict(now.exitCode)}`] : []),
    ...runs.recent.flatMap(({ findings }) =>
      findings
        .filter((one) => !listFindingIds(one).some((id) => idsBefore.has(id)))
        .map(({ id, title }) => `${id}  ${title}`),
    ),
    ...skips.worse,
    ...describeFewerStatements(runs.old, runs.recent),
    ...shell.worse,
  ]
  const other = [...skips.other, ...describeChangedHashes(runs.old, runs.recent), ...shell.other]
  const named = (text: string) => escapeInvisible(`${now.name}: ${text}`)
  return { worse: worse.map(named), other: other.map(named) }
}

function listFindingIds({ id, alsoAs = [] }: GateRun['findings'][number]): readonly string[] {
  return [id, ...alsoAs]
}

function compareSkipReasons(old: readonly GateRun[], recent: readonly GateRun[]): GateChanges {
  const before = listSkipReasons(old)
  const added = [...listSkipReasons(recent)].filter(([key]) => !before.has(key))
  return { worse: added.map(([, line]) => `now skipped: ${line}`), other: [] }
}

/** If the two records word their reasons differently, only the number of reasons can be compared. */
function compareSkipCounts(old: readonly GateRun[], recent: readonly GateRun[]): GateChanges {
  const [before, now] = [listSkipReasons(old).size, listSkipReasons(recent).size]
  if (now === 0) return { worse: [], other: [] }
  const text = `${pluralize(now, 'skip reason')}, and ${before} before (compared by number, because the earlier gate uses different wording)`
  return now > before ? { worse: [text], other: [] } : { worse: [], other: [text] }
}

/** The distinct skip lines. The keys have no numbers, because counts and durations vary between runs. */
function listSkipReasons(runs: readonly GateRun[]): ReadonlyMap<string, string> {
  const lines = runs.flatMap(({ refused }) => refused)
  return new Map(lines.map((line) => [line.replaceAll(/\d+(?:[ ,]\d{3}\b)*/g, 'n'), line]))
}

type Cases = GateRun['cases']
type CasePair = readonly [was: Cases[number], now: Cases[number]]

/** Pairs the cases that both gates ran, matching by seed, name and plan. */
function pairCases(old: readonly GateRun[], recent: readonly GateRun[]): readonly CasePair[] {
  const key = (run: GateRun, { name, plan }: Cases[number]) => `${run.seed} ${name} ${plan}`
  const before = new Map(old.flatMap((run) => run.cases.map((one) => [key(run, one), one])))
  return recent.flatMap((run) =>
    run.cases.flatMap((now) => {
      const was = before.get(key(run, now))
      return was ? [[was, now] as const] : []
    }),
  )
}

function describeFewerStatements(
  old: readonly GateRun[],
  recent: readonly GateRun[],
): readonly string[] {
  const pairs = pairCases(old, recent)
  const [was, now] = [0, 1].map((at) =>
    pairs.reduce((sum, pair) => sum + (pair[at]?.executedOnBoth ?? 0), 0),
  ) as [number, number]
  if (now >= was) return []
  const cases = pluralize(pairs.length, 'case')
  return [
    `both sides executed ${pluralize(now, 'statement')} in the same ${cases}, down from ${formatCount(was)}`,
  ]
}

function describeChangedHashes(
  old: readonly GateRun[],
  recent: readonly GateRun[],
): readonly string[] {
  const pairs = pairCases(old, recent)
  const isCase = ({ name }: Cases[number]) => !isSmokeCheck(name.replace(/ #\d+$/, ''))
  const isUnlike =
    !pairs.some(([was]) => isCase(was)) &&
    [old, recent].every((runs) => runs.some(({ cases }) => cases.some(isCase)))
  const differing = (what: string, isOther: (pair: CasePair) => boolean) => {
    const names = pairs.filter(isOther).map(([{ name }]) => formatActivityText(name))
    if (names.length === 0) return []
    const more = names.length > CASES_NAMED ? `, and ${names.length - CASES_NAMED} more` : ''
    return [`${what} in ${names.slice(0, CASES_NAMED).join(', ')}${more}`]
  }
  return [
    ...(isUnlike ? ['no case is the same as before, so results were not compared'] : []),
    ...differing('different results', ([was, now]) => was.answers !== now.answers),
    ...differing('different final state', ([was, now]) => was.states.join() !== now.states.join()),
  ]
}
