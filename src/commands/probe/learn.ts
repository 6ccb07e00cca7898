import { PROBED_TYPES, type ProbedType } from '../../../workloads/smoke/values/types.js'
import type { Loss, Profile, Projection, TypeSpelling } from '../../core/profile.js'
import { toProfileFile } from '../../targets/profile/as-file.js'
import { probeProfile } from '../../targets/profile/probe.js'
import { ProbeQuestions, type QuestionSession } from '../../targets/profile/probe-questions.js'
import { ProbeRetries } from '../../targets/profile/probe-retries.js'
import type { ProfileFile, TypeEntry } from '../../targets/profile/profile-file.js'
import { getBaseTypeName } from '../../values/types/duck-type.js'
import { probeRow } from './matrix-row.js'
import { classifyMatrixCell, type MatrixCell, type MatrixRow } from './report.js'
import { ProbeSession } from './session.js'
import { TRANSFER_METHODS } from './transfer-methods.js'

/**
 * The precision losses that a profile may declare, smallest first. A value that fits none of them
 * is wrong.
 */
const LOSSES: readonly (readonly [as: Projection, because: string])[] = [
  ['spelling', 'values are not written as PostgreSQL writes them, and some clients misread them'],
  ['microseconds', 'digits of a second after the sixth are cut'],
  ['milliseconds', 'digits of a second after the third are cut'],
  ['json-value', 'JSON is written again'],
  ['any-field-order', 'the fields of a struct come in another order'],
  ['double', 'numbers are rounded to a double'],
  ['text', 'only the text of the value is kept'],
]

export interface LearnOptions {
  readonly reference: ProbeSession
  readonly subject: ProbeSession
  /** The properties that cannot be measured: how to set up a session, which node leads, and how current reads are. */
  readonly base: Profile
  readonly types?: readonly ProbedType[]
  /** Checked between types. If it is aborted, its reason is thrown, because an incomplete profile is useless. */
  readonly signal?: AbortSignal
  readonly onType?: (type: string, done: number, of: number) => void
}

/** Measures what an endpoint can do and how it handles the boundary values of every type. Throws TargetLost. */
export async function learnProfile(options: LearnOptions): Promise<ProfileFile> {
  const { subject, base, onType, types = PROBED_TYPES } = options
  const second = new ProbeSession(subject.target, subject.scope)
  const questions = new ProbeQuestions({
    sessions: [toQuestionSession(subject), toQuestionSession(second)],
    retries: new ProbeRetries(),
  })
  const found = await probeProfile(
    { ...questions.connection, name: `${subject.scope.schema}_probe`, files: undefined },
    base,
  ).finally(() => second.disconnect())
  const learned: Record<string, TypeEntry> = {}
  const losses = new Map<string, Loss>()
  for (const [index, probed] of types.entries()) {
    options.signal?.throwIfAborted()
    const { row, loss } = await learnType(probed, losses, { ...options, base: found })
    if (loss) losses.set(getBaseTypeName(probed.type), loss)
    learned[row.type] = buildTypeEntry(row, loss)
    onType?.(row.type, index + 1, types.length)
  }
  return toProfileFile(found, { endpoint: subject.target.facts.version, types: learned })
}

function toQuestionSession(session: ProbeSession): QuestionSession {
  return {
    setup: [],
    ask: (one, { timeoutMs }) => session.reply(one, timeoutMs),
    close: () => session.disconnect(),
  }
}

/** Compares exactly at first, then with the smallest loss that explains all differences, if there is one. */
async function learnType(
  probed: ProbedType,
  known: ReadonlyMap<string, Loss>,
  { reference, subject, base }: LearnOptions,
) {
  const key = getBaseTypeName(probed.type)
  const inside = new Map<string, TypeSpelling>()
  for (const [of, lossy] of known) if (of !== key) inside.set(of, { oids: [], lossy })
  const rowWith = (types: Profile['types']) =>
    probeRow(probed, [null, ...probed.edges], {
      reference,
      subject,
      profile: { capabilities: base.capabilities, types },
    })
  const row = await rowWith(inside)
  if (row.oid === undefined || !isWrong(row)) return { row }
  for (const [as, because] of LOSSES) {
    const lossy = { as, because }
    const attempt = await rowWith(new Map([...inside, [key, { oids: [row.oid], lossy }]]))
    if (!isWrong(attempt)) return { row: attempt, loss: lossy }
  }
  return { row }
}

function isWrong({ cells }: MatrixRow): boolean {
  return cells.some((cell) => cell.wrong > 0)
}

function buildTypeEntry(row: MatrixRow, lossy: Loss | undefined): TypeEntry {
  if (row.missing !== undefined) return { missing: true }
  const refused = listMethodsInState(row.cells, 'refused')
  const wrong = listMethodsInState(row.cells, 'wrong')
  const some = row.cells
    .filter((cell) => classifyMatrixCell(cell) !== 'refused')
    .map((cell) => cell.refused)
  const refusedValues = Math.max(0, ...some)
  return {
    oid: row.oid ?? 0,
    text: row.text ?? null,
    ...(row.modifier !== undefined && row.modifier !== -1 ? { modifier: row.modifier } : {}),
    ...(lossy ? { lossy } : {}),
    ...(refused.length > 0 ? { refused } : {}),
    ...(refusedValues > 0 ? { refusedValues } : {}),
    ...(wrong.length > 0 ? { wrong } : {}),
  }
}

/**
 * Lists the transfer methods in this state. If all protocol modes of a group are, it names only the
 * group, as in `result binary`.
 */
function listMethodsInState(cells: readonly MatrixCell[], state: 'refused' | 'wrong'): string[] {
  const isSo = (way: string) =>
    cells.some((cell) => cell.way === way && classifyMatrixCell(cell) === state)
  const asked = TRANSFER_METHODS.filter((way) =>
    cells.some((cell) => cell.way === way.name && cell.notApplicable === undefined),
  )
  const groups = new Map<string, string[]>()
  for (const { of, format, name } of asked) {
    const group = `${of} ${format}`
    groups.getOrInsert(group, []).push(name)
  }
  return [...groups].flatMap(([group, names]) => (names.every(isSo) ? [group] : names.filter(isSo)))
}
