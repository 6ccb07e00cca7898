import { parseJson } from '../core/files/json.js'
import type { ClientSpec } from '../core/plan.js'

export type ClientLine = Omit<ClientSpec, 'at'>

/** Parses `a ducklake-writer {"seed":7}`: session, program and JSON arguments, which default to `{}`. */
export function readClient(value: string): ClientLine | undefined {
  const found = /^([^\s,]+)[ \t]+([^\s,]+)(?:[ \t]+(.+))?$/s.exec(value)
  const [, session, program, json = '{}'] = found ?? []
  if (session === undefined || program === undefined) return undefined
  try {
    return { session, program, args: parseJson(json) }
  } catch {
    return undefined // The caller reports the expected syntax.
  }
}

export function printClient({ session, program, args }: ClientLine): string {
  return `${session} ${program} ${JSON.stringify(args)}`
}
