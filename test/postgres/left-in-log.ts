import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { pingEndpoint } from '../../src/targets/postgres-protocol/connection/ping.js'
import { asOwner } from './as-owner.js'
import type { Postgres } from './server.js'
import { openTarget } from './session.js'

/** Operators read the server's log, so goldeneye must connect as cleanly as any other client. */
export function leftInLog(postgres: Postgres): void {
  test("connecting leaves no errors in the server's log", async () => {
    const folder = join(postgres.directory, 'data', 'log')
    const mark = async (name: string) => {
      await asOwner(postgres, `DO $$ BEGIN RAISE LOG '${name}'; END $$`)
      await expect.poll(() => linesOf(folder).some((line) => line.includes(name))).toBe(true)
    }
    const settings = { ...postgres.settings, sslMode: 'prefer' } as const
    await mark('goldeneye begins')
    expect(await pingEndpoint(settings, 10_000)).toBe('there')
    const target = await openTarget(postgres, { endpoints: [settings], profile: 'generic' })
    await target.close()
    await mark('goldeneye ends')
    const lines = linesOf(folder)
    const at = (name: string) => lines.findIndex((line) => line.includes(name))
    const between = lines.slice(at('goldeneye begins'), at('goldeneye ends'))
    expect(between.filter((line) => /could not accept|incomplete startup/.test(line))).toEqual([])
  })
}

function linesOf(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.csv'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n'))
}
