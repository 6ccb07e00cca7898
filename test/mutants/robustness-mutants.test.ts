import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { robustness } from '../../oracles/robustness/robustness.js'
import { wire } from '../../oracles/wire/wire.js'
import { parseCase } from '../../src/cases/case-file.js'
import { type Plan, statementsOf } from '../../src/core/plan.js'
import type { ProtocolTest } from '../../src/core/protocol-test.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { startLab } from '../../src/lab/lab.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildTitle } from '../../src/report/headline/headline.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { defineFixedWorkload } from '../harness/fixed-workload.js'
import { ALL_VALID, listInvalidTests, planOfTests } from '../protocol-tests.js'
import { subjectByUrl } from './server-by-url.js'
import { readStoredCase } from './stored-case.js'

const lab = await startLab({ nodes: 1 })
const labPort = lab.endpoints[0]?.port ?? 0

function openAt(port: number, reference?: string): Promise<OpenedSides> {
  const at = { url: `goldeneye@127.0.0.1:${port}/lab`, stop: async () => {} }
  return openBoth(subjectByUrl(at, { profile: 'lab', mutant: undefined }), { reference })
}

let opened: OpenedSides
beforeAll(async () => {
  opened = await openAt(labPort)
})
afterAll(async () => {
  await opened.close()
  await lab.close()
})

async function enable(mutant: MutantName): Promise<void> {
  await lab.mutate(new Set([mutant]))
  onTestFinished(() => lab.mutate(new Set()))
}

function run(plan: Plan, sides: Sides = opened.sides, isTimeoutFixed = true) {
  return tryPlan(plan, sides, [robustness, wire], { ...INVESTIGATION.settings, isTimeoutFixed })
}

const TOO_FEW: ProtocolTest = { kind: 'invalid', name: 'bind-too-few-parameters' }

/** Runs a campaign with reduction, and returns its findings. */
async function findAll(request: Partial<Parameters<typeof runBenchCampaign>[1]>) {
  const { events } = await runBenchCampaign(opened, {
    seed: 1n,
    reduceBudgetMs: 120_000,
    confirm: 1,
    perturbs: false,
    oracles: INVESTIGATION.oracles.filter(({ name }) =>
      /^(robustness|differential|wire)$/.test(name),
    ),
    ...request,
  })
  return events.filter((event) => event.type === 'finding-closed')
}

test('the healthy lab rejects every invalid message and passes the valid tests', async () => {
  const { verdicts } = await run(planOfTests([...listInvalidTests((min) => [min]), ...ALL_VALID]))
  const agrees = { kind: 'agree', ignored: [] }
  expect(verdicts.map(({ verdict }) => verdict)).toEqual([agrees, agrees])
})

test.each<[MutantName, RegExp]>([
  ['unknown-format-as-text', /^Invalid message accepted as valid: a Bind with the unknown/],
  ['protocol-error-ends-sessions', /^Other sessions broken by an invalid message/],
])('a run finds %s, and reduces it to one message', async (mutant, headline) => {
  await enable(mutant)
  const text = `SELECT 0 AS v;\n-- @protocol close-portal\nSELECT 1 AS v;\n${readStoredCase(mutant).text}`
  const workloads = [defineFixedWorkload('fixed', text)]
  const [finding] = await findAll({ workloads, cases: 1, maxFindings: 1 })
  expect(finding && buildTitle(finding)).toMatch(headline)
  const { plan } = parseCase(finding?.case ?? '', 'finding.case.sql')
  expect(statementsOf(plan)).toMatchObject([{ protocolTest: { kind: 'invalid' } }])
  expect(findFirstMismatch(await run(plan))?.mismatch.code).toBe(finding?.mismatch.code)
  await lab.mutate(new Set())
  expect(findFirstMismatch(await run(plan))).toBeUndefined()
})

test('an invalid message without a response is a hang', async () => {
  await enable('protocol-error-unanswered')
  const trial = await run(planOfTests([TOO_FEW]), opened.sides, false)
  expect(findFirstMismatch(trial)?.mismatch).toMatchObject({
    mismatch: 'hang',
    code: 'invalid-message-unanswered',
    summary: expect.stringMatching(/^no response to an invalid message: a Bind without param/),
  })
})

test.each<[MutantName, RegExp]>([
  ['close-unconfirmed', /^No CloseComplete after the Close of a /],
  ['severity-missing', /^An error has no severity/],
  ['backend-key-missing', /^No valid BackendKeyData at login/],
])('%s is one finding, however often it occurs', async (mutant, headline) => {
  await enable(mutant)
  const plan = planOfTests([...ALL_VALID, ...ALL_VALID])
  const findings = await findAll({
    workloads: [defineFixedWorkload('fixed', readStoredCase(mutant).text)],
    cases: 1,
    smokeChecks: [plan, plan],
  })
  expect(findings.map(buildTitle)).toEqual([expect.stringMatching(headline)])
})

/** Forwards connections to the lab, and stops like a crashed process once it sees a protocol error. */
async function startFragileServer() {
  const sockets = new Set<Socket>()
  const crash = () => {
    listener.close()
    for (const socket of sockets) socket.destroy()
  }
  const listener = createServer((client) => {
    const behind = connect(labPort, '127.0.0.1')
    for (const socket of [client, behind]) sockets.add(socket.on('error', () => socket.destroy()))
    client.pipe(behind)
    behind.on('data', (bytes) => (bytes.includes('08P01') ? crash() : client.write(bytes)))
    behind.on('end', () => client.end())
  })
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  const fragile = await openAt((listener.address() as AddressInfo).port, 'none')
  onTestFinished(async () => {
    await fragile.close()
    crash()
  })
  return { sides: fragile.sides, isUp: () => listener.listening }
}

test('a server that stops after an invalid message has crashed', async () => {
  const { sides } = await startFragileServer()
  expect(findFirstMismatch(await run(planOfTests([TOO_FEW]), sides))?.mismatch).toMatchObject({
    code: 'invalid-message-crashes-server',
    summary: expect.stringMatching(/^server crash after an invalid message/),
  })
})

test('a reference gets no invalid message, and a subject without the protocol is no evidence', async () => {
  const { sides, isUp } = await startFragileServer()
  const swapped = { ...opened.sides, reference: sides.subject, subject: opened.sides.reference }
  const { verdicts } = await run(planOfTests([TOO_FEW]), swapped)
  expect(isUp()).toBe(true)
  expect(verdicts[0]?.verdict).toMatchObject({ kind: 'inconclusive' })
})
