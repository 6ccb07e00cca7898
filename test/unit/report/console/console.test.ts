import { describe, expect, test } from 'vitest'
import { renderLiveBlock } from '../../../../src/report/console/block.js'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import { LiveConsole } from '../../../../src/report/console/live-console.js'
import { formatEventLine, formatLogfmt } from '../../../../src/report/console/logfmt.js'
import { formatProgressLine } from '../../../../src/report/console/progress-line.js'
import { LiveState } from '../../../../src/report/console/state.js'
import { detectTerminal } from '../../../../src/report/console/terminal.js'
import type { RunEvent } from '../../../../src/report/events.js'
import { NOT_TRIAGED } from '../../../../src/report/findings.js'
import { renderReportPage } from '../../../../src/report/html/page.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import {
  findingEvents,
  finishedCase,
  HOSTILE,
  numbered,
  started,
  syntheticRun,
} from '../synthetic-run.js'

const STEP = { session: 'a', text: 'FROM t', reference: '1 row', subject: '1 row' }
const FOUND = {
  id: 'GE-00000001',
  index: 0,
  kind: 'order',
  summary: '',
  reference: '1',
  subject: '2',
}
const ESCAPE = '\u001b'
function stateOf(events: readonly RunEvent[]): LiveState {
  const state = new LiveState()
  for (const event of events) state.add(event)
  return state
}

const opened = syntheticRun().findIndex((event) => event.type === 'finding-opened')

describe('the live block', () => {
  test('shows progress, execution rate, findings and current activity', () => {
    const lines = renderLiveBlock(stateOf(syntheticRun()), {
      elapsedMs: 60_000,
      columns: 100,
      color: false,
    })
    expect(lines.join('\n')).toMatchInlineSnapshot(`
      "goldeneye 0.1.0 (1f2e3d4)  main  seed 42  1m00s of 1m00s
      reference  duckdb 1.5.6   subject lab 0.1.0 (3 nodes)
      cases      30  0.5/s   statements 1,200  20/s
      quality    executed on both 83%   rejected by both 15%   features 30, last new 28 s ago
      findings   2 confirmed   1 flaky   5 inconclusive verdicts   1 incident   last 15 s ago
      now        attach-storm #27   typed-mutations #29"
    `)
  })

  test('shows the mismatch that is being triaged', () => {
    const state = stateOf(syntheticRun().slice(0, opened + 1))
    const lines = renderLiveBlock(state, { elapsedMs: 40_000, columns: 100, color: false })
    expect(lines.at(-1)).toBe('now        triaging: type mismatch in typed-mutations #1817')
  })

  test('renders before the first event, and warns if few statements run on both sides', () => {
    const options = { elapsedMs: 0, columns: 100, color: false }
    expect(renderLiveBlock(new LiveState(), options)[0]).toBe('goldeneye  starting')
    const poor = Array.from({ length: 5 }, (_, index) =>
      finishedCase(index, { executedOnBoth: 10 }),
    )
    expect(renderLiveBlock(stateOf(numbered([started, ...poor])), options).at(-1)).toMatch(
      /^! fewer than/,
    )
  })

  test.each([40, 60, 100])('is never wider than %i columns', (columns) => {
    const lines = renderLiveBlock(stateOf(syntheticRun()), { elapsedMs: 1, columns, color: false })
    expect(Math.max(...lines.map((line) => Array.from(line).length))).toBeLessThan(columns)
  })
})

describe('progress lines without a terminal', () => {
  test('quote the values of raw events', () => {
    expect(formatLogfmt({ a: 1, b: 'x y', c: '', d: 'k="v"', e: undefined })).toBe(
      'a=1 b="x y" c="" d="k=\\"v\\""',
    )
  })

  test('show the totals and the activity, even between two cases', () => {
    const state = new LiveState()
    state.lastActivity = '38 of 239'
    for (const event of syntheticRun()) state.add(event)
    expect(formatProgressLine(state, 30_000)).toBe(
      '[30 s] 30 cases, 1,200 statements (83% executed on both), 3 findings; 38 of 239',
    )
  })

  test('count an unreproduced mismatch separately from the findings', () => {
    const seen = { index: 1, kind: 'value', summary: 's', reference: '1', subject: '2' }
    const unconfirmed = { ...seen, status: 'unconfirmed' } as const
    const once = findingEvents({ ...unconfirmed, id: 'GE-00000001' })
    const gone = findingEvents({ ...unconfirmed, id: 'GE-00000002', observed: 'it was gone' })
    const line = formatProgressLine(stateOf(numbered([started, ...once, ...gone])), 1000)
    expect(line).toContain(' 1 finding, 1 not reproduced')
  })

  test('are printed for notable events only', () => {
    const lines = syntheticRun()
      .slice(opened - 2, opened + 5)
      .map(formatEventLine)
    expect(lines.map(String).join('\n')).toMatchInlineSnapshot(`
      "undefined
      undefined
      t=33s event=finding-opened workload=typed-mutations index=1817 oracle=differential kind=type summary="sum(c0) is DOUBLE where DuckDB gives DECIMAL(38,2)"
      t=34s event=finding-confirmed finding=typed-mutations-1817 times=5/5
      t=35s event=finding-reduced finding=typed-mutations-1817 steps=41->4
      t=36s event=finding-closed finding=typed-mutations-1817 id=GE-7f3a9c21 status=confirmed
      t=37s event=incident kind=target-died target=duckdb detail="killed by SIGKILL while it ran SELECT 1""
    `)
  })
})

describe('the final summary', () => {
  const folder = 'reports/a-run'

  test.each([
    ['other', /^! 1\.0 s {2}lab, it was full$/m],
    ['node-killed', /^! 1\.0 s {2}node killed: lab, it was full$/m],
  ] as const)('prints an incident of the kind %s', (kind, line) => {
    const incident = { type: 'incident', kind, target: 'lab', detail: 'it was full' } as const
    const summary = summarizeRun(numbered([started, incident]))
    expect(formatFinalSummary(summary, { color: false, folder }).join('\n')).toMatch(line)
  })

  test('many remarks of one kind do not hide the only one of another', () => {
    const many = Array.from({ length: 9 }, (_, index) => index)
    const lost = many.map(
      (n) => ({ type: 'target-lost', target: `n${n}`, reason: 'gone' }) as const,
    )
    const notRun = many.map(
      (index) => ({ type: 'case-not-run', workload: 'a.sql', index, because: 'a secret' }) as const,
    )
    const incident = {
      type: 'incident',
      kind: 'other',
      target: 'lab',
      detail: 'no schema',
    } as const
    const summary = summarizeRun(numbered([started, ...lost, ...notRun, incident]))
    const lines = formatFinalSummary(summary, { color: false, folder })
    expect(lines.filter((line) => line.endsWith('gone'))).toHaveLength(5)
    expect(lines).toContain('and 8 more remarks in the report')
    expect(lines).toContainEqual(expect.stringMatching(/lab, no schema$/))
  })

  test('fits long and hostile values into 100 columns, except for commands', () => {
    const lines = formatFinalSummary(summarizeRun(syntheticRun()), { color: false, folder })
    expect(lines.filter((line) => line.length > 100 && !line.includes('npx '))).toEqual([])
    expect(lines.join('\n')).toMatchInlineSnapshot(`
      "goldeneye 0.1.0 (1f2e3d4)  seed 42  47 s
        subject  lab, 3 nodes, 0.1.0
      reference  duckdb 1.5.6

        ✓ attach-storm     10 cases  400 statements
        ✗ typed-mutations  20 cases  800 statements  3 findings

      WRONG RESULTS (2)
      ✗ The text is </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m\\u200b]]>        GE-00c0ffee
          SELECT very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name,
            very_long_column_name, very_long_column_name, very_long_column_name, very_long_column_name, …
          SELECT '</script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m\\u200b]]>', -0.0;

          expected  v VARCHAR | d DOUBLE
                    </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m\\u200b]]> | 0.0
                    ␣trailing space␣
          got       v VARCHAR | d DOUBLE
                    </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m]]> | -0.0
                    ␣trailing space
          typed-mutations #2001  flaky 3/5

      ✗ 5000 rows, and 4998 rows                                                               GE-deadbeef
          expected  i INTEGER
                    777
                    4321
                    … 4,998 other lines
          got       i INTEGER
                    … 4,998 other lines

      TYPES AND FORMATS (1)
      ✗ sum(c0) is DOUBLE where DuckDB gives DECIMAL(38,2)                                     GE-7f3a9c21
          CREATE TABLE t0 (c0 DECIMAL(18,2));
          INSERT INTO t0 VALUES (1.50), (9.00);
          DELETE FROM t0
            WHERE c0 > 2;
          SELECT sum(c0) FROM t0;

          expected  sum(c0) DECIMAL(38,2)
                    1.50
          got       sum(c0) DOUBLE
                    1.5

      the reference runs DuckDB v1.5.6 and the subject v0.1.0: a finding may be a difference between
        these versions; --reference duckdb@0.1.0 compares with the same version (or
        duckdb:path/to/libduckdb.so if it is not on npm)
      ! 37 s  target died: duckdb, killed by SIGKILL while it ran SELECT 1
      inconclusive: 5 × state: node n3 did not answer in time

         verdict  3 findings after 30 cases, 1,200 statements (83% executed on both)
        evidence  3 of 3 findings reproduced
      not tested  5 inconclusive verdicts
       reproduce  npx --no-install goldeneye replay reports/a-run/findings/GE-00c0ffee/case.sql --subject 'lab:mutant=blob raw'
        show all  npx --no-install goldeneye report reports/a-run --verbose
            next  fix them, or mark them as known:
                  npx --no-install goldeneye known add GE-00c0ffee GE-deadbeef GE-7f3a9c21 --issue URL --reason "..."
          report  reports/a-run"
    `)
  })

  test('prints an outage that every case repeats once, but names each node', () => {
    const outages = ['db:5001', 'db:5001', 'db:5002'].map(
      (node, at) =>
        ({
          type: 'incident',
          kind: 'other',
          target: 'lab',
          detail: `in storm #${at} ${at + 7} attempts failed: ${node} is down`,
        }) as const,
    )
    const lines = formatFinalSummary(summarizeRun(numbered([started, ...outages])), {
      color: false,
      folder,
    })
    expect(lines.flatMap((line) => /db:.*/.exec(line) ?? [])).toEqual([
      'db:5001 is down (and 1 similar)',
      'db:5002 is down',
    ])
  })

  test('escapes control characters in values', () => {
    const text = formatFinalSummary(summarizeRun(syntheticRun()), { color: false, folder }).join(
      '\n',
    )
    expect(HOSTILE).toContain('\u001b')
    expect(text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u)
  })

  test('prints the reduce command for a case whose reduction was cut short', () => {
    const cut = syntheticRun().map((one) => ('minimal' in one ? { ...one, minimal: false } : one))
    expect(formatFinalSummary(summarizeRun(cut), { color: false, folder })).toContain(
      "    reduce  npx --no-install goldeneye reduce reports/a-run/findings/GE-00c0ffee/case.sql --subject 'lab:mutant=blob raw'",
    )
  })

  test('marks an unreduced finding as not confirmed, and says how to reduce it', () => {
    const found = findingEvents({
      ...FOUND,
      steps: [STEP],
      status: 'unconfirmed',
      observed: NOT_TRIAGED,
    })
    const lines = formatFinalSummary(summarizeRun(numbered([started, ...found])), {
      color: false,
      folder,
    })
    expect(lines).toContainEqual(expect.stringMatching(/^\? .* GE-00000001$/))
    expect(lines).toContainEqual(expect.stringMatching(/^ +reduce {2}npx .*GE-00000001/))
  })

  test.each([
    [
      'f1 faults {"series":"kill-leader"}',
      [expect.stringMatching(/ replay .* --reduce-budget 20m$/)],
    ],
    ['s1 burst-writer {}', []],
  ])('does not suggest reduce for the client %s, which it rejects', (client, expected) => {
    const found = findingEvents({
      ...FOUND,
      steps: [STEP],
      status: 'unconfirmed',
      observed: NOT_TRIAGED,
    })
    const events = found.map((one) =>
      'case' in one ? { ...one, case: `-- goldeneye case 1\n-- @client ${client}\n` } : one,
    )
    const lines = formatFinalSummary(summarizeRun(numbered([started, ...events])), {
      color: false,
      folder,
    })
    expect(lines.filter((line) => /^ +reduce {2}/.test(line))).toEqual(expected)
  })

  test('does not show a statement that was not sent as an error', () => {
    const unsent = 'error not-sent: it is outside the case'
    const steps = [{ ...STEP, text: 'DROP TABLE u', reference: unsent, subject: unsent }, STEP]
    const summary = summarizeRun(
      numbered([started, ...findingEvents({ ...FOUND, kind: 'crash', steps, stepIndex: 1 })]),
    )
    for (const text of [
      formatFinalSummary(summary, { color: false, folder }).join('\n'),
      renderReportPage(summary, folder),
    ]) {
      expect(text).toContain('not sent: it is outside the case')
      expect(text).not.toMatch(/not-sent|a failed DROP/)
    }
  })

  test.each([
    ['questions', /not configured {2}tenants/, /skipped/],
    ['queries', /skipped: tenants: no login/, /not configured/],
  ])('reports an optional workload in a run of %s', (workload, shown, hidden) => {
    const skipped = {
      type: 'case-not-run',
      workload: 'tenants',
      index: 0,
      because: 'no login',
      isLeftOut: true,
      isOptional: true,
    } as const
    const events = numbered([started, skipped, finishedCase(0, { workload }), finishedCase(1)])
    const text = formatFinalSummary(summarizeRun(events), {
      color: false,
      folder,
      isVerbose: true,
    }).join('\n')
    expect(text).toMatch(shown)
    expect(text).not.toMatch(hidden)
  })

  test('uses color if asked', () => {
    const lines = formatFinalSummary(summarizeRun(syntheticRun()), { color: true, folder })
    expect(lines.find((line) => line.includes('verdict'))).toContain(`${ESCAPE}[35m3 findings`)
  })
})

describe('the terminal', () => {
  test.each([
    ['a terminal', { isTTY: true, columns: 90 }, { live: true, color: true, columns: 90 }],
    ['a pipe', { isTTY: false, columns: undefined }, { live: false, color: false, columns: 100 }],
    [
      'a forced size',
      { isTTY: false, columns: undefined, GOLDENEYE_FORCE_TTY: '120x30' },
      { live: true, color: true, columns: 120 },
    ],
    [
      'a malformed size',
      { isTTY: false, columns: 80, GOLDENEYE_FORCE_TTY: 'yes' },
      { live: false, color: false, columns: 80 },
    ],
    [
      'NO_COLOR',
      { isTTY: true, columns: 80, NO_COLOR: '1', FORCE_COLOR: '1' },
      { live: true, color: false, columns: 80 },
    ],
    [
      'FORCE_COLOR',
      { isTTY: false, columns: 80, FORCE_COLOR: '1' },
      { live: false, color: true, columns: 80 },
    ],
    ['a sliver', { isTTY: true, columns: 3 }, { live: true, color: true, columns: 40 }],
  ])('%s', (_what, { isTTY, columns, ...environment }, expected) => {
    expect(detectTerminal({ isTTY, columns }, environment)).toEqual(expected)
  })
})

describe('the live console', () => {
  function watch(live: boolean, events = syntheticRun(), printsEvents = false): string {
    let text = ''
    const stream = {
      write: (more: string) => {
        text += more
      },
    }
    const terminal = () => ({ live, color: false, columns: 100 })
    const watched = new LiveConsole({ stream, terminal, elapsedMs: () => 5000, printsEvents })
    watched.start()
    for (const event of events) watched.onEvent(event)
    watched.stop()
    return text
  }

  test('keeps findings and incidents above the block, and erases the block at the end', () => {
    const left = screenAfter(watch(true))
    expect(left).toMatchInlineSnapshot(`
      [
        "✗ GE-7f3a9c21  sum(c0) is DOUBLE where DuckDB gives DECIMAL(38,2)",
        "! target died: duckdb, killed by SIGKILL while it ran SELECT 1",
        "✗ GE-00c0ffee  The text is </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m\\u200b]]>",
      ]
    `)
  })

  test('logs identical mismatches only once', () => {
    const seen = ['UPDATE', 'UPDATE', 'DELETE'].map((tag, index) => {
      const answers = { reference: '', subject: '', ignored: [] }
      const mismatch = { kind: 'mismatch', mismatch: 'tag', summary: tag, ...answers } as const
      const where = { workload: 'types', index, oracle: 'differential' }
      return { type: 'mismatch-seen', ...where, mismatch } as const
    })
    expect(watch(false, numbered(seen), true).match(/index=\d/g)).toEqual(['index=0', 'index=2'])
    expect(watch(false, numbered(seen))).toBe('checking: UPDATE\nchecking: DELETE\n')
  })

  test('prints the same findings and incidents without a terminal, and no raw events', () => {
    expect(watch(false).trimEnd().split('\n')).toEqual(screenAfter(watch(true)))
  })

  test('a run with hundreds of long findings leaves six of its 150 lines for progress', () => {
    const rows = (name: string) => Array.from({ length: 30 }, (_, at) => name + at).join('\n')
    const steps = Array.from({ length: 30 }, () => STEP)
    const bodies = Array.from({ length: 200 }, (_, index) => [
      { type: 'incident', kind: 'other', target: 'lab', detail: `${index}` } as const,
      ...findingEvents({
        id: `GE-${`${index}`.padStart(8, '0')}`,
        index,
        kind: `own-${index}`,
        summary: 'wrong',
        reference: rows('a'),
        subject: rows('b'),
        steps,
      }),
    ])
    const events = numbered([started, ...bodies.flat()]).map((event) => ({ ...event, t: 0 }))
    const final = formatFinalSummary(summarizeRun(events), { color: false, folder: 'r' })
    expect(watch(false, events).trimEnd().split('\n').length + final.length).toBeLessThanOrEqual(
      144,
    )
    const named = final.filter((line) => line.startsWith('✗ ')).length
    expect(final).toContain(`TYPES AND FORMATS (${named} of 200)`)
    const verbose = formatFinalSummary(summarizeRun(events), {
      color: false,
      folder: 'r',
      isVerbose: true,
    })
    expect(verbose.filter((line) => line.startsWith('✗ '))).toHaveLength(200)
  })

  test('writes no control sequences without a terminal', () => {
    const text = watch(false, syntheticRun(), true)
    expect(text).not.toContain('\u001b')
    expect(text.trimEnd().split('\n')).toHaveLength(3 + 3 * 4 + 1 + 1)
  })
})

/**
 * Simulates a screen that supports two sequences, cursor up and erase to end, and returns its final
 * lines.
 */
function screenAfter(text: string): readonly string[] {
  const lines: string[] = ['']
  for (const part of text.split(new RegExp(`(${ESCAPE}\\[\\d+[AJ]|\n)`))) {
    const up =
      part.endsWith('A') && part.startsWith(ESCAPE) ? Number.parseInt(part.slice(2), 10) : 0
    if (up > 0) lines.splice(-up - 1, up + 1, '')
    else if (part === '\n') lines.push('')
    else if (!part.startsWith(ESCAPE)) lines[lines.length - 1] += part
  }
  return lines.filter((line) => line !== '')
}
