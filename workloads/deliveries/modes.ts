import type { Capability, Dice, WorkloadContext } from '../../src/building-blocks.js'
import type { DeliveryForm, LogicalStatement } from './logical.js'

export interface NamedDelivery {
  readonly feature: string
  readonly sending: DeliveryForm
  readonly needs?: Capability
  /** The kinds of statement that this mode supports. Default: all except `batch`. */
  readonly kinds?: readonly LogicalStatement['kind'][]
  /** Send the statement twice, so that a named statement is reused. */
  readonly twice?: true
  /**
   * Send from another session, usually on another node, or after a reconnect. Not possible inside a
   * transaction.
   */
  readonly place?: 'elsewhere' | 'reconnected'
}

const WITH_ROWS = ['read', 'returning'] as const
const ROWS_OF_ALL = 1_000
const binary = { results: 'binary' } as const

/** All protocol modes for a single statement. The first, a simple query, is always selected. */
export const PROTOCOL_MODES: readonly NamedDelivery[] = [
  { feature: 'simple', sending: { delivery: 'simple' } },
  { feature: 'extended', sending: { delivery: 'extended' } },
  { feature: 'named', sending: { delivery: 'prepared' } },
  { feature: 'named-twice', sending: { delivery: 'prepared' }, twice: true },
  { feature: 'pipeline', sending: { delivery: 'pipeline' } },
  { feature: 'pipeline-each', sending: { delivery: 'pipeline', wire: { sync: 'each' } } },
  ...defineBinaryResultMode('extended-binary', { delivery: 'extended', wire: binary }),
  ...defineBinaryResultMode('named-binary', { delivery: 'prepared', wire: binary }),
  ...defineBinaryResultMode('pipeline-binary', {
    delivery: 'pipeline',
    wire: { ...binary, sync: 'each' },
  }),
  ...definePagedMode('portal-1', { delivery: 'extended', wire: { fetchRows: 1 } }),
  ...definePagedMode('portal-2', { delivery: 'prepared', wire: { fetchRows: 2 } }),
  ...definePagedMode('portal-all', { delivery: 'extended', wire: { fetchRows: ROWS_OF_ALL } }),
  ...definePagedMode('portal-abandoned', {
    delivery: 'extended',
    wire: { fetchRows: 2, abandon: true },
  }),
  {
    feature: 'portal-binary',
    sending: { delivery: 'prepared', wire: { ...binary, fetchRows: 2 } },
    needs: 'binary-results',
    kinds: WITH_ROWS,
  },
  {
    feature: 'described',
    sending: { delivery: 'extended', wire: { describeOnly: true } },
    kinds: ['read'],
  },
  { feature: 'copy', sending: { delivery: 'copy' }, needs: 'copy-to-stdout', kinds: ['read'] },
  ...defineParameterMode('parameters', { delivery: 'extended', parameters: true }),
  ...defineParameterMode('named-parameters', { delivery: 'prepared', parameters: true }),
  ...defineParameterMode('binary-parameters', {
    delivery: 'extended',
    parameters: true,
    wire: { parameters: 'binary' },
  }),
  ...defineParameterMode('all-binary', {
    delivery: 'prepared',
    parameters: true,
    wire: { ...binary, parameters: 'binary' },
  }),
  {
    feature: 'another-node',
    sending: { delivery: 'extended' },
    kinds: ['read'],
    place: 'elsewhere',
  },
  {
    feature: 'another-session-named',
    sending: { delivery: 'prepared' },
    kinds: ['read'],
    place: 'elsewhere',
  },
  { feature: 'reconnected', sending: { delivery: 'prepared' }, place: 'reconnected' },
]

const BATCH_MODES: readonly NamedDelivery[] = [
  { feature: 'batch-simple', sending: { delivery: 'simple' } },
  { feature: 'batch-pipeline', sending: { delivery: 'pipeline' } },
  { feature: 'batch-pipeline-each', sending: { delivery: 'pipeline', wire: { sync: 'each' } } },
  {
    feature: 'batch-pipeline-binary',
    sending: { delivery: 'pipeline', wire: binary },
    needs: 'binary-results',
  },
]

function defineBinaryResultMode(feature: string, sending: DeliveryForm): readonly NamedDelivery[] {
  return [{ feature, sending, needs: 'binary-results', kinds: WITH_ROWS }]
}

function definePagedMode(feature: string, sending: DeliveryForm): readonly NamedDelivery[] {
  return [{ feature, sending, needs: 'portals', kinds: WITH_ROWS }]
}

function defineParameterMode(feature: string, sending: DeliveryForm): readonly NamedDelivery[] {
  const needs =
    sending.wire?.parameters === 'binary' ? ({ needs: 'binary-parameters' } as const) : {}
  return [{ feature, sending, ...needs }]
}

interface DeliveryConstraints {
  readonly context: WorkloadContext
  readonly dice: Dice
  readonly count: number
  /** Inside a transaction, only modes that keep the same connection are possible. */
  readonly inside?: boolean
}

/**
 * Draws protocol modes, starting with the simple query. Statements that should fail only get modes
 * that read the whole result, because the error may come late.
 */
export function drawProtocolModes(
  logical: LogicalStatement,
  { context, dice, count, inside }: DeliveryConstraints,
): readonly NamedDelivery[] {
  const all = logical.kind === 'batch' ? BATCH_MODES : PROTOCOL_MODES
  const [plainest, ...others] = all
    .filter(({ needs }) => needs === undefined || context.supports(needs))
    .filter(({ kinds }) => kinds === undefined || kinds.includes(logical.kind))
    .filter(({ sending }) => logical.hasValues === true || sending.parameters !== true)
    .filter(({ place }) => place === undefined || (!inside && context.supports('multi-session')))
    .filter(({ sending }) => logical.expect === 'ok' || !endsEarly(sending))
  const chosen = new Set<NamedDelivery>()
  while (chosen.size < Math.min(count - 1, others.length)) chosen.add(dice.pick(others))
  return plainest ? [plainest, ...chosen] : []
}

function endsEarly({ wire }: DeliveryForm): boolean {
  return wire?.abandon === true || wire?.describeOnly === true
}
