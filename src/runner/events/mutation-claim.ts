import { FAULT_SESSION } from '../../core/fault-step.js'
import type { Evidence } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { hasOnlyKind } from '../../generate/corpus/steps.js'
import { STORAGE_SESSION } from '../../generate/storage/storage-steps.js'
import type { EventBody } from '../../report/events.js'

/** Test files and mutations both make statements fail on purpose. */
const SUCCESS_SHARE_MIN = 0.25

/** The added transactions and storage steps succeed even if none of the user's SQL does, so they are not evidence. */
export function buildMutationClaim({ plan, subject }: Evidence): EventBody {
  const results = plan.steps.flatMap((step, at) =>
    step.kind !== 'statement' ||
    [STORAGE_SESSION, FAULT_SESSION].includes(step.session) ||
    hasOnlyKind(step, /^(?:BEGIN|COMMIT|ROLLBACK|USE)$/)
      ? []
      : isSuccess(subject.records[at]?.outcomes.at(-1)),
  )
  return {
    type: 'claim',
    what: 'the mutated SQL runs',
    unit: 'statement',
    asked: results.length,
    verified: results.filter(Boolean).length,
    shareMin: SUCCESS_SHARE_MIN,
    next: 'replay the files to see why they fail; if tables are missing, add their schema with another --corpus',
  }
}
