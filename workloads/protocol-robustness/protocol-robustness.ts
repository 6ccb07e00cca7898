import {
  type Dice,
  defineWorkload,
  getAmountRange,
  INVALID_MESSAGE_NAMES,
  type InvalidTest,
  newScript,
  planFrom,
  ROBUSTNESS_WORKLOAD,
  type Script,
  type Statement,
  send,
  statement,
  story,
} from '../../src/building-blocks.js'

/** The session that must keep working. Each invalid message gets a connection of its own. */
const BYSTANDER = 'a'

/** Half of the amounts are the ends of the range, where off-by-one errors show. */
function drawInvalidMessage(dice: Dice): InvalidTest {
  const name = dice.pick(INVALID_MESSAGE_NAMES)
  const range = getAmountRange(name)
  if (!range) return { kind: 'invalid', name }
  const [min, max] = range
  const amount = dice.chance(1, 2) ? dice.pick(range) : min + dice.below(max - min + 1)
  return { kind: 'invalid', name, amount }
}

function sendAfterInvalidMessage(script: Script, dice: Dice, query: Statement): void {
  const protocolTest = drawInvalidMessage(dice)
  script.features.add(protocolTest.name)
  send(script, BYSTANDER, { ...query, protocolTest })
}

function addIdleBystander(script: Script, dice: Dice): void {
  sendAfterInvalidMessage(script, dice, statement(`SELECT ${script.steps.length} AS v`))
}

/** A server that cleans up after the wrong connection loses the bystander's uncommitted row. */
function addBystanderInTransaction(script: Script, dice: Dice): void {
  script.features.add('bystander-in-transaction')
  const table = `t${script.steps.length}`
  const read = statement(`SELECT k FROM ${table}`)
  send(script, BYSTANDER, `CREATE TABLE ${table} (k INTEGER)`)
  send(script, BYSTANDER, 'BEGIN')
  send(script, BYSTANDER, `INSERT INTO ${table} VALUES (1)`)
  sendAfterInvalidMessage(script, dice, read)
  send(script, BYSTANDER, dice.pick(['COMMIT', 'ROLLBACK']))
  send(script, BYSTANDER, read)
}

const SCENARIO_STEPS_MAX = 6

export const protocolRobustness = defineWorkload({
  name: ROBUSTNESS_WORKLOAD,
  summary:
    'Invalid protocol messages, which may crash the server. Runs only if you name it; use it only on a server that you own.',
  requires: ['multi-session'],
  features: [...INVALID_MESSAGE_NAMES, 'bystander-in-transaction'],
  plan: ({ supports, maxSteps }) => {
    const canWrite =
      supports('schemas') && supports('transactions') && maxSteps >= SCENARIO_STEPS_MAX
    return story<Script>({
      begin: () => newScript([{ name: BYSTANDER, node: canWrite ? 'leader' : 'any' }]),
      intents: [
        { weight: 5, act: addIdleBystander },
        ...(canWrite ? [{ weight: 1, act: addBystanderInTransaction }] : []),
      ],
      length: { min: 2, max: 6 },
      full: ({ steps }) => steps.length > Math.max(maxSteps - SCENARIO_STEPS_MAX, 0),
      end: planFrom,
    })
  },
})
