import { expect, test } from 'vitest'
import { loadContent, sqlMeshLine, writeFolder } from '../../../unit/cases/import/inputs.js'
import { replayInput } from '../../../unit/commands/replay/replay-input.js'

test('replays a SQLMesh log inside the case', async () => {
  const log = [
    '/* SQLMESH_PLAN: 1 */ CREATE SCHEMA IF NOT EXISTS "db"."sqlmesh__dock"',
    'CREATE TABLE "db"."sqlmesh__dock"."cranes" AS\nSELECT 1 AS "id"',
    'SELECT COUNT(*) FROM "db"."sqlmesh__dock"."cranes"',
  ].map((sql) => sqlMeshLine(`Executing SQL: ${sql}`))
  const { input } = await replayInput(writeFolder({ 'sqlmesh.log': log.join('progress\n') }), {})
  expect(input).toMatchObject({ statements: 3, compared: 3 })
})

test.each([
  ['09:00 app ran: SELECT 1;\n09:01 then came SELECT 2;\n', false],
  ['SELEC 1;\nSELECT 2;\n', true],
])('advises renaming %j to .sql only if that can help', async (text, isAdvised) => {
  const { hint } = await loadContent(text).catch((error) => error)
  expect(hint.includes('rename it')).toBe(isAdvised)
})
