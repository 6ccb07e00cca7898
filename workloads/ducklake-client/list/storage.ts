import {
  type Dice,
  type Entry,
  type Line,
  listEntries,
  MODELLED_READS,
  type Named,
  type Round,
  type Stage,
  type StagedScript,
  type StageName,
  type Storage,
  toStep,
} from '../../../src/building-blocks.js'
import { drawStatisticsReads } from '../../typed-mutations/stored/statistics.js'
import { ATTACH } from '../attach.js'
import { LAKE } from '../state.js'

interface Inlining extends Entry {
  /** A statement that changes more rows than this writes a file. */
  readonly limit: number
}

export const INLINING = listEntries<Inlining>({
  files: { limit: 0 },
  'files and inlined rows': { limit: 2 },
  'inlined rows': { limit: 100 },
})

interface Layout extends Entry {
  readonly clause?: string
}

export const LAYOUTS = listEntries<Layout>({
  'no layout': {},
  partitioned: { clause: 'PARTITIONED BY (bucket(2, k))' },
  sorted: { clause: 'SORTED BY (k DESC)' },
})

/** Something that happens to the lake between two stages, and must not change its tables. */
interface Maintenance extends Entry {
  /** `snapshot` is the id of the newest snapshot, as SQL. */
  readonly print: (snapshot: string, attach: string) => readonly string[]
  /** Earlier snapshots can no longer be read. */
  readonly expires?: true
  /** The change feed reports the rewritten rows as updates, which may be intended. */
  readonly rewrites?: true
}

const FLUSH = `SELECT * FROM ducklake_flush_inlined_data('${LAKE}')`
const COMPACT = [
  `SELECT * FROM ducklake_rewrite_data_files('${LAKE}', delete_threshold => 0)`,
  `SELECT * FROM ducklake_merge_adjacent_files('${LAKE}')`,
]

export const MAINTENANCE = listEntries<Maintenance>({
  flush: { print: () => [FLUSH] },
  compaction: { rewrites: true, print: () => COMPACT },
  'flush and compaction': { rewrites: true, print: () => [FLUSH, ...COMPACT] },
  expiry: {
    expires: true,
    print: (snapshot) => [
      `SELECT snapshot_id FROM ducklake_expire_snapshots('${LAKE}', versions => range(${snapshot}))`,
      `SELECT count(*) AS files FROM ducklake_cleanup_old_files('${LAKE}', cleanup_all => true)`,
    ],
  },
  reattach: { print: (_, attach) => [`DETACH ${LAKE}`, attach] },
})

const STAGES = ['fill', 'first', 'second', 'probe'] as const
const STAGES_WITH_READS: readonly StageName[] = ['second', 'probe']

export interface LakeChoice {
  readonly inlining: Named<Inlining>
  readonly layout: Named<Layout>
  readonly maintenance: Readonly<Partial<Record<StageName, Named<Maintenance>>>>
}

export function drawLakeStorage(dice: Dice): Storage {
  const maintenance = Object.fromEntries(
    STAGES.filter((stage) => stage === 'second' || dice.chance(1, 3)).map((stage) => [
      stage,
      dice.pick(MAINTENANCE),
    ]),
  )
  const layout = dice.pick([...LAYOUTS, ...LAYOUTS.filter(({ clause }) => !clause)])
  return buildLakeStorage({ inlining: dice.pick(INLINING), layout, maintenance }, dice)
}

/** Every read also queries the catalog, so `dice` chooses a few of those that use statistics or history. */
export function buildLakeStorage(choice: LakeChoice, dice: Dice): Storage {
  const { inlining, layout, maintenance } = choice
  const attach = `${ATTACH} (DATA_INLINING_ROW_LIMIT ${inlining.limit})`
  const rounds: Round[] = [
    [attach],
    ({ stages: { create } }) => [...create.lines, ...setLayout(create, layout)],
    ...STAGES.flatMap((stage): readonly Round[] => [
      ({ stages }) => stages[stage].lines,
      [
        `SET VARIABLE after_${stage} = (SELECT id::BIGINT FROM ${LAKE}.current_snapshot())`,
        ...(maintenance[stage]?.print(printSnapshot(stage), attach) ?? []),
      ],
      ({ stages }) =>
        STAGES_WITH_READS.includes(stage) ? readStatistics(stages[stage], dice) : [],
    ]),
    ({ stages: { probe } }) => (probe.table ? [`SELECT * FROM ${probe.table.name}`] : []),
    (script) => readHistory(script, choice, dice),
  ]
  const steps = Object.entries(maintenance).map(([stage, { name }]) => ({
    name: `${name} after ${stage}`,
  }))
  return {
    parts: [inlining, layout, ...steps],
    rounds: rounds.map((one) => (typeof one === 'function' ? (all) => one(all).map(qualify) : one)),
    features: [MODELLED_READS],
  }
}

function setLayout({ table }: Stage, { clause }: Layout): readonly string[] {
  return table && clause ? [`ALTER TABLE ${table.name} SET ${clause}`] : []
}

/** The variable is NULL if the lake has become unreadable, and DuckLake answers that with an internal error. */
function printSnapshot(stage: StageName): string {
  return `coalesce(getvariable('after_${stage}'), 0)`
}

function readStatistics({ table }: Stage, dice: Dice): readonly string[] {
  return table ? drawStatisticsReads(table, 1, dice).pairs.map(({ pruned }) => pruned) : []
}

/** Reads an earlier stage, or the changes from there to the last one. */
function readHistory(
  { stages }: StagedScript,
  { maintenance }: LakeChoice,
  dice: Dice,
): readonly string[] {
  const oldestAt = Math.max(
    0,
    STAGES.findLastIndex((one) => maintenance[one]?.expires),
  )
  const earlier = STAGES.slice(oldestAt, -1).filter((one) => stages[one].lines.length > 0)
  if (earlier.length === 0) return []
  const stage = dice.pick(earlier)
  const last = stages.probe.table?.name ?? ''
  const isRewritten = STAGES.slice(STAGES.indexOf(stage), -1).some(
    (one) => maintenance[one]?.rewrites,
  )
  if (isRewritten || last.startsWith('"') || dice.chance(1, 2))
    return [`SELECT * FROM ${stages[stage].table?.name} AT (VERSION => ${printSnapshot(stage)})`]
  const range = `${printSnapshot(stage)} + 1, ${printSnapshot('probe')}`
  return [`SELECT * FROM ducklake_table_changes('${LAKE}', 'main', '${last}', ${range})`]
}

/** The start of a combination's own name, except where SQL takes no qualified one. */
const OWN_NAME = /(?<!RENAME TO |[\w"'])(?="?\w+#)/g

function qualify(line: Line): Line {
  const step = toStep(line)
  if (step.kind !== 'statement') return step
  const sql = step.statement.sql.replaceAll(OWN_NAME, () => `${LAKE}.main.`)
  return { ...step, statement: { ...step.statement, sql } }
}
