import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderWorkflow } from '../../src/commands/init/workflow.js'

function read(file: string): string {
  return readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')
}

const WORKFLOWS = [
  renderWorkflow({ manager: 'npm', folder: '', needsPassword: false }),
  read('examples/ci/github-check.yml'),
  read('examples/ci/github-shards.yml'),
]

test('every job sets up Node, and can install goldeneye from git with npm 12', () => {
  for (const job of WORKFLOWS.flatMap((text) => text.split('steps:').slice(1)))
    expect(job).toMatch(/actions\/setup-node@.*run: npm ci --allow-git=root\n/s)
})

test('all templates use the same versions of actions, which run on Node 24', () => {
  const text = [...WORKFLOWS, read('action.yml'), read('docs/guides/ci.md')].join('\n')
  expect(new Set(text.match(/(?<=uses: actions\/)\S+/g))).toEqual(
    new Set(['checkout@v7', 'setup-node@v7', 'upload-artifact@v7', 'download-artifact@v8']),
  )
})
