import { buildCaseTableRow, type Listed, listCorpus } from '../../../commands/corpus/corpus-list.js'
import { printSkippedFiles } from '../../../commands/shared/inputs/load-inputs.js'
import type { CommandOptions } from '../../../commands/shared/options.js'
import { EXIT } from '../../../core/exit-codes.js'
import { printStderrLine } from '../../../report/terminal/lines.js'

/**
 * `goldeneye corpus list`: prints one line per case and needs no database. Returns 3 if a file
 * cannot be read.
 */
export async function runCorpusListCommand(
  names: readonly string[],
  { json, grep }: CommandOptions<'corpus list'>,
): Promise<number> {
  const { listed, skipped, broken } = await listCorpus(names, grep)
  printSkippedFiles(skipped)
  process.stdout.write(json ? `${JSON.stringify(listed, null, 2)}\n` : formatCaseTable(listed))
  for (const { message, hint } of broken) printStderrLine(`${message}\n  next: ${hint}`)
  return broken.length > 0 ? EXIT.inconclusive : EXIT.agree
}

const HEADS = ['file', 'kind', 'statements', 'sessions', 'finding', 'mismatch', 'features']

function formatCaseTable(listed: readonly Listed[]): string {
  const rows = [HEADS, ...listed.map(buildCaseTableRow)]
  const widths = HEADS.map((_, at) => Math.max(...rows.map((row) => (row[at] ?? '').length)))
  const line = (row: readonly string[]) =>
    row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell)).join('  ')
  return rows.map((row) => `${line(row)}\n`).join('')
}
