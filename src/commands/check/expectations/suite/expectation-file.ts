import { clip, clipLine } from '../../../../core/clip.js'
import { UsageError } from '../../../../core/errors.js'
import { type Plan, statementAt } from '../../../../core/plan.js'
import { escapeInvisible } from '../../../../report/visible.js'
import { ANSWER, formatCheckId, parseStepIndex, SNAPSHOT } from '../check-result.js'
import type { Expectation, Expectations } from '../expectation.js'

const EXPECTATIONS_FORMAT = 6
const HEADER = `goldeneye expectations ${EXPECTATIONS_FORMAT}`
/** The last line. Without it, a truncated file would silently drop checks. */
const FOOTER = 'end'
const SQL_LENGTH_MAX = 100
/** Maximum total size of the expanded ranges in one file. */
const NUMBERS_MAX = 5_000_000

export const { compare: compareNames } = new Intl.Collator('en', { numeric: true })

/** Prints a sorted section for each step: one line for the passing checks, and one for each other check. */
export function printExpectations(expectations: Expectations, plan: Plan): string {
  const sections = [...Map.groupBy([...expectations.values()], ({ section }) => section)]
  const lines = sections
    .sort(([left], [right]) => compareNames(left, right))
    .flatMap(([section, checks]) => {
      const sorted = checks.toSorted((left, right) => compareNames(left.name, right.name))
      const printNames = (status: Expectation['status']): string[] => {
        const names = sorted
          .filter((check) => check.status === status)
          .map(({ name, sqlstate, snapshot = sqlstate }) =>
            snapshot ? `${name}=${snapshot}` : name,
          )
        return names.length > 0 ? [`${status} ${collapseColumnRanges(names).join(' ')}`] : []
      }
      const failures = sorted.filter(({ status }) => status === 'fail' || status === 'unstable')
      return [
        `[${section}]${printComment(failures[0] && describeSection(section, plan))}`,
        ...printNames('pass'),
        ...printNames('optional'),
        ...failures.map(printFailure),
      ]
    })
  return `${[HEADER, ...lines, FOOTER].join('\n')}\n`
}

function describeSection(section: string, plan: Plan): string | undefined {
  const sql = section.includes('.')
    ? undefined
    : statementAt(plan, parseStepIndex({ section }))?.sql
  return sql && clipLine(sql, SQL_LENGTH_MAX)
}

function printComment(text: string | undefined): string {
  return text ? ` # ${escapeInvisible(text.replaceAll(/\s+/g, ' ').trim())}` : ''
}

export function printFailure({
  status,
  name,
  positions,
  digest,
  values,
  parts,
  symptoms,
  rate,
  note,
}: Expectation): string {
  const words = [
    status,
    name,
    positions && `at=${printRanges(positions)}`,
    digest && `got=${digest}`,
    values && `values=${values.join()}`,
    parts &&
      `in=${[...parts]
        .map((part) => part.filter(Boolean).join(':'))
        .sort(compareNames)
        .join()}`,
    symptoms && `as=${symptoms.join()}`,
    rate && `rate=${rate.failed}/${rate.runs}`,
  ]
  return words.filter(Boolean).join(' ') + printComment(note)
}

const OF_COLUMNS = /^(name|type|typed|format|value):([\d,-]+)$/

/** `type:1 type:2 type:3` becomes `type:1-3`. */
function collapseColumnRanges(names: readonly string[]): string[] {
  return [...Map.groupBy(names, (name) => OF_COLUMNS.exec(name)?.[1] ?? ` ${name}`)].flatMap(
    ([aspect, all]) =>
      aspect.startsWith(' ')
        ? all
        : `${aspect}:${printRanges(all.map((name) => Number(name.slice(aspect.length + 1))))}`,
  )
}

function printRanges(sorted: readonly number[]): string {
  const ranges: [from: number, to: number][] = []
  for (const number of sorted) {
    const last = ranges.at(-1)
    if (last?.[1] === number - 1) last[1] = number
    else ranges.push([number, number])
  }
  return ranges.map(([from, to]) => (from === to ? from : `${from}-${to}`)).join(',')
}

const SECTION = /^\[(step [1-9]\d*(?:\.[1-9]\d*)?|state|startup|oracle \S+)\]$/
const FAILURE =
  /^(fail|unstable) (\S+)(?: at=(\S*))?(?: got=([\da-f]+))?(?: values=([\da-f,]*))?(?: in=([\w:,.]*))?(?: as=(\S*))?(?: rate=(\d{1,5})\/([1-9]\d{0,4}))?$/

/** The format that a file's first line names, or NaN. */
export function readFormat(text: string): number {
  const [header = ''] = text.split('\n', 1)
  return Number(/^goldeneye expectations ([1-9])$/.exec(header.trim())?.[1])
}

/** Throws UsageError with the file and line. */
export function parseExpectations(text: string, file: string, firstLine = 1): Expectations {
  const expectations = new Map<string, Expectation>()
  const lines = text.trimEnd().split('\n')
  let [lineNumber, section, numberCount] = [firstLine, '', 0]
  const reject = (problem: string): never => {
    const hint = 'restore the file from version control, or record it again with check --update'
    throw new UsageError(`${file}:${lineNumber}: ${problem}`, hint)
  }
  const parseRanges = (ranges: string): number[] =>
    splitList(ranges).flatMap((range) => {
      const [, from = '0', to = from] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? []
      const length = Number(to) - Number(from) + 1
      numberCount += length
      if (!(Number(from) >= 1 && length >= 1 && numberCount <= NUMBERS_MAX))
        reject(`"${clip(range, 40)}" is not a valid range`)
      return Array.from({ length }, (_, at) => Number(from) + at)
    })
  if (!(readFormat(text) <= EXPECTATIONS_FORMAT)) reject(`expected "${HEADER}" as the first line`)
  for (const line of lines.slice(1, -1)) {
    lineNumber += 1
    const [code = '', ...comment] = line.split('#')
    const words = code.trim().replaceAll(/\s+/g, ' ')
    const heading = SECTION.exec(words)?.[1]
    section = heading ?? section
    if (heading || words === '') continue
    const checks = section ? parseChecks(words, comment.join('#').trim(), parseRanges) : undefined
    for (const check of checks ??
      reject(`expected a [section] or its pass, fail or unstable line, got "${clip(words, 40)}"`)) {
      const id = formatCheckId({ section, ...check })
      if (expectations.has(id)) reject(`the check ${check.name} is listed twice in [${section}]`)
      expectations.set(id, { section, ...check })
    }
  }
  lineNumber += Number(lines.length > 1)
  if (lines.at(-1)?.trim() !== FOOTER)
    reject(`the file is truncated: expected "${FOOTER}" as the last line`)
  return expectations
}

/** Parses a failure line that stands outside of its section. Throws UsageError. */
export function parseFailure(
  line: string,
  sections: readonly string[],
  file: string,
  lineNumber: number,
): readonly Expectation[] {
  const parse = (section: string) =>
    parseExpectations([HEADER, `[${section}]`, line, FOOTER].join('\n'), file, lineNumber - 1)
  return sections.flatMap((section) => [...parse(section).values()])
}

/** A list may be empty, such as the wrong columns of a table that differs only in excused ones. */
function splitList(text: string): string[] {
  return text === '' ? [] : text.split(',')
}

function parseChecks(
  line: string,
  note: string,
  parseRanges: (ranges: string) => number[],
): Omit<Expectation, 'section'>[] | undefined {
  const [first, ...words] = line.split(' ')
  if (first === 'pass' || first === 'optional') {
    const names = words.flatMap((word) => {
      const [, aspect, ranges] = OF_COLUMNS.exec(word) ?? []
      return ranges ? parseRanges(ranges).map((column) => `${aspect}:${column}`) : [word]
    })
    return names.map((word) => {
      const [name = '', value] = word.split('=')
      const detail =
        name === SNAPSHOT || name === ANSWER ? { snapshot: value } : { sqlstate: value }
      return { name, status: first, ...(value && detail) }
    })
  }
  const [, status, name, ranges, digest, values, parts, symptoms, failed, runs] =
    FAILURE.exec(line) ?? []
  if (name === undefined || Number(failed) > Number(runs)) return undefined
  const details = {
    ...(ranges !== undefined && { positions: parseRanges(ranges) }),
    ...(digest && { digest }),
    ...(values !== undefined && { values: splitList(values) }),
    ...(parts !== undefined && {
      parts: new Map(
        splitList(parts)
          .map((one) => one.split(':') as [string, string?])
          .map(([part, hash]) => [part, hash]),
      ),
    }),
    ...(symptoms !== undefined && { symptoms: splitList(symptoms) }),
    ...(runs && { rate: { failed: Number(failed), runs: Number(runs) } }),
    ...(note && { note }),
  }
  return [{ name, status: status === 'fail' ? 'fail' : 'unstable', ...details }]
}
