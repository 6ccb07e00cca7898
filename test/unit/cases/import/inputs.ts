import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import AdmZip from 'adm-zip'
import { onTestFinished } from 'vitest'
import { loadCase } from '../../../../src/cases/import/load.js'
import type { LoadedCase } from '../../../../src/cases/import/loaded-case.js'
import { statementsOf } from '../../../../src/core/plan.js'

export type Files = Readonly<Record<string, string | Uint8Array>>

/** Writes files to a folder that is removed after the test. */
export function writeFolder(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-input-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

/** Loads a file whose name says nothing about its format. */
export function loadContent(content: string | Uint8Array): Promise<LoadedCase> {
  return loadCase(join(writeFolder({ input: content }), 'input'))
}

export function listSql(loaded: LoadedCase): readonly string[] {
  return statementsOf(loaded.case.plan).map(({ sql }) => sql)
}

export function zip(files: Files): Buffer {
  const archive = new AdmZip()
  for (const [name, content] of Object.entries(files)) archive.addFile(name, Buffer.from(content))
  return archive.toBuffer()
}

/** A zstd frame (RFC 8878) with this many blocks of 128 KB of line feeds, and then the text. */
export function zstd(text: string, emptyBlocks = 0): Buffer {
  const header = Buffer.alloc(3)
  header.writeUIntLE(Buffer.byteLength(text) * 8 + 1, 0, 3)
  const start = Buffer.from(`28b52ffd0038${'0200100a'.repeat(emptyBlocks)}`, 'hex')
  return Buffer.concat([start, header, Buffer.from(text)])
}

export const TIME = '2026-05-06 07:08:09.010 UTC'
export const logLine = (message: string) => `${TIME} [7] LOG:  ${message}\n`
export const auditLine = (id: number, sql: string, parameters = '<none>') =>
  logLine(`AUDIT: SESSION,${id},1,READ,SELECT,,,"${sql}",${parameters}`)
export const dbtLine = (message: string) =>
  `\x1b[0m07:08:09.010203 [debug] [Thread-1 (]: ${message}\n`
export const csvLine = (sql: string) =>
  `${TIME},me,farm,7,[local],6a.7,1,idle,${TIME},3/1,0,LOG,00000,"statement: ${sql}",,,,,,,,,,client backend,,0\n`
export const sqlMeshLine = (message: string) =>
  `2026-05-06 07:08:09,010 - MainThread - sqlmesh.core.engine_adapter.base - INFO - ${message} (base.py:100)\n`
