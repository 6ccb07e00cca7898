import { describe, expect, test } from 'vitest'
import { nextScope } from '../../../src/config/surroundings.js'
import type { UnexpectedFailure } from '../../../src/core/expected-failure.js'
import { readEndpointSettings } from '../../../src/execute/both-sides/endpoint-settings.js'
import { skeleton } from '../../../src/sql/skeleton.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { createProject } from '../../cluster/project.js'
import { FAILURES, LOGIN, type Reaction, useAnsweringRelay } from '../../harness/answering-relay.js'

const TIMEOUT = { timeout: 1_800_000 }

/** Starts a server that fails the next request of one class, and lists the classes that it has seen. */
async function useFailingServer(failure: Reaction, classify: (sql: string) => string) {
  const seen = new Set<string>()
  let armed: ((sql: string) => boolean) | undefined
  const react = (sql: string): Reaction => {
    seen.add(classify(sql))
    if (!armed?.(sql)) return undefined
    armed = undefined
    return failure
  }
  const { url } = await useAnsweringRelay(react, { answersLogins: true })
  /** Returns undefined if the request was not sent. */
  const failAt = async <T>(matches: (sql: string) => boolean, act: () => Promise<T>) => {
    armed = matches
    const result = await act()
    const wasSent = armed === undefined
    armed = undefined
    return wasSent ? result : undefined
  }
  return { url, seen, failAt }
}

describe.each(FAILURES)('%s', (name, failure) => {
  const isClosed = failure === 'close'

  test('in any own request is reported', TIMEOUT, async () => {
    const classify = (sql: string): string =>
      skeleton(sql.replaceAll(/goldeneye_\w+/g, 'own')).slice(0, 30)
    const { url, seen, failAt } = await useFailingServer(failure, classify)
    const startAndClean = async (): Promise<readonly UnexpectedFailure[]> => {
      const reported: UnexpectedFailure[] = []
      const onUnexpected = (one: UnexpectedFailure) => void reported.push(one)
      const defaults = { environment: {}, home: undefined, systemUser: 'me', onWarning: () => {} }
      try {
        const target = await openPgTarget({
          name: 'subject',
          endpoints: parsePgUrl(url, defaults).map((one) => ({ ...one, onUnexpected })),
          profile: 'generic',
          files: undefined,
          check: { unprotected: undefined },
          probeName: nextScope().schema,
          skipsCancelProbe: true,
        })
        await readEndpointSettings(target, nextScope()).finally(() => target.close())
      } catch (error) {
        if (reported.length === 0) throw error
      }
      return reported
    }
    expect(await startAndClean()).toEqual([])
    expect(seen.size).toBeGreaterThan(30)
    // A login declares a closed connection, because that is how some servers say that they are full.
    const classes = [...seen].filter((one) => !(isClosed && one === classify(LOGIN)))
    const missed: string[] = []
    for (const one of classes) {
      // If the very first login fails, that is a usage error.
      let skipped = one === classify(LOGIN) ? 1 : 0
      const matches = (sql: string): boolean => classify(sql) === one && skipped-- <= 0
      if ((await failAt(matches, startAndClean))?.length === 0) missed.push(one)
    }
    expect(missed).toEqual([])
  })

  const SCRIPT = 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1); SELECT 4711;'
  /** The requests of each phase are the first that match after the case's last step, or from the start. */
  const PHASES: readonly (readonly [string, RegExp, boolean])[] = [
    ['the setup of a session', /^SET TimeZone/, false],
    ['the probe', /^BEGIN/, false],
    ['a state read', /duckdb_columns/, true],
    ['the cleanup of a case', /^DROP SCHEMA/, true],
    ['the last cleanup', /current_setting\('TimeZone'\)/, true],
  ]

  test('fails run, replay and check in every phase', TIMEOUT, async () => {
    const { url, failAt } = await useFailingServer(failure, statementKind)
    const project = createProject(url)
    project.write('script.sql', SCRIPT)
    await project.record(SCRIPT)
    const commands = [
      `run fixed --cases 1 --confirm 1 --reduce-budget 0 ${project.addFixedWorkload(SCRIPT)}`,
      'replay script.sql --reduce-budget 0',
      'check --reduce-budget 0',
    ]
    for (const [phase, pattern, isAfterCase] of PHASES)
      for (const command of commands) {
        let isDue = !isAfterCase
        const matches = (sql: string): boolean => {
          isDue ||= sql.includes('4711')
          return isDue && pattern.test(sql)
        }
        const output = await failAt(matches, () => project.run(command, 1).catch(String))
        expect.soft(output, `${name} in ${phase}: ${command}`).toMatch(/^(?!AssertionError)/)
      }
  })
})
