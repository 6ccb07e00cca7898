const LINES_SHOWN_MAX = 20

/** The maximum number of matching lines shown for a long value. */
const SAME_SHOWN_MAX = 5

/** The separator between two cells of a row (judge/describe.ts). */
export const CELL_SEPARATOR = ' | '

export type ValueLine = ReturnType<typeof markLines>[number]

export type ValueSide = ReturnType<typeof shorten>

/**
 * Marks the lines that only one side has or that moved, and the differing cells in them. For a long
 * value, it keeps the header line, the differing lines and a few others.
 */
export function buildSideBySideDiff(
  reference: string,
  subject: string,
  linesMax = LINES_SHOWN_MAX,
) {
  const left = reference.split('\n')
  const right = subject.split('\n')
  const [marksLeft, marksRight] = markDifferences(left, right)
  return {
    reference: shorten(
      markLines(
        left,
        marksLeft,
        right.filter((_, index) => marksRight[index]),
      ),
      linesMax,
    ),
    subject: shorten(
      markLines(
        right,
        marksRight,
        left.filter((_, index) => marksLeft[index]),
      ),
      linesMax,
    ),
  }
}

type Marks = readonly boolean[]

function markDifferences(
  left: readonly string[],
  right: readonly string[],
): readonly [Marks, Marks] {
  const asBags = [markUnpaired(left, right), markUnpaired(right, left)] as const
  if (asBags.flat().some(Boolean)) return asBags
  return [
    left.map((line, index) => line !== right[index]),
    right.map((line, index) => line !== left[index]),
  ]
}

/** For each line, whether `others` has no equal line left to pair it with. */
function markUnpaired(lines: readonly string[], others: readonly string[]): Marks {
  const left = new Map<string, number>()
  for (const line of others) left.set(line, (left.get(line) ?? 0) + 1)
  return lines.map((line) => {
    const count = left.get(line) ?? 0
    left.set(line, count - 1)
    return count <= 0
  })
}

/**
 * Builds one side. Its n-th differing line is compared with the n-th line of `opposite`, the other
 * side's differing lines.
 */
function markLines(texts: readonly string[], marks: Marks, opposite: readonly string[]) {
  let differing = 0
  return texts.map((text, index) => {
    if (!marks[index]) return { text, differs: false, cells: [{ text, differs: false }] }
    differing += 1
    return { text, differs: true, cells: markDifferingCells(text, opposite[differing - 1]) }
  })
}

function shorten(lines: readonly ValueLine[], linesMax: number) {
  if (lines.length <= linesMax) return { lines, hidden: 0 }
  const [first, ...rest] = lines
  const same = rest.filter((line) => !line.differs).slice(0, SAME_SHOWN_MAX)
  const ordered = [...(first ? [first] : []), ...rest.filter((line) => line.differs), ...same]
  const shown = ordered.slice(0, linesMax)
  return { lines: shown, hidden: lines.length - shown.length }
}

function markDifferingCells(line: string, opposite: string | undefined) {
  const cells = line.split(CELL_SEPARATOR)
  const others = opposite?.split(CELL_SEPARATOR)
  const comparable = others?.length === cells.length && line !== opposite
  return cells.map((text, index) => ({ text, differs: !comparable || text !== others[index] }))
}
