import { DELIVERIES, type Statement, type WireForm } from '../core/statement.js'
import { createLookupTable } from '../core/word-table.js'

export type DeliveryText = Pick<Statement, 'delivery' | 'wire'>

/** The options that may follow the kind of delivery. Those that take a number are read separately. */
const WORDS = createLookupTable<WireForm>({
  'client=node-postgres': { client: 'node-postgres' },
  'results=binary': { results: 'binary' },
  'params=binary': { parameters: 'binary' },
  'sync=each': { sync: 'each' },
  'syntax=old': { syntax: 'old' },
  'syntax=csv': { syntax: 'csv' },
  abandon: { abandon: true },
  describe: { describeOnly: true },
})

const NUMBERS = createLookupTable<(number: number) => WireForm>({
  fetch: (fetchRows) => ({ fetchRows }),
  cancel: (cancelAfterMs) => ({ cancelAfterMs }),
  idle: (idleMs) => ({ idleMs }),
})

const IDLE_MS_MAX = 600_000

const DIGITS = /^[01]+$/
const TEXTS = {
  messages: /^[PBDESH]*E$/,
  formats: DIGITS,
  bound: DIGITS,
  declared: DIGITS,
} as const

/** Reads `prepared results=binary fetch=2`. Undefined for any other text. */
export function readDelivery(value: string): DeliveryText | undefined {
  const [kind, ...words] = value.split(/[ \t]+/)
  const delivery = DELIVERIES.find((known) => known === kind)
  const forms = words.map(readWord)
  if (!delivery || forms.some((form) => form === undefined)) return undefined
  if (words.length === 0) return { delivery }
  const wire: WireForm = Object.assign({}, ...forms)
  if ((wire.idleMs ?? 0) > IDLE_MS_MAX) return undefined
  return wire.client && !canClientSend(delivery, wire) ? undefined : { delivery, wire }
}

/** A real client chooses its own messages and formats. */
function canClientSend(delivery: Statement['delivery'], wire: WireForm): boolean {
  const { client: _, cancelAfterMs: _cancel, ...others } = wire
  return delivery !== 'pipeline' && delivery !== 'copy' && Object.keys(others).length === 0
}

function readWord(word: string): WireForm | undefined {
  const [, key, text = ''] = /^(messages|formats|bound|declared)=(\w+)$/.exec(word) ?? []
  if (key !== undefined)
    return TEXTS[key as keyof typeof TEXTS].test(text) ? { [key]: text } : undefined
  const numbered = /^(\w+)=(\d{1,9})$/.exec(word)
  if (word === 'fetch=0') return undefined // Pages without rows would never reach the end of the result.
  return numbered ? NUMBERS[numbered[1] ?? '']?.(Number(numbered[2])) : WORDS[word]
}

/** Writes text that readDelivery reads back; undefined for an ordinary simple query. */
export function printDelivery({ delivery, wire = {} }: DeliveryText): string | undefined {
  const words = Object.entries(WORDS).filter(([, form]) => hasWireOptions(wire, form))
  const { fetchRows, cancelAfterMs, idleMs } = wire
  const all = [
    delivery,
    ...words.map(([word]) => word),
    ...(['messages', 'formats', 'bound', 'declared'] as const).flatMap((key) =>
      wire[key] === undefined ? [] : [`${key}=${wire[key]}`],
    ),
    ...(fetchRows === undefined ? [] : [`fetch=${fetchRows}`]),
    ...(cancelAfterMs === undefined ? [] : [`cancel=${cancelAfterMs}`]),
    ...(idleMs === undefined ? [] : [`idle=${idleMs}`]),
  ]
  return all.length === 1 && delivery === 'simple' ? undefined : all.join(' ')
}

function hasWireOptions(wire: WireForm, form: WireForm): boolean {
  return Object.entries(form).every(([key, value]) => wire[key as keyof WireForm] === value)
}
