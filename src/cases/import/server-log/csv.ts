import { CsvError, parse } from 'csv-parse/sync'
import { countSubstring } from '../../../core/files/count-substring.js'

export interface CsvRecord {
  readonly line: number
  readonly fields: readonly string[]
}

/** Parses CSV. The delimiter is an option because spreadsheets in many locales write semicolons or tabs. */
export function readCsv(text: string, delimiter = ',') {
  const records: CsvRecord[] = []
  let line = 1
  const keep = (fields: string[]) => {
    const isEmpty = fields.length === 1 && fields[0] === ''
    if (!isEmpty) records.push({ line, fields })
    // The parser's own line count is wrong: it counts CR LF inside a field as two lines.
    line += 1 + fields.reduce((sum, field) => sum + countSubstring('\n', field), 0)
    return null
  }
  try {
    parse(text, {
      delimiter,
      // Line breaks inside a field may differ from those between records.
      record_delimiter: ['\r\n', '\n'],
      relax_column_count: true,
      on_record: keep,
    })
    return { records, isTorn: false, brokenLine: undefined }
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const isTorn = error.code === 'CSV_QUOTE_NOT_CLOSED'
    return { records, isTorn, brokenLine: isTorn ? undefined : line }
  }
}
