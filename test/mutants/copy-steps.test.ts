import { expect, onTestFinished, test } from 'vitest'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { type NodeControl, RESTORED_NODE } from '../../src/core/node-control.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { wrapWithOverrides } from '../../src/core/wrap.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { createProject, toUrl, useLab } from '../cluster/project.js'

const OBJECTS =
  'CREATE TABLE t AS SELECT 1 AS a;\nCREATE VIEW v AS FROM t;\nCREATE MACRO m() AS 1;\n'

const ORACLES = INVESTIGATION.oracles.filter(({ name }) =>
  ['cluster-guarantees', 'failover', 'state', 'node-agreement'].includes(name),
)

async function openLab(mutant?: MutantName): Promise<Sides> {
  const opened = await openBoth(mutant === undefined ? 'lab' : `lab:mutant=${mutant}`)
  onTestFinished(() => opened.close())
  return opened.sides
}

/** `problems` has the summary of each mismatch, and the reason of each inconclusive verdict. */
async function run(fault: string, sides: Sides, objects = OBJECTS) {
  const text = `${objects}-- @fault ${fault}\nCREATE TABLE later (a INTEGER);\n`
  const { plan } = parseCase(printCase(parseCase(text, 'given')), 'printed')
  const { verdicts, evidence } = await tryPlan(plan, sides, ORACLES, INVESTIGATION.settings)
  const problems = verdicts.flatMap(({ verdict }) =>
    verdict.kind === 'inconclusive'
      ? verdict.because
      : mismatchesIn(verdict).map(({ summary }) => summary),
  )
  return { problems: problems.join('\n'), faults: evidence.subject.faults }
}

test.each([
  ['upgrade 0', 'upgrade-loses-macros', /macro:\S+m differs/],
  ['backup leader', 'backup-loses-views', /^the restored backup lacks the view v$/],
  [
    'corrupt follower truncated-snapshot',
    'damaged-snapshot-served',
    /^n3 serves clients with a truncated snapshot, and lacks/,
  ],
] as const)('the step "%s" detects %s', { tags: 'slow' }, async (fault, mutant, problem) => {
  expect((await run(fault, await openLab(mutant))).problems).toMatch(problem)
})

test('a healthy lab passes, and a step that tests nothing is inconclusive', async () => {
  const sides = await openLab()
  expect((await run('corrupt n1', sides)).problems).toContain('so it was not damaged')
  expect((await run('corrupt all', sides)).problems).toContain('no other node may have')
  expect((await run('backup leader', sides, '')).problems).toContain('no objects to compare')
  const upgraded = { versions: { before: 'simulated version 1', after: 'simulated version 2' } }
  for (const [fault, faults] of [
    ['backup leader', [{ states: [{ kind: 'state' }, { kind: 'state', node: RESTORED_NODE }] }]],
    ['corrupt follower foreign-log', [{ isRefused: true }]],
    ['corrupt follower stale-snapshot', [{ isRefused: undefined }]],
    // The end of the case completes the rollout.
    ['upgrade 1', [upgraded, upgraded, upgraded]],
  ] as const)
    expect(await run(fault, sides), fault).toMatchObject({ problems: '', faults })

  const real = sides.subject.control as NodeControl
  const control = wrapWithOverrides(real, {
    addressOf: (node) => real.addressOf(node === RESTORED_NODE ? 'n3' : node),
  })
  const following = { ...sides, subject: wrapWithOverrides(sides.subject, { control }) }
  expect((await run('backup leader', following)).problems).toContain('keeps receiving new writes')
  expect(await real.whyUnhealthy()).toBeUndefined()
})

test('replay stops a rollout that changes no version, and exits 3', async () => {
  const { hosts } = await useLab()
  const nodes = Object.fromEntries(hosts.map((host, at) => [`n${at + 1}`, host]))
  const faults = { nodes, upgrade: 'echo {node} >> upgraded', verify: { upgrade: 'true' } }
  const project = createProject(toUrl(hosts), { faults })
  expect(await project.replay(OBJECTS, 3, '--faults rolling-upgrade')).toContain('only restarted')
  expect(project.read('upgraded')).toBe('n1\n')
})

test("a step upgrades only the node that it names, because a user's upgrade may be irreversible", async () => {
  const { hosts } = await useLab()
  const nodes = Object.fromEntries(hosts.map((host, at) => [`n${at + 1}`, host]))
  const project = createProject(toUrl(hosts), {
    faults: {
      nodes,
      upgrade: 'echo {node} >> upgraded',
      version: 'grep -c {node} upgraded || true',
      verify: { upgrade: 'true' },
    },
  })
  project.write('upgraded', '')
  await project.replay(
    `-- goldeneye case 1\n${OBJECTS}-- @fault upgrade n2\nFROM t;\n`,
    0,
    '--faults rolling-upgrade',
  )
  expect(project.read('upgraded')).toBe('n2\n')
})
