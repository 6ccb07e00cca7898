import { isProtocolTestCode } from '../../core/protocol-test.js'
import { OUTAGE_ORACLE } from '../../core/verdict.js'
import { collapseToOneLine } from '../visible.js'
import { describeCause } from './cause-format.js'
import { removePlaceholders } from './change-format.js'
import { describeWrongData } from './data-format.js'
import { capitalize } from './describe-mismatch.js'
import { describeCrashOrHang, describeError } from './error-format.js'
import { describeFromSummary, getGeneralSentence, readSummary } from './general-sentences.js'
import { type HeadlineInput, readFinding, type TypedFinding } from './headline-input.js'
import { describeProtocol } from './protocol-format.js'
import { describeResult } from './result-format.js'
import {
  describeStatement,
  getMismatchSql,
  getSqlSentToSubject,
  type Sentences,
} from './statement-format.js'

export const HEADLINE_LENGTH_MAX = 80

/**
 * Oracles that check a guarantee instead of comparing results. Their summary already describes the
 * effect on clients.
 */
const GUARANTEE_ORACLES = ['acknowledged-writes', 'commit-protocol', 'isolation', OUTAGE_ORACLE]

/**
 * Builds the headline under which every report lists a finding. It is the most specific sentence
 * that fits, so nothing is ever cut off. `listNotes` has the circumstances.
 */
export function buildTitle(logged: HeadlineInput): string {
  const finding = readFinding(logged)
  const { headline, mismatch } = finding
  const sentence =
    chooseSentence([
      headline,
      ...describeCause(finding),
      ...describeBehavior(finding),
      ...(isWithheld(finding) ? describeWithoutValues(finding) : describeFromSummary(mismatch)),
    ]) ?? getGeneralSentence(mismatch)
  return startsWithSql(sentence, finding) ? sentence : capitalize(sentence)
}

/** Returns the oracle's summary if it says more than the headline and the results do. */
export function findUntoldSummary(logged: HeadlineInput): string | undefined {
  const finding = readFinding(logged)
  const isFromFacts = describeBehavior(finding).some(Boolean) && !isGuarantee(finding)
  const text = finding.headline ?? (isFromFacts ? '' : readSummary(finding.mismatch))
  const summary = capitalize(formatSentence(text))
  const title = buildTitle(logged)
  // A consequence of the headline says nothing new, and the results name the session.
  const isTold =
    summary.startsWith(title) &&
    /^(?:$|, so the client |: session \S+$)/.test(summary.slice(title.length))
  return summary && !isTold ? summary : undefined
}

/** The sentences that follow from the facts. Empty if only the oracle's summary describes the mismatch. */
function describeBehavior(finding: TypedFinding): Sentences {
  const faults = finding.mismatch.mismatch === 'lost-commit' && finding.symptom?.faults
  // To the next transaction, a write that a failover lost looks like a lost update.
  if (faults && finding.mismatch.code === 'lost-update')
    return ['an acknowledged commit is lost under injected faults']
  if (isGuarantee(finding)) return []
  return (
    [describeWrongData, describeCrashOrHang, describeError, describeProtocol, describeResult]
      .map((describe) => describe(finding))
      .find((sentences) => sentences.some(Boolean)) ?? []
  )
}

/** A log without values has digests in place of the results, and the same summary for every mismatch. */
function isWithheld({ mismatch }: TypedFinding): boolean {
  return mismatch.reference.startsWith('sha256:')
}

function describeWithoutValues(finding: TypedFinding): Sentences {
  const general = getGeneralSentence(finding.mismatch)
  return describeStatement(finding, (name) =>
    general.replace(/^a (?:query|statement|write)\b/, () => name),
  )
}

function isGuarantee({ oracle = '', mismatch }: TypedFinding): boolean {
  return GUARANTEE_ORACLES.includes(oracle) || isProtocolTestCode(mismatch.code)
}

/** The log stores excerpts of long values and messages, and those would look clipped too. */
function chooseSentence(sentences: Sentences): string | undefined {
  return sentences
    .map((sentence) => formatSentence(sentence || ''))
    .find((text) => text && text.length <= HEADLINE_LENGTH_MAX && !text.includes('…'))
}

function formatSentence(sentence: string): string {
  return collapseToOneLine(removePlaceholders(sentence))
}

function startsWithSql(sentence: string, finding: TypedFinding): boolean {
  const write = finding.steps[finding.write?.stepIndex ?? -1]
  return [getMismatchSql(finding), write && getSqlSentToSubject(write)].some(
    (sql) => sql && sentence.startsWith(formatSentence(sql)),
  )
}
