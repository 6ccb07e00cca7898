import { describeOutcome } from '../../compare/describe.js'
import { clipLine } from '../../core/clip.js'
import { asPlanned } from '../../core/history.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import { mismatchesIn, type Oracle } from '../../core/verdict.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { renderEscapedLine, renderTable } from '../../report/html/parts.js'
import { html } from '../../report/html/template.js'
import { pluralize } from '../../report/numbers.js'
import { escapeInvisible } from '../../report/visible.js'
import { type ProbeDocument, probeVerdict } from './document.js'
import {
  type DriverTraits,
  findDriverFailure,
  findVersionFailure,
  isUnsent,
  maskPartsDriverIgnores,
} from './driver-traits.js'
import type { ProbeReportHeader } from './report.js'

/** A driver's recorded statements. */
export interface RecordedDriver {
  readonly name: string
  readonly plan: Plan
  readonly habits: DriverTraits
}

export interface DriverResult {
  readonly driver: string
  /** The first statement that the guard blocked. The driver may fail there. */
  readonly unsent?: string
  /** The first statement with a wrong response. Undefined if the driver works. */
  readonly fails?: {
    readonly statement: string
    readonly because: string
    readonly reference: string
    readonly subject: string
  }
}

export interface DriversReport extends ProbeReportHeader {
  readonly drivers: readonly DriverResult[]
}

export interface DriversProbe {
  readonly sides: Sides
  readonly oracle: Oracle
  readonly settings: TrialSettings
  readonly onDriver: (driver: string, done: number) => void
}

export async function probeDrivers(
  drivers: readonly RecordedDriver[],
  probe: DriversProbe,
): Promise<readonly DriverResult[]> {
  const results: DriverResult[] = []
  for (const driver of drivers) {
    const fails = checkServerVersion(driver, probe.sides)
    results.push({ driver: driver.name, ...(fails ? { fails } : await probeDriver(driver, probe)) })
    probe.onDriver(driver.name, results.length)
  }
  return results
}

function checkServerVersion({ habits: { versionMin } }: RecordedDriver, { subject }: Sides) {
  const reported = subject.reported?.get('server_version')
  if (versionMin === undefined || Number.parseInt(reported ?? '', 10) >= versionMin)
    return undefined
  return {
    statement: START_UP,
    because: 'the driver needs the server to report server_version at startup',
    reference: versionMin > 0 ? `${versionMin} or newer` : 'a version',
    subject: reported ?? 'none',
  }
}

const START_UP = 'the start-up'

async function probeDriver(
  { plan, habits }: RecordedDriver,
  { sides, oracle, settings }: DriversProbe,
): Promise<Omit<DriverResult, 'driver'>> {
  const { evidence } = await tryPlan(plan, sides, [], settings)
  const [right, answers] = [evidence.reference.records, evidence.subject.records.map(asPlanned)]
  const records = answers.map((one) => maskPartsDriverIgnores(one, right, habits))
  const read = { ...evidence, subject: { ...evidence.subject, records } }
  const mismatches = mismatchesIn(oracle.judge(read, sides.profile))
  let unsent: Pick<DriverResult, 'unsent'> = {}
  for (const [at, { sql, postgres }] of statementsOf(plan).entries()) {
    const [answer, expected, statement] = [answers[at], right[at], postgres ?? sql]
    if (!answer || !expected) break
    if (isUnsent(answer)) unsent = { unsent: statement, ...unsent }
    const mismatch = mismatches.find(({ stepIndex }) => stepIndex === at)
    const version = statement === habits.asksVersion ? findVersionFailure(answer) : undefined
    const because = mismatch?.summary ?? version ?? findDriverFailure(answer, expected, habits)
    if (because === undefined) continue
    const own = mismatch?.reference ?? describeOutcome(expected.outcomes.at(-1))
    const reference = postgres === undefined ? own : 'PostgreSQL answers it'
    const subject = mismatch?.subject ?? answer.outcomes.map(describeOutcome).join('; ')
    return { ...unsent, fails: { statement, because, reference, subject } }
  }
  return unsent
}

const STATEMENT_LENGTH_MAX = 100

export function buildDriversDocument(report: DriversReport): ProbeDocument {
  const { drivers } = report
  const width = Math.max(...drivers.map(({ driver }) => driver.length)) + 3
  const failing = drivers.flatMap(({ driver, fails }) => (fails ? [{ driver, ...fails }] : []))
  const short = (sql: string) => clipLine(sql.replaceAll(/\s+/g, ' '), STATEMENT_LENGTH_MAX)
  const shown = ({ fails, unsent }: DriverResult) =>
    (fails ? `fails at ${short(fails.statement)}` : 'works') +
    (unsent === undefined ? '' : `; not sent: ${short(unsent)}`)
  const works = drivers.length - failing.length
  return {
    header: report,
    about: 'drivers',
    settings: [],
    table: {
      lines: (paint) =>
        drivers.map(
          (one) =>
            one.driver.padEnd(width) +
            paint(one.fails ? 'fail' : 'ok', escapeInvisible(shown(one))),
        ),
      html: renderTable({
        heads: ['driver', 'answer'],
        rows: drivers.map((one) => [
          one.driver,
          html`<span class="tone ${one.fails ? 'fail' : 'ok'}">${renderEscapedLine(shown(one))}</span>`,
        ]),
      }),
    },
    findings: failing.map(({ driver, statement, because, reference, subject }) => ({
      tone: 'fail',
      mark: '✗',
      title: driver,
      details: [because],
      facts: [],
      reference,
      subject,
      run: statement === START_UP ? undefined : statement,
    })),
    lists: [],
    verdict: probeVerdict(failing.length),
    conclusion: `${works} of ${pluralize(drivers.length, 'driver')} ${works === 1 ? 'works' : 'work'}`,
  }
}

export function formatDriversJson(report: DriversReport): string {
  return `${JSON.stringify(report, null, 2)}\n`
}
