import { formatCount, pluralize } from '../numbers.js'
import type { GateChanges } from './changes.js'
import type { GateCommand, TestResults } from './record.js'
import { countExecutedTests, formatCommandLabel, listTestLines } from './shell-text.js'
import { formatVerdict } from './verdicts.js'

const NO_TESTS: TestResults = { passed: [], skipped: [], failed: [] }

/** Compares the shell commands of a group with those of the same group in an earlier gate. */
export function compareShellCommands(
  before: readonly GateCommand[],
  after: readonly GateCommand[],
): GateChanges {
  const isShell = ({ shell }: GateCommand) => shell !== undefined
  const all = pairCommands(before.filter(isShell), after.filter(isShell)).map(({ was, now }) => {
    const { worse, other } = now ? compareCommands(was, now) : { worse: ['was not run'], other: [] }
    const addLabel = (text: string) => `${formatCommandLabel((now ?? was)?.again ?? '')}: ${text}`
    return { worse: worse.map(addLabel), other: other.map(addLabel) }
  })
  return { worse: all.flatMap(({ worse }) => worse), other: all.flatMap(({ other }) => other) }
}

interface CommandPair {
  readonly was?: GateCommand
  readonly now?: GateCommand
}

/** Pairs commands with the same text, and the rest in order, so that an edited command keeps its history. */
function pairCommands(
  before: readonly GateCommand[],
  after: readonly GateCommand[],
): readonly CommandPair[] {
  const unpaired = [...before]
  const sameText = after.map(({ again }) => {
    const at = unpaired.findIndex((was) => was.again === again)
    return at < 0 ? undefined : unpaired.splice(at, 1)[0]
  })
  const pairs = after.map((now, at) => ({ was: sameText[at] ?? unpaired.shift(), now }))
  return [...pairs, ...unpaired.map((was) => ({ was }))]
}

function compareCommands(was: GateCommand | undefined, now: GateCommand): GateChanges {
  const tests = compareTests(
    was?.shell?.junit?.tests ?? NO_TESTS,
    now.shell?.junit?.tests ?? NO_TESTS,
  )
  const isBroken = was?.exitCode === 0 && now.exitCode !== 0
  const isEdited = was !== undefined && was.again !== now.again
  return {
    worse: [
      ...(isBroken ? [`passed before, now: ${formatVerdict(now.exitCode)}`] : []),
      ...tests.worse,
    ],
    other: [...(isEdited ? [`replaces ${formatCommandLabel(was.again)}`] : []), ...tests.other],
  }
}

function compareTests(was: TestResults, now: TestResults): GateChanges {
  const [failedBefore, failedNow] = [listFailedNames(was), listFailedNames(now)]
  const executedBefore = [...was.passed, ...failedBefore]
  const notExecuted = subtract(executedBefore, [...now.passed, ...failedNow])
  const missing = subtract(notExecuted, now.skipped)
  const executed = countExecutedTests(now)
  const fewer = `executed ${pluralize(executed, 'test')}, down from ${formatCount(executedBefore.length)}`
  return {
    worse: [
      ...listTestLines('now fails', subtract(failedNow, failedBefore)),
      ...listTestLines('now skipped', subtract(notExecuted, missing)),
      ...(executed < executedBefore.length ? [fewer] : []),
    ],
    other: [
      ...listTestLines('now passes', subtract(failedBefore, [...failedNow, ...notExecuted])),
      ...listTestLines('no longer reported', missing),
    ],
  }
}

function listFailedNames({ failed }: TestResults): readonly string[] {
  return failed.map(({ name }) => name)
}

function subtract(names: readonly string[], removed: readonly string[]): readonly string[] {
  const excluded = new Set(removed)
  return [...new Set(names)].filter((name) => !excluded.has(name))
}
