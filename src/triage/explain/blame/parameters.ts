import { DIAGNOSES, type Diagnosed } from '../../../core/diagnosis.js'
import { mapStatements, type Plan, planOfStatements, statementsOf } from '../../../core/plan.js'
import { type Parameter, type Statement, statement } from '../../../core/statement.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import type { Hypothesis } from './hypotheses.js'
import { runProbeForValues } from './server-bugs.js'

interface EchoContext {
  readonly sides: Sides
  readonly settings: TrialSettings
}

/** Returns a parameter as a bug would alter it, or a falsy value if the bug leaves it unchanged. */
type Change = (parameter: Parameter, sent: Statement) => Parameter | false | undefined

const asText = (text: string): Parameter => ({ type: 'VARCHAR', text })
const isBinary = ({ wire }: Statement) => wire?.parameters === 'binary'

const CHANGES: Record<string, (plan: Plan, context: EchoContext) => Change | Promise<Change>> = {
  // On the wire, NULL and the empty string differ only in their length field: -1 and 0.
  [DIAGNOSES.nullParameter]: () => (one) => one.text === null && asText(''),
  [DIAGNOSES.parameterType]: () => (one) =>
    one.type !== 'VARCHAR' && one.text !== null && asText(one.text),
  [DIAGNOSES.parameterText]: alterAsEchoed(({ type }) => type === 'VARCHAR'),
  [DIAGNOSES.binaryParameter]: alterAsEchoed(
    ({ type }, sent) => type !== 'VARCHAR' && isBinary(sent),
  ),
}

/**
 * Returns one hypothesis for each bug that could alter a parameter of the plan. Its plan contains
 * the altered parameters.
 */
export async function simulateAlteredParameters(
  plan: Plan,
  context: EchoContext,
  isTried: (diagnosed: Diagnosed) => boolean,
): Promise<readonly Hypothesis[]> {
  const all: Hypothesis[] = []
  for (const [diagnosis, changeOf] of Object.entries(CHANGES).filter(([diagnosis]) =>
    isTried({ diagnosis }),
  )) {
    const change = await changeOf(plan, context)
    if (!statementsOf(plan).some((sent) => sent.params.some((one) => change(one, sent)))) continue
    const paramsOf = (sent: Statement) => sent.params.map((one) => change(one, sent) || one)
    all.push({ diagnosis, plan: mapStatements(plan, (one) => ({ ...one, params: paramsOf(one) })) })
  }
  return all
}

/** Echoes a parameter in hexadecimal, so that bugs in result encoding cannot interfere. */
const ECHO = "SELECT hex($1::VARCHAR) || ' ' || typeof($1)"

/** In a long case, only this many parameters are echoed, counted from the end. */
const ECHOES_MAX = 200

/**
 * Has both sides echo the selected parameters, sent in the same format as in the plan. If the
 * echoes differ, the parameter is replaced with the value that the subject received.
 */
function alterAsEchoed(isSelected: (parameter: Parameter, sent: Statement) => boolean) {
  const nameOf = (one: Parameter, sent: Statement) => JSON.stringify([one, isBinary(sent)])
  return async (plan: Plan, { sides, settings }: EchoContext): Promise<Change> => {
    const all = statementsOf(plan).flatMap((sent) =>
      sent.params.flatMap((one) => {
        const wire = isBinary(sent) ? ({ parameters: 'binary' } as const) : undefined
        const echo = statement(ECHO, { params: [one], delivery: 'extended', wire })
        return one.text !== null && isSelected(one, sent)
          ? [[nameOf(one, sent), echo] as const]
          : []
      }),
    )
    const echoes = [...new Map(all.slice(-ECHOES_MAX))]
    if (echoes.length === 0) return () => undefined
    const question = planOfStatements(echoes.map(([, echo]) => echo))
    const right = await runProbeForValues(question, sides.reference, settings)
    const said = await runProbeForValues(question, sides.subject, settings)
    const changed = new Map<string, Parameter>()
    for (const [at, [name]] of echoes.entries()) {
      const [, hex, type] = /^(\w*) (.+)$/s.exec(said[at] ?? '') ?? []
      if (hex !== undefined && type && right[at]?.startsWith(`${hex} `) === false)
        changed.set(name, { type, text: Buffer.from(hex, 'hex').toString() })
    }
    return (one, sent) => changed.get(nameOf(one, sent))
  }
}
