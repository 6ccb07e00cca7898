import {
  type Cell,
  type ForeignKey,
  identifierName,
  readText,
  significantTokens,
} from '../../src/building-blocks.js'

export function readBoolean(cell: Cell | undefined): boolean {
  return /^(?:t|true|1)$/i.test(cell ?? '')
}

/** Reads a one-dimensional array of strings in PostgreSQL's text format. */
export function readArray(cell: Cell | undefined): readonly string[] {
  const elements = (cell ?? '').slice(1, -1).matchAll(/"([^"\\]*(?:\\.[^"\\]*)*)"|[^,]+/g)
  return [...elements].map(([bare, quoted]) => quoted?.replaceAll(/\\(.)/g, '$1') ?? bare)
}

/** Reads each parenthesized list of names in a definition, with the name that precedes it. */
function readLists(definition: Cell | undefined) {
  const texts = significantTokens(definition ?? '').map(({ text }) => text)
  return texts.flatMap((text, at) => {
    if (text !== '(') return []
    const names = texts.slice(at + 1, texts.indexOf(')', at)).filter((one) => one !== ',')
    return { before: identifierName(texts[at - 1] ?? ''), names: names.map(identifierName) }
  })
}

/** Reads the columns from the result of `pg_get_indexdef`. */
export function readIndexColumns(definition: Cell | undefined): readonly string[] {
  return readLists(definition)[0]?.names ?? []
}

/** Reads the result of `pg_get_constraintdef`: `FOREIGN KEY (a) REFERENCES s.t(b)`. */
export function readForeignKey(definition: Cell | undefined): ForeignKey {
  const [own, parent] = readLists(definition)
  return {
    columns: own?.names ?? [],
    parent: parent?.before ?? readText(definition),
    parentColumns: parent?.names ?? [],
  }
}
