import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult } from '../../src/lab/engine.js'

/**
 * A session with three bugs that its owner has accepted. The folder `known` has their known
 * differences, and `check --update` records them as expected failures.
 *
 * - Empty text is returned as NULL.
 * - One kind of UPDATE stores a wrong value.
 * - Another kind of UPDATE stores a random value.
 */
export class BuggySession extends DelegatingSession {
  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    const wrong = sql
      .replace('SET note = upper(', 'SET note = lower(')
      .replace('SET token = md5(', 'SET token = md5(random()::VARCHAR || ')
    const result = await this.inner.execute(wrong, parameters)
    return {
      ...result,
      rows: result.rows.map((row) => row.map((cell) => (cell === '' ? null : cell))),
    }
  }
}
