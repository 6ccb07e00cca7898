import { chmodSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findExtensions } from '../ducklake-client/extensions.js'
import { expectExit, newProject } from './check-project.js'
import { eventsOf } from './cli.js'

const extensions = findExtensions()

// As root, PostgreSQL runs as `nobody`, so it cannot start below a private folder.
test.skipIf('missing' in extensions).each([
  ['public', 0o755],
  ['private', 0o700],
])(
  'a bug of the DuckLake client is upstream, with a %s temporary folder',
  { tags: 'slow' },
  async (_, mode) => {
    const place = newProject(`ATTACH 'ducklake:postgres:dbname=lake' AS lake (DATA_PATH 'files/');
CREATE TABLE lake.visits (detail STRUCT(seen TIMESTAMP, door VARCHAR));
INSERT INTO lake.visits VALUES ({'seen': TIMESTAMP '2024-05-06 07:08:09', 'door': 'east'});
SELECT detail FROM lake.visits;`)
    chmodSync(place.folder, mode)
    const folder = 'folder' in extensions ? extensions.folder : ''
    const flags = ['--subject', 'lab:nodes=1', '--extension-dir', folder, '--timeout', '5m']
    const output = await expectExit(
      place,
      ['replay', 'corpus', ...flags, '--reduce-budget', '0'],
      3,
    )
    expect(output).not.toContain('attach a database')
    const findings = eventsOf(place).filter(({ type }) => type === 'finding-closed')
    expect(findings, output).toMatchObject([{ blame: 'upstream' }])
  },
)
