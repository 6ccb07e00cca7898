import { describe, expect, onTestFinished, test } from 'vitest'
import { resolveSides } from '../../src/config/settings.js'
import type { Trial } from '../../src/execute/both-sides/trial.js'
import { openSides } from '../../src/runner/open-targets/sides.js'
import { findExtensions } from './extensions.js'
import { listProblems, runLakeCase } from './run-with-faults.js'

const extensions = findExtensions()
if ('missing' in extensions)
  process.stderr.write(`SKIPPED: faults of a lake's catalog; ${extensions.missing}\n`)

async function runOn(catalog: string, reference: string, text: string): Promise<Trial> {
  const extensionDir = 'folder' in extensions ? extensions.folder : ''
  const opened = await openSides(
    resolveSides({ subject: `ducklake:${catalog}`, reference, extensionDir }),
    () => undefined,
  )
  onTestFinished(() => opened.close())
  return runLakeCase(text, opened.sides)
}

describe.skipIf('missing' in extensions)("faults of a lake's catalog", () => {
  test('the client loses its open transaction, and commits through another node', {
    tags: 'slow',
  }, async () => {
    const trial = await runOn(
      'lab',
      'ducklake',
      `BEGIN;
      INSERT INTO LAKE.t FROM range(30);
      -- @fault kill 0
      COMMIT;
      INSERT INTO LAKE.t FROM range(40);`,
    )
    const { rejected, subject } = trial.evidence
    expect(listProblems(trial)).toEqual([])
    expect(rejected?.map(({ stepIndex }) => stepIndex)).toEqual([5])
    const counts = subject.lakeReads?.flatMap(({ node, question, outcome }) =>
      question.about === 'rows' && outcome.kind === 'rows' ? `${node} ${outcome.rows.length}` : [],
    )
    expect(counts?.toSorted()).toEqual(['n1 20', 'n1 60', 'n2 20', 'n2 60', 'n3 20', 'n3 60'])
  })

  test('catches a rebuilt node that the client never used', async () => {
    const trial = await runOn('lab:mutant=rebuilt-node-incomplete', 'none', '-- @fault rebuild 2')
    expect(listProblems(trial)).toEqual(['snapshots differ between nodes'])
    expect(trial.verdicts.at(-1)?.verdict).toMatchObject({
      summary: expect.stringContaining('through n3'),
    })
  })
})
