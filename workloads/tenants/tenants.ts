import * as fc from 'fast-check'
import {
  type Dice,
  defineWorkload,
  diceOf,
  newScript,
  type Plan,
  planFrom,
  type Script,
  type SessionSpec,
  type Statement,
  send,
  shuffle,
  TENANT_FEATURES,
  TENANT_WORKLOAD,
  type Tenant,
} from '../../src/building-blocks.js'
import { listProbes, type Probe } from './probes.js'

const SESSIONS: readonly SessionSpec[] = [
  { name: 'tenant1', node: 'leader' },
  { name: 'tenant2', node: 'leader', tenant: 2 },
]

export const tenants = defineWorkload({
  name: TENANT_WORKLOAD,
  summary: "Two logins use the same object names, and each looks for the other's marker values.",
  requires: ['second-login', 'multi-session', 'schemas'],
  leavesOut: { 'attach-memory': 'attached databases' },
  features: Object.keys(TENANT_FEATURES),
  plan: (context) =>
    fc.noBias(fc.integer()).map((salt) => buildPlan(listProbes(context), diceOf(salt))),
})

/** Every case tests every feature. The seed decides their order, the protocol mode and the order of reconnects. */
function buildPlan(probes: readonly Probe[], dice: Dice): Plan {
  const script = newScript(SESSIONS)
  for (const probe of shuffle(dice, probes)) addProbe(script, probe, dice)
  return planFrom(script)
}

function addProbe(script: Script, probe: Probe, dice: Dice): void {
  const drawOrder = () => shuffle<Tenant>(dice, [1, 2])
  const [first, second] = drawOrder() as [Tenant, Tenant]
  const delivery = dice.pick(['simple', 'extended'] as const)
  const sendAll = (tenant: Tenant, all: readonly Statement[], more: Partial<Statement> = {}) => {
    for (const one of all) send(script, `tenant${tenant}`, { ...one, ...more })
  }
  const read = (tenant: Tenant, more?: Partial<Statement>) =>
    sendAll(
      tenant,
      probe.read(tenant).map((one) => (one.delivery === 'simple' ? { ...one, delivery } : one)),
      more,
    )
  const writeAndRead = (tenant: Tenant) => {
    sendAll(tenant, probe.write(tenant), { expect: 'ok' })
    read(tenant, { expect: 'ok' })
  }
  script.features.add(probe.feature)
  writeAndRead(first)
  // The second tenant has no such object yet, so this read usually fails.
  read(second)
  writeAndRead(second)
  read(first)
  // A pool may now give either tenant the server session that the other has just left.
  for (const kind of ['close', 'open'] as const)
    for (const tenant of drawOrder()) script.steps.push({ kind, session: `tenant${tenant}` })
  for (const tenant of drawOrder()) read(tenant)
  if (probe.undo) for (const tenant of [first, second]) sendAll(tenant, [probe.undo])
}
