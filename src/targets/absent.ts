import type { Reply } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import type { Session, Target, TargetFacts } from '../core/target.js'

/** The name of a side that does not exist: `--reference none`. */
const ABSENT = 'none'

const FACTS: TargetFacts = { name: ABSENT, version: '', profile: ABSENT, address: '', nodes: [] }

const NOTHING: Reply = { outcomes: [], status: undefined }

const SESSION: Session = {
  send: async () => NOTHING,
  cancel: async () => undefined,
  close: async () => undefined,
}

/**
 * The target for `--reference none`, used with oracles that judge only the subject. It returns no
 * outcomes.
 */
export const absentTarget: Target = {
  facts: FACTS,
  reset: async () => undefined,
  open: async () => SESSION,
  state: async () => [],
  clean: async () => undefined,
  close: async () => undefined,
}

export const absentProfile: Profile = {
  name: ABSENT,
  summary: 'No reference.',
  capabilities: new Set(),
  types: new Map(),
  statusAfterError: 'duckdb',
  reads: 'linearizable',
  sessionSetup: [],
}

export function isAbsent({ profile }: Pick<TargetFacts, 'profile'>): boolean {
  return profile === ABSENT
}

const AGREEMENT = { ofSides: 'both sides agree', ofOracles: 'every oracle agrees' }

/** The message for a case in which no oracle found a mismatch. */
export function getAgreementMessage(reference: Pick<TargetFacts, 'profile'>): string {
  return isAbsent(reference) ? AGREEMENT.ofOracles : AGREEMENT.ofSides
}

export function isAgreement(text: string): boolean {
  return Object.values(AGREEMENT).includes(text)
}
