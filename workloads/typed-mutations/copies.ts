import {
  type CopyFormat,
  copyRows,
  drawRows,
  hasCopyForm,
  listNames,
  listStored,
  type Operation,
  q,
  reach,
  type Turn,
} from '../../src/building-blocks.js'

export const COPY_IN: Operation = {
  name: 'copy-in',
  kind: 'insert',
  weight: 3,
  needs: ['copy-from-stdin'],
  run: copyIn,
}

/** Enough for several data messages, which end in the middle of a row or of a character. */
const MANY_ROWS = 30

function copyIn(turn: Turn): void {
  const { table, dice, language } = turn
  const format = dice.pick<CopyFormat>([
    'text',
    'csv',
    language.has('copy-from-stdin-binary') ? 'binary' : 'text',
  ])
  const columns = listStored(table).filter(({ type }) => hasCopyForm(type, format))
  if (columns.length === 0) return
  const rows = drawRows(turn, columns, dice.chance(1, 4) ? { count: MANY_ROWS } : {})
  const copyData = copyRows(format, dice.chance(1, 12) ? [] : rows)
  if (
    turn.send(q`COPY ${table.name} (${listNames(columns)}) FROM STDIN (FORMAT ${format})`, {
      copyData,
    })
  )
    reach(turn.episode, `copy-in-${format}`)
}
