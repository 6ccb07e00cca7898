import { assert } from '../../../core/errors.js'
import { listViolations } from '../../../core/outcome.js'
import { hasCopyFromStdin } from '../../../sql/copy-from-stdin.js'
import {
  type ExpectedResponse,
  expectQuery,
  type WireReply,
  type WireStatement,
} from '../connection/message-batch.js'
import type { WireConnection } from '../connection/wire-connection.js'
import { BridgedClient, type QueryRequest } from './bridged-client.js'
import { applyResponse } from './observed-outcomes.js'
import { toApplicationValue } from './parameter-values.js'

/** Whether a statement goes through node-postgres, which cannot send COPY data without a plugin. */
export function usesNodePostgres({ wire, text }: WireStatement): boolean {
  return wire?.client === 'node-postgres' && !hasCopyFromStdin(text)
}

/**
 * Sends statements through a real `pg.Client` on a session's own connection. The client writes
 * every request and reads every response. goldeneye's connection carries the messages and checks
 * them too, so login, TLS, timeouts, cancel requests and size limits are those of every session.
 */
export class NodePostgresMode {
  private client: BridgedClient | undefined
  /** A new client does not know which statements its predecessors prepared, so it needs new names. */
  private generation = 0

  async ask(statement: WireStatement, connection: WireConnection): Promise<WireReply> {
    const client = this.client ?? new BridgedClient()
    const bytes = client.query(this.buildRequest(statement))
    const onMessage = (message: Buffer) => client.receive(message)
    const reply = await connection.ask({
      bytes,
      owed: listExpectedResponses(bytes, statement.text),
      onMessage,
    })
    const { response } = client
    // Without ParseComplete, the client would prepare the same name again.
    const isUnconfirmed = listViolations(reply.outcomes[0])[0]?.unanswered === 'Parse'
    const isUsable = reply.status && response && response.kind !== 'exception' && !isUnconfirmed
    this.client = isUsable ? client : undefined
    if (!isUsable) this.generation += 1
    if (reply.status === undefined) return reply
    return { ...reply, outcomes: applyResponse(reply.outcomes, response) }
  }

  private buildRequest({ text, parameters, delivery, prepared }: WireStatement): QueryRequest {
    return {
      text,
      values: parameters.map(toApplicationValue),
      rowMode: 'array',
      ...(delivery !== 'simple' && { queryMode: 'extended' }),
      ...(prepared && { name: `${prepared.name}_${this.generation}` }),
    }
  }
}

const RESPONSES: Readonly<Record<string, ExpectedResponse>> = {
  P: { kind: 'parse' },
  B: { kind: 'bind', formats: '' },
  D: { kind: 'describe', formats: '' },
  E: { kind: 'execute', paging: undefined },
  S: { kind: 'sync' },
}

/** The client decides which messages to send, such as whether a named statement needs a Parse. */
function listExpectedResponses(messages: Buffer, text: string): readonly ExpectedResponse[] {
  const expected: ExpectedResponse[] = []
  for (let at = 0; at < messages.length; at += 1 + messages.readInt32BE(at + 1)) {
    const type = messages.toString('latin1', at, at + 1)
    const response = type === 'Q' ? expectQuery(text) : RESPONSES[type]
    assert(response, `node-postgres sent an unexpected message of type ${type}`)
    expected.push(response)
  }
  return expected
}
