import { type Step, statementsOf } from '../../core/plan.js'
import { parseCaseWithLines } from '../case-file.js'
import { SkipCount } from './skips.js'

/** The title line of a case file, which only comments may precede. */
const CASE_TITLE = /^\ufeff?(?:[ \t\r\n]*--[^\n]*\n)*?[ \t\r\n]*--[ \t]*goldeneye case\b/

export function hasCaseTitle(text: string): boolean {
  return CASE_TITLE.test(text)
}

/** Reads a file that starts with the case title. Unlike in a script, psql commands are not interpreted. */
export function readCaseFile(text: string, fileName: string) {
  const skips = new SkipCount()
  const { case: read, lines } = parseCaseWithLines(text, fileName)
  const kept = read.plan.steps.flatMap((step, index) =>
    stripShellCommands(step, lines[index] ?? 1, skips).map((one) => ({
      step: one,
      line: lines[index] ?? 1,
    })),
  )
  const plan = { ...read.plan, steps: kept.map(({ step }) => step) }
  return {
    case: { header: read.header, plan },
    found: statementsOf(plan).length + skips.total,
    lines: kept.map(({ line }) => line),
    skipped: skips.list(),
  }
}

const SHELL_LINE = /^[.\\][A-Za-z?!][^\n]*(?:\n\s*|$)/

function stripShellCommands(step: Step, firstLine: number, skips: SkipCount): readonly Step[] {
  if (step.kind !== 'statement') return [step]
  let { sql } = step.statement
  for (let line = SHELL_LINE.exec(sql); line; line = SHELL_LINE.exec(sql)) {
    skips.add('is a shell command', line[0], { line: firstLine })
    sql = sql.slice(line[0].length)
  }
  return sql === '' ? [] : [{ ...step, statement: { ...step.statement, sql } }]
}
