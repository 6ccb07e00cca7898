import { sumBy } from '../case-tables.js'
import type { MissingEvidence, RunGap } from '../claims.js'
import { escapeInvisible } from '../visible.js'
import type { InputGap } from './input-event.js'
import { formatFailure, type InputSummary } from './input-summary.js'

const WORDING: Readonly<Record<InputGap['kind'], MissingEvidence>> = {
  load: {
    reason: 'tables were empty or incomplete, because a load did not run',
    next: 'make its data available to both sides (docs/reference/formats.md#files-that-statements-read), or load it with INSERT',
  },
  empty: {
    reason: 'a table was empty, because its INSERT did not succeed',
    next: 'correct the INSERT, or put -- @expect and its error class above it',
  },
  queries: {
    reason: 'no query of a file was compared',
    next: 'rephrase the query so that both sides can run it',
  },
  result: {
    reason: 'a result that the file is about was not compared',
    next: 'rephrase the statement so that both sides can run it, and only one result is correct',
  },
  dependency: {
    reason: 'a statement did not run, and the rest of the file may depend on it',
    next: 'rephrase the statement so that both sides can run it, or remove it if nothing depends on it',
  },
  invalid: {
    reason: 'a statement of a report failed on both sides, but the report shows no such error',
    next: 'add what the statement needs, or put -- @expect and its error class above it',
  },
  unread: {
    reason: 'a part of the file could not be read as SQL',
    next: 'correct the statement, or turn the text into a comment',
  },
  prose: {
    reason: 'a statement was not executed, because it is in prose or in a program',
    next: 'move the statement to a line of its own in a ```sql block, or remove it',
  },
  session: {
    reason: 'it is unclear which session a statement belongs to',
    next: 'put a line such as "-- @session a" or "-- @session b" above the statements of each session',
  },
  storage: {
    reason: 'a table was created without its storage clause, so that storage was not tested',
    next: 'pass --scratch with the name of a disposable database, or remove the clause',
  },
  attach: {
    reason: 'a database was missing, because an ATTACH did not run',
    next: "attach a database that both sides can create, such as ':memory:', or a file with --subject-files",
  },
  definition: {
    reason: 'an object was missing, because its CREATE did not run',
    next: 'rewrite that statement so that both sides accept it',
  },
  rejected: {
    reason: 'the server rejected a write or query that the file relies on',
    next: 'add the feature to the server, or remove the statement; a recorded suite then needs check --update',
  },
  failed: {
    reason: "most of a file's statements failed on both sides",
    next: 'create the missing objects in the file, or put -- @expect catalog above each statement that should fail',
  },
  withheld: {
    reason: 'a file was not sent to the server, because of an upstream bug',
    next: 'remove the statement that the upstream bug names, so that the rest can run',
  },
  setting: {
    reason: 'a setting was skipped, so the file may have tested a different engine',
    next: 'test a server that has this setting, or remove the statement',
  },
  rewrite: {
    reason: 'a statement was not tested',
    next: 'remove or rephrase the statement, and report it as a goldeneye bug',
  },
}

const ALLOW_FUNCTION =
  'if the function is harmless, allow it with --unprotected <database>; check --update then records its answer'

export function formatGap(gap: InputGap): string {
  return escapeInvisible(`${WORDING[gap.kind].reason}: ${formatFailure(gap)}`)
}

/**
 * A script is one workload, so any gap makes it inconclusive. Test files hold many independent
 * checks, so their gaps must affect most of the run.
 */
export function listInputGaps({ gaps, statements }: InputSummary): readonly RunGap[] {
  const isMostlyUntested = sumBy(gaps, (gap) => gap.statements) * 2 > statements
  const getReason = ({ isTest, kind }: InputGap): RunGap['reason'] => {
    if (isTest && !isMostlyUntested) return 'lost-test'
    return kind === 'failed' ? 'failed-on-both' : 'lost-input'
  }
  return gaps.map((gap) => ({
    reason: getReason(gap),
    extent: 'case',
    what: gap.file,
    because: formatGap(gap),
    count: 1,
    next: /side effects of the function/.test(gap.error) ? ALLOW_FUNCTION : WORDING[gap.kind].next,
  }))
}
