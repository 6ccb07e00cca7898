import { isShapePart } from '../../../compare/table-columns.js'
import { getShownSql } from '../../../core/catalog-query.js'
import { clipLine } from '../../../core/clip.js'
import { buildGap, type Gap, type GapExtent } from '../../../core/gap.js'
import { isDataMismatch } from '../../../core/severity.js'
import { CHANGE_KINDS, type CheckChange } from '../../../report/checks/check-events.js'
import type { EventBody } from '../../../report/events.js'
import {
  ANSWER,
  type CheckLocation,
  formatCheckId,
  getAspect,
  parseStepIndex,
} from './check-result.js'
import type { Change } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { describeFailure, type Expectations } from './expectation.js'
import { describeLostCheck } from './held-answers.js'
import type { RecordedCase } from './suite/suite-folder.js'

/** Maximum number of checks of each kind that a case's event lists. The counts are always complete. */
const LISTED_MAX = 50
const SQL_LENGTH_MAX = 200

/** A change, with its description in place of its result. */
export interface ListedChange extends Omit<Change, 'result'> {
  readonly detail: string
}

interface CheckedResults extends Pick<CaseVerdict, 'unverified' | 'nondeterministic'> {
  readonly changes: readonly ListedChange[]
  /** Whether each executed check failed, by `formatCheckId`. */
  readonly failed: ReadonlyMap<string, boolean>
}

/** Describes the changes from these expectations. Those of checks that executed come first. */
export function listChanges(
  changes: readonly Change[],
  expectations: Expectations,
): ListedChange[] {
  const describe = (change: Change): string => {
    if (change.kind === 'fixed')
      return `previously ${expectations.get(formatCheckId(change))?.note ?? 'failed'}`
    if (change.result?.failure) return describeFailure(change.result.failure)
    if (change.result) return 'the answer differs from its snapshot'
    return describeLostCheck(change)
  }
  return changes
    .toSorted((one, other) => Number(!one.result) - Number(!other.result))
    .map((one) => ({ kind: one.kind, section: one.section, name: one.name, detail: describe(one) }))
}

/** If a recorded wrong result varies between runs, nothing shows whether today's is still the same bug. */
export function listRecordedGaps(expectations: Expectations, { run }: CaseVerdict): Gap[] {
  return [...expectations].flatMap(([id, expectation]) => {
    const { status, digest, name, parts } = expectation
    const failure = run.results.get(id)?.failure
    const isVarying = (status === 'fail' || status === 'unstable') && digest === undefined
    if (!failure || !isVarying || !isDataMismatch(failure.mismatch.mismatch)) return []
    const stepIndex = parseStepIndex(expectation)
    const toGap = (extent: GapExtent, what: string): Gap => ({
      ...buildGap('known', extent, what, 'its recorded wrong result varies between runs'),
      stepIndex,
    })
    const [aspect, subject] = [getAspect(expectation), name.slice(name.indexOf(':') + 1)]
    if (parts)
      return [...parts].flatMap(([part, hash]) =>
        hash || isShapePart(part)
          ? []
          : toGap('column', `column ${failure.columns?.[Number(part) - 1] ?? part} of ${subject}`),
      )
    if (aspect !== 'value') return toGap('statement', name)
    const result = run.trial.evidence.reference.records[stepIndex ?? -1]?.outcomes
    const [only] = result?.length === 1 ? result : []
    const column = only?.kind === 'rows' ? only.columns[Number(subject) - 1]?.name : undefined
    return toGap('column', `values of column ${column ?? subject}`)
  })
}

/** The event from which the exit code is computed. */
export function describeCheckedCase(
  { id, name, plan, expectations }: RecordedCase,
  { failed: executed, changes, unverified, nondeterministic }: CheckedResults,
): EventBody {
  const locate = (check: CheckLocation) => {
    const sql = getShownSql(plan, parseStepIndex(check)) || undefined
    return { check: formatCheckId(check), sql: sql && clipLine(sql, SQL_LENGTH_MAX) }
  }
  const byKind = Map.groupBy(changes, ({ kind }) => kind as string)
  const unstable = [...expectations.values()].filter(({ status }) => status === 'unstable')
  const listed: CheckChange[] = [
    ...CHANGE_KINDS.flatMap((kind) =>
      (byKind.get(kind) ?? [])
        .slice(0, LISTED_MAX)
        .map((change) => ({ kind, ...locate(change), detail: change.detail })),
    ),
    ...unstable
      .slice(0, LISTED_MAX)
      .map((one) => ({ kind: 'unstable' as const, ...locate(one), detail: one.note ?? '' })),
  ]
  const changedIds = new Set(changes.map(formatCheckId))
  const failed = [...executed.keys()].filter((key) => executed.get(key))
  const count = (kind: Change['kind']): number => byKind.get(kind)?.length ?? 0
  const answers = [...expectations.values()].filter((one) => one.name === ANSWER).length
  const counts = {
    passed: executed.size - failed.length,
    failedAsExpected: failed.filter((key) => !changedIds.has(key)).length,
    regression: count('regression'),
    fixed: count('fixed'),
    changed: count('changed'),
    exposed: count('exposed'),
    flaky: count('flaky'),
    version: count('version'),
    unrecorded: count('unrecorded'),
    unstable: unstable.length,
    unverified,
    nondeterministic,
  }
  return {
    type: 'case-checked',
    workload: id.workload,
    index: id.index,
    name,
    counts,
    changes: listed,
    ...(answers > 0 && { answers }),
  }
}
