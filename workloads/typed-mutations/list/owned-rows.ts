import type { Parameter } from '../../../src/building-blocks.js'
import type { RowChooser } from './row-writes.js'
import type { Shape } from './shapes.js'
import { integer, text } from './writes.js'

/** Texts that go wrong if a server pastes them into SQL, or searches the SQL for words. */
const TEXTS = ["it's; -- É🦆 ", 'a\\n"b" ?', 'now()', 'NULL', 'COMMIT']

/**
 * Follows the rows of one combination, so that each write matches a row. The combination starts with
 * its current row, and a neighbor that most writes must leave alone.
 */
export class OwnedRows implements RowChooser {
  readonly neighbor: Parameter
  readonly keyIs: string
  private currentKey: number | undefined
  /** The key that a write has just freed. The next new row takes it. */
  private freedKey: number | undefined
  private nextKey: number
  private valueCount = 0

  constructor(
    readonly table: string,
    readonly shape: Shape,
    firstKey: number,
  ) {
    this.currentKey = firstKey
    this.neighbor = this.toValue(firstKey + 1)
    this.nextKey = firstKey + 2
    this.keyIs = shape.hasTwins ? 'p = 1 AND k =' : 'k ='
  }

  get current(): Parameter | undefined {
    return this.currentKey === undefined ? undefined : this.toValue(this.currentKey)
  }

  add(): Parameter {
    this.currentKey = this.freedKey ?? this.nextKey++
    this.freedKey = undefined
    return this.toValue(this.currentKey)
  }

  remove(): Parameter {
    this.freedKey = this.currentKey
    this.currentKey = undefined
    return this.toValue(this.freedKey as number)
  }

  move(): Parameter {
    const { currentKey } = this
    const moved = this.add()
    this.freedKey = currentKey
    return moved
  }

  createRow(key: Parameter = this.toValue(this.nextKey++)): readonly Parameter[] {
    return [key, this.createText(), integer(10 + this.valueCount)]
  }

  createText(): Parameter {
    return text(TEXTS[this.valueCount++ % TEXTS.length] as string)
  }

  private toValue(key: number): Parameter {
    return (this.shape.toKey ?? integer)(key)
  }
}
