import {
  buildInconclusive,
  defineOracle,
  GUARANTEES_ORACLE,
  isSuccess,
  type TestedGuarantee,
  type Verdict,
} from '../../../src/building-blocks.js'
import { listFaultEvents, listNotes } from '../history.js'
import { judgeBackup } from './backup.js'
import { judgeCopiedStates, listCopyFaults } from './copied-state.js'
import { judgeDamagedStorage } from './damaged-storage.js'
import { explainUntested, type FaultHistory } from './fault-history.js'
import { judgeQuorum } from './quorum.js'
import { judgeReadiness } from './readiness.js'

const JUDGES: Readonly<Record<TestedGuarantee, (history: FaultHistory) => Verdict>> = {
  quorum: judgeQuorum,
  readiness: judgeReadiness,
  'damaged-storage': judgeDamagedStorage,
  backup: judgeBackup,
}

export const clusterGuarantees = defineOracle({
  name: GUARANTEES_ORACLE,
  summary:
    'A minority acknowledges no write, ready nodes serve, damaged nodes serve no wrong data, and backups restore.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent, subject }) => {
    if (subject.faults) return listCopyFaults(subject.faults).length > 0
    const events = concurrent?.clients.flat() ?? []
    const guarantee = listNotes(events, 'tests')[0]?.guarantee
    // With asynchronous replication, a minority acknowledges writes by design.
    if (guarantee === 'quorum')
      return listNotes(events, 'cluster')[0]?.guarantees.hasQuorum === true
    return guarantee !== undefined
  },
  judge: ({ concurrent, subject }, profile) => {
    if (subject.faults) return judgeCopiedStates(subject)
    const events = concurrent?.clients.flat() ?? []
    const [[tests], [cluster]] = [listNotes(events, 'tests'), listNotes(events, 'cluster')]
    if (!tests || !cluster) return buildInconclusive('no fault commands are configured')
    if (profile.tables === 'local' && tests.guarantee !== 'backup')
      return buildInconclusive('the nodes do not share their tables')
    const { nodeCount, guarantees } = cluster
    const faults = listFaultEvents(events)
    const history = { events, faults, nodeCount, guarantees, profile }
    const verdict = JUDGES[tests.guarantee](history)
    const isCutShort = verdict.kind === 'agree' && faults.some(({ outcome }) => !isSuccess(outcome))
    return isCutShort ? explainUntested(history, 'a fault command failed') : verdict
  },
})
