import type { TransactionStatus } from '../core/outcome.js'
import type { Description } from '../targets/duckdb/describe.js'
import type { EngineParameter, EngineResult, EngineSession } from './engine.js'

/** A session that delegates every call to another. Subclasses override the calls that they change. */
export class DelegatingSession implements EngineSession {
  constructor(protected inner: EngineSession) {}

  split(sql: string): Promise<readonly string[]> {
    return this.inner.split(sql)
  }

  describe(sql: string, types: readonly (string | undefined)[]): Promise<Description> {
    return this.inner.describe(sql, types)
  }

  execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult> {
    return this.inner.execute(sql, parameters)
  }

  status(): TransactionStatus {
    return this.inner.status()
  }

  cancel(): void {
    this.inner.cancel()
  }

  close(): Promise<void> {
    return this.inner.close()
  }
}
