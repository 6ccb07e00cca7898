import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult, EngineSession } from '../../src/lab/engine.js'

/** A statement that a node has answered or, without `sql`, the end of a session. */
export interface Recorded {
  readonly session: number
  readonly node: string
  readonly sql?: string
  readonly parameters?: readonly EngineParameter[]
  readonly isInBatch?: boolean
  readonly error?: string
}

/** Only appends to a list, so that the server is as fast as without it. */
export class RecordingSession extends DelegatingSession {
  private batch: string[] = []

  constructor(
    inner: EngineSession,
    private readonly origin: Pick<Recorded, 'session' | 'node'>,
    private readonly log: Recorded[],
  ) {
    super(inner)
  }

  override async split(sql: string): Promise<readonly string[]> {
    const texts = await super.split(sql)
    this.batch = texts.length > 1 ? [...texts] : []
    return texts
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    const sent = { ...this.origin, sql, parameters, isInBatch: this.batch.shift() === sql }
    try {
      const result = await super.execute(sql, parameters)
      this.log.push(sent)
      return result
    } catch (error) {
      this.log.push({ ...sent, error: (error as Error).message })
      throw error
    }
  }

  override close(): Promise<void> {
    this.log.push(this.origin)
    return super.close()
  }
}
