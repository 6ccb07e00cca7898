import { printCase } from '../../cases/case-file.js'
import { toStorageCommands } from '../../config/lake-storage.js'
import { resolveSetting } from '../../config/options/resolve.js'
import { hasSecondLogin } from '../../config/second-login.js'
import { getLoginTarget, listTargetFlags, toCommandLineArgs } from '../../config/settings.js'
import { nextScope } from '../../config/surroundings.js'
import { clip } from '../../core/clip.js'
import { EXIT } from '../../core/exit-codes.js'
import { formatCommand } from '../../core/launcher.js'
import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import { type CaseId, type Plan, statementsOf } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { addSecondLoginCapability } from '../../execute/both-sides/tenants.js'
import { dropUselessLists } from '../../generate/combinations/sequence.js'
import { planOfRunCase } from '../../generate/sample.js'
import { LAB_ACTIONS } from '../../lab/lab-control.js'
import { pluralize } from '../../report/numbers.js'
import { printLine } from '../../report/terminal/lines.js'
import { escapeInvisible } from '../../report/visible.js'
import { createStatementScorer } from '../../runner/guidance/weights.js'
import { findUnmetNeed } from '../../runner/needs.js'
import {
  areSidesDisposable,
  buildContainmentRules,
} from '../../runner/open-targets/containment-rules.js'
import { createCapabilityChecker } from '../../runner/requirements.js'
import { countOpeningCases, numberSmokeChecks, Schedule } from '../../runner/schedule.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { getSharedStatementReader } from '../../targets/containment/reader.js'
import {
  createCommandRunner,
  type NodeCommands,
} from '../../targets/postgres-protocol/command-control.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { selectApplicableKnown } from '../../triage/excuse/known/known-events.js'
import { getTodayIsoDate, type KnownFolder, readKnownFolder } from '../known/known-folder.js'
import type { SearchOptions } from '../shared/options.js'
import { dropEmptyCorpus, filterCorpus } from './corpus/select-sources.js'
import { STEPS_MAX } from './run.js'
import { listSmokeChecks, loadRequest, pickCorpusFlags, runRequest } from './run-request.js'
import {
  describeSubjectOffline,
  type SentTextRules,
  simulateSentPlan,
  type UnopenedSubject,
} from './simulate-plan.js'

/**
 * `goldeneye run --dry-run`: prints what a run with the same flags would send to the subject,
 * without connecting.
 */
export async function printDryRun(asked: SearchOptions): Promise<number> {
  const request = await loadRequest(runRequest(asked))
  const { flags, config, specs, search, workloads, oracles, guidance } = request
  const subject = describeSubjectOffline(specs.subject)
  const supports = createCapabilityChecker(
    hasSecondLogin(specs) ? addSecondLoginCapability(subject.profile) : subject.profile,
  )
  const corpus =
    request.corpus &&
    filterCorpus(request.corpus, subject.profile, (needs) => findUnmetNeed(needs, [], subject))
  const { able, unable } = supports.divide(dropEmptyCorpus(workloads, corpus?.sources))
  const read = await readKnownFolder(flags, config.knownDifferences)
  const known = selectKnownDifferences(read, oracles, subject)
  const server = getLoginTarget(specs.subject)
  const storage = specs.subject.kind === 'ducklake' && toStorageCommands(specs.lakeStorage)
  const listActions = (commands: NodeCommands) => {
    const { actions, allowed } = createCommandRunner(commands)
    return new Set([...actions].filter((action) => search.faults || allowed.has(action)))
  }
  const actions = server.kind === 'lab' ? LAB_ACTIONS : specs.faults && listActions(specs.faults)
  const context = {
    supports: supports.has,
    corpus: corpus?.sources,
    maxSteps: STEPS_MAX,
    clients: search,
    hasExtremeSizes: search.hasExtremeSizes,
    isDisposable: areSidesDisposable(specs),
    ducklake: search.ducklake,
    faults: search.faults,
    hasQuorum: server.kind === 'lab' || specs.faults?.quorum,
    ownsNodes: server.kind === 'lab',
    nodeActions: storage ? new Set([...(actions ?? []), ...listActions(storage)]) : actions,
    nodeCount:
      server.kind === 'lab' ? server.nodes : specs.faults && Object.keys(specs.faults.nodes).length,
    wanted: guidance && createStatementScorer(guidance),
  }
  const selected = dropUselessLists(able, specs.reference.kind !== 'none')
  // Without --cases, print the basics and one case of each other workload. The count in the config
  // file is meant for real runs and is too many to read.
  const cases =
    resolveSetting('cases', flags) === undefined
      ? countOpeningCases(selected, context)
      : (search.cases ?? 0)

  const sending = {
    subject,
    reader: await getSharedStatementReader(),
    rules: buildContainmentRules(specs),
  }
  await sending.rules.functions?.learnFrom(undefined, sending.reader)
  const counted = new StatementCounter()
  const tickets = new Schedule(selected, search.seed, cases, { ...search, context }).take(cases)
  const show = (id: CaseId, drawn: Plan) => {
    const { plan, text } = formatDryRunCase(
      { ...id, source: drawn.source },
      known.withoutKnownReads(drawn),
      sending,
    )
    counted.add(plan)
    printLine(clipLongLines(text))
  }
  const smokeChecks = numberSmokeChecks(
    listSmokeChecks(request, subject.profile),
    search.seed,
    search,
  )
  for (const { id, plan } of smokeChecks) show(id, plan)
  for (const { workload, id } of tickets)
    show(id, planOfRunCase(workload, context, { seed: search.seed, index: id.index }).plan)
  for (const { name, missing } of unable)
    printLine(`-- ${name} is skipped: ${describeMissingCapabilities(missing)}`)
  for (const { name, because } of corpus?.skipped ?? [])
    printLine(`-- ${escapeInvisible(`${name} is skipped: ${because}`)}`)
  printLine(counted.text(tickets.length, smokeChecks.length))
  printLine(sending.rules.isOff ? UNPROTECTED : CONTAINED)
  printLine(NOT_FOR_REPLAY)
  if (subject.isAssumed) printLine(ASSUMED)
  const { writers, commits, sessions, ducklakeVersion, faults, guidance: file, shard } = flags
  const shape = { writers, commits, sessions, ducklakeVersion, faults, guidance: file, shard }
  const again = [
    ...toCommandLineArgs({ seed: search.seed, cases, ...shape, ...pickCorpusFlags(flags) }),
    ...(flags.mutate ?? []).flatMap((path) => ['--mutate', path]),
    ...listTargetFlags(asked),
  ]
  const names = flags.workload ?? []
  printLine(`-- nothing was sent; to run these cases: ${formatCommand('run', ...names, ...again)}`)
  return EXIT.agree
}

const CONTAINED =
  '-- these cases only change schemas and databases whose names begin with goldeneye_, which are dropped after each case'
const UNPROTECTED =
  '-- with --unprotected the statements are sent as written, and may change anything in the database'
const NOT_FOR_REPLAY =
  '-- each run has other names, and goldeneye creates their schemas itself, so this output cannot be replayed'
const ASSUMED = `-- these are the plans for --profile duckdb, which supports everything. Without --profile, a real run first probes
-- the server and generates only what the server supports`

/** Longer lines are clipped, because a single value can be a megabyte. */
const LINE_MAX = 10_000

function clipLongLines(text: string): string {
  return text
    .split('\n')
    .map((line) => clip(line, LINE_MAX))
    .join('\n')
}

/**
 * Selects the applicable known differences, because a real run skips reads that could only
 * reproduce one of them.
 */
function selectKnownDifferences(
  read: KnownFolder,
  oracles: readonly Oracle[],
  { profile, version }: UnopenedSubject,
): KnownDifferences {
  if (!read) return new KnownDifferences([])
  const judging = createCapabilityChecker(profile)
    .divide(oracles)
    .able.map(({ name }) => name)
  const place = { subject: { profile: profile.name, version }, oracles: judging }
  return selectApplicableKnown({ ...read, place, today: getTodayIsoDate() }).differences
}

function formatDryRunCase(
  id: CaseId,
  { plan, notSent }: ReturnType<KnownDifferences['withoutKnownReads']>,
  sending: SentTextRules,
) {
  const sent = simulateSentPlan(plan, nextScope(), sending)
  const text = [
    printCase({ header: { from: id }, plan: sent.plan }),
    ...notSent.map(({ known: { name }, count }) => {
      return `-- ${pluralize(count, 'statement')} not sent: the known difference ${name}\n`
    }),
    ...sent.keptBack.map((because) => `-- 1 statement not sent: ${because}\n`),
  ]
  return { plan: sent.plan, text: text.join('') }
}

class StatementCounter {
  private readonly kinds = new Map<string, number>()
  private clients = 0

  add(plan: Plan): void {
    this.clients += plan.clients?.length ?? 0
    for (const { sql } of statementsOf(plan)) {
      for (const one of splitStatements(sql)) {
        const kind = statementKind(one.text) || 'empty'
        this.kinds.set(kind, (this.kinds.get(kind) ?? 0) + 1)
      }
    }
  }

  text(cases: number, smokeChecks: number): string {
    const most = [...this.kinds].sort(([, one], [, other]) => other - one)
    const all = most.reduce((sum, [, count]) => sum + count, 0)
    const kinds = most.map(([kind, count]) => `${count} ${kind}`).join(', ')
    const clients = `-- ${pluralize(this.clients, 'client')} not shown: their statements depend on the server's responses\n`
    const asked = smokeChecks > 0 ? `${pluralize(smokeChecks, 'smoke check')}, ` : ''
    return `${this.clients > 0 ? clients : ''}-- ${pluralize(cases, 'case')}, ${asked}${pluralize(all, 'statement')}: ${kinds}`
  }
}
