import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { decodeText } from '../../../../src/cases/blob.js'
import { UsageError } from '../../../../src/core/errors.js'
import { writeWholeFile } from '../../../../src/core/files/write-file.js'
import { EventLog } from '../../../../src/report/event-log.js'
import type { RunEvent } from '../../../../src/report/events.js'
import { createMasker } from '../../../../src/report/mask.js'
import { renderRun, writeLastRunFile } from '../../../../src/report/render.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { formatJunitXml } from '../../../../src/report/writers/junit.js'
import {
  renderFindingMarkdown,
  renderSummaryMarkdown,
} from '../../../../src/report/writers/markdown.js'
import {
  findingEvents,
  finishedCase,
  HOSTILE,
  numbered,
  started,
  syntheticRun,
  withoutBlobs,
} from '../synthetic-run.js'

let out: string
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), 'goldeneye-writers-'))
})
afterEach(() => rmSync(out, { recursive: true, force: true }))

function runFolder(events: readonly RunEvent[] = syntheticRun()): string {
  const folder = join(out, 'a-run')
  mkdirSync(folder)
  const lines = events.map((event) => `${JSON.stringify(event)}\n`).join('')
  writeFileSync(join(folder, 'events.ndjson'), lines)
  return folder
}

describe('rendering a run', () => {
  test('writes every report from the events alone, reproducibly', () => {
    const folder = runFolder()
    renderRun(folder)
    const files = readdirSync(folder, { recursive: true }).map(String).sort()
    expect(files).toMatchInlineSnapshot(`
      [
        "codequality.json",
        "events.ndjson",
        "findings",
        "findings/GE-00c0ffee",
        "findings/GE-00c0ffee/case.sql",
        "findings/GE-00c0ffee/finding.md",
        "findings/GE-00c0ffee/mismatch.json",
        "findings/GE-00c0ffee/original.case.sql",
        "findings/GE-7f3a9c21",
        "findings/GE-7f3a9c21/case.sql",
        "findings/GE-7f3a9c21/finding.md",
        "findings/GE-7f3a9c21/mismatch.json",
        "findings/GE-7f3a9c21/original.case.sql",
        "findings/GE-deadbeef",
        "findings/GE-deadbeef/case.sql",
        "findings/GE-deadbeef/finding.md",
        "findings/GE-deadbeef/mismatch.json",
        "findings/GE-deadbeef/original.case.sql",
        "index.html",
        "junit.xml",
        "report.json",
        "run.json",
        "summary.md",
      ]
    `)
    const before = files
      .filter((file) => file.includes('.'))
      .map((file) => readFileSync(join(folder, file), 'latin1'))
    renderRun(folder)
    const after = files
      .filter((file) => file.includes('.'))
      .map((file) => readFileSync(join(folder, file), 'latin1'))
    expect(after).toEqual(before)
  })

  test('writes only what is asked for', () => {
    const folder = runFolder()
    renderRun(folder, ['junit'])
    expect(readdirSync(folder).sort()).toEqual([
      'events.ndjson',
      'findings',
      'junit.xml',
      'run.json',
    ])
  })

  test('keeps a case byte for byte', () => {
    const text = `SELECT '${HOSTILE}';\n`
    const events = findingEvents({
      id: 'GE-7f3a9c21',
      index: 1,
      kind: 'value',
      summary: 's',
      reference: 'a',
      subject: 'b',
    }).map((event) => (event.type === 'finding-closed' ? { ...event, case: text } : event))
    const folder = runFolder(numbered([started, finishedCase(1), ...events]))
    renderRun(folder)
    expect(readFileSync(join(folder, 'findings/GE-7f3a9c21/case.sql'), 'utf8')).toBe(text)
  })

  test('records the last run in the parent folder', () => {
    const folder = runFolder()
    writeLastRunFile(folder, renderRun(folder))
    writeLastRunFile(folder, renderRun(folder))
    expect(readlinkSync(join(out, 'latest'))).toBe('a-run')
    expect(JSON.parse(readFileSync(join(out, '.last-run.json'), 'utf8'))).toEqual({
      run: '2026-11-22T102407Z-main-a1b2',
      exit: 1,
      findings: ['GE-00c0ffee', 'GE-deadbeef', 'GE-7f3a9c21'],
    })
  })

  test("leaves a user's own folder named latest alone", () => {
    const folder = runFolder()
    mkdirSync(join(out, 'latest'))
    writeLastRunFile(folder, renderRun(folder))
    expect(readdirSync(out).sort()).toEqual(['.last-run.json', 'a-run', 'latest'])
  })

  test('throws a usage error for a folder without a log', () => {
    expect(() => renderRun(join(out, 'nowhere'))).toThrow(UsageError)
  })

  test('report.json has a schema, the verdict, findings and targets', () => {
    const folder = runFolder()
    renderRun(folder)
    const report = JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8'))
    expect(report.schema).toBe('goldeneye.report/1')
    expect(report.verdict).toMatchObject({ verdict: 'findings', exitCode: 1 })
    expect(report.findings[0].mismatch.summary).toBe(`the text is ${HOSTILE}`)
    expect(report.targets.map((target: { role: string }) => target.role)).toEqual([
      'reference',
      'subject',
    ])
  })
})

test('a secret appears in no report file, wherever it was logged', () => {
  const secret = 'k9\'Zq"%w7'
  const log = EventLog.open({
    out,
    name: 'main',
    id: 'a1b2',
    now: () => 0,
    mask: createMasker([secret]),
  })
  const leak = `dsn postgres://u:${encodeURIComponent(secret)}@h/d and '${secret.replace("'", "''")}'`
  log.append({ ...started, config: { url: leak, deep: [{ password: secret }] } })
  log.append(finishedCase(1))
  const events = findingEvents({
    id: 'GE-7f3a9c21',
    index: 1,
    kind: 'value',
    summary: leak,
    reference: leak,
    subject: secret,
    steps: [{ session: 'a', text: leak, reference: leak, subject: leak }],
  })
  for (const event of events) {
    const isClosed = event.type === 'finding-closed'
    log.append(isClosed ? { ...event, case: `SELECT '${secret}' -- ${leak}\n;\n` } : event)
  }
  log.close()
  writeLastRunFile(log.folder, renderRun(log.folder))
  const files = readdirSync(out, { recursive: true, withFileTypes: true }).filter((file) =>
    file.isFile(),
  )
  expect(files.length).toBeGreaterThan(10)
  const blobs: string[] = []
  for (const file of files) {
    const text = readFileSync(join(file.parentPath, file.name), 'utf8')
    const unpacked = (text.match(/ge1:[\w-]+/g) ?? []).map(decodeText)
    blobs.push(...unpacked)
    // The random name of the temporary folder may have two letters of the secret.
    const outside = text.replaceAll(/ge1:[\w-]+/g, '').replaceAll(out, '')
    for (const shown of [outside, ...unpacked]) expect(shown).not.toMatch(/k9|Zq|w7/)
  }
  expect(blobs.length).toBeGreaterThan(3)
})

describe('junit.xml', () => {
  const xml = formatJunitXml(summarizeRun(syntheticRun()), 'reports/a-run')

  test('has a suite for each workload, a test for each oracle, one for each finding', () => {
    const names = [...xml.matchAll(/<(testsuite|testcase) (?:[^>]*? )?name="([^"]+)"/g)]
    expect(names.map(([, kind, name]) => `${kind} ${name}`)).toMatchInlineSnapshot(`
      [
        "testsuite goldeneye",
        "testcase the run is conclusive",
        "testsuite attach-storm",
        "testcase differential",
        "testcase state",
        "testsuite typed-mutations",
        "testcase differential",
        "testcase state",
        "testcase GE-00c0ffee",
        "testcase GE-deadbeef",
        "testcase GE-7f3a9c21",
      ]
    `)
    expect(xml.match(/<failure /g)).toHaveLength(3)
  })

  test('contains no invalid XML characters, and no value as markup', () => {
    expect(xml.replace(/[\t\n\r]/g, '')).not.toMatch(/\p{Cc}/u)
    expect(xml).toContain('<![CDATA[GE-00c0ffee')
    expect(xml.replace(/<!\[CDATA\[[\s\S]*?\]\]>/g, '')).not.toContain('<img')
  })

  test('reports an error if the run is inconclusive', () => {
    const lost = numbered([started, { type: 'target-lost', target: 'lab', reason: 'gone' }])
    expect(formatJunitXml(summarizeRun(lost), 'r')).toMatch(
      /<error message="inconclusive: .*type="inconclusive"/,
    )
  })
})

describe('Markdown', () => {
  const summary = summarizeRun(syntheticRun())

  test('has no raw control character, which would make it a binary file', () => {
    const [finding] = summary.findings
    const odd = finding && { ...finding, case: "SELECT '\0\x1b',\t0;" }
    expect(odd && renderFindingMarkdown(odd, summary, 'r')).toContain(
      "SELECT '\\u0000\\u001b',\t0;",
    )
  })

  test('formats a finding as an issue that can be pasted', () => {
    const [finding] = summary.findings
    const text = finding ? renderFindingMarkdown(finding, summary, 'reports/a-run') : ''
    expect(withoutBlobs(text)).toMatchInlineSnapshot(`
      "# GE-00c0ffee: The text is \\</script\\>\\<img src=x onerror="alert(1)"\\>\\\`'\\|\\\\u0007\\\\u001b\\[31m\\\\u200b\\]\\]\\>

      \`\`\`text
      reference  duckdb 1.5.6
      subject    lab 0.1.0
      \`\`\`

      \`\`\`text
      expected  v VARCHAR | d DOUBLE
                </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m\\u200b]]> | 0.0
                ␣trailing space␣
      got       v VARCHAR | d DOUBLE
                </script><img src=x onerror="alert(1)">\`'|\\u0007\\u001b[31m]]> | -0.0
                ␣trailing space
      \`\`\`

      \`\`\`sh
      npx --no-install goldeneye replay reports/a-run/findings/GE-00c0ffee/case.sql --subject 'lab:mutant=blob raw'
      npx --no-install goldeneye replay ge1:... --subject 'lab:mutant=blob raw'
      \`\`\`

      Minimal case:

      \`\`\`sql
      -- goldeneye case 1
      -- finding: GE-7f3a9c21   oracle: differential   kind: type
      -- @session a
      CREATE TABLE t0 (c0 DECIMAL(18,2));
      INSERT INTO t0 VALUES (1.50), (9.00);
      DELETE FROM t0 WHERE c0 > 2;
      SELECT sum(c0) FROM t0;
      \`\`\`

      **Ignored by the oracle**

      - row order: no ORDER BY

      **How it was found**

      - oracle differential, flaky 3/5, step 2 of 2, session a
      - seed 42, first seen 38 s into the run
      - seen in 1 case: typed-mutations \\#2001
      - reduced from 41 to 4 steps with 120 executions in 38 s
      - attribution: the reference agrees with itself; every node of the subject differs: genuine
      - goldeneye 0.1.0 (1f2e3d4), node v20.20.2, linux x64
      "
    `)
  })

  test('escapes values outside of code blocks', () => {
    const text = renderSummaryMarkdown(summary, 'reports/a-run')
    const outside = text.replace(/^(`{3,})\w*\n[\s\S]*?\n\1$/gm, '')
    expect(outside).not.toMatch(/(?<!\\)<img/)
    expect(text).toContain('\\<img')
  })

  test('stays under the size limit of a CI job summary', () => {
    const many = Array.from({ length: 130 }, (_, index) =>
      findingEvents({
        id: `GE-${String(index).padStart(8, '0')}`,
        index,
        kind: `own-${index}`,
        summary: 'é'.repeat(200),
        reference: 'x'.repeat(5000),
        subject: Array.from({ length: 50 }, () => 'ü'.repeat(300)).join('\n'),
      }),
    )
    const text = renderSummaryMarkdown(summarizeRun(numbered([started, ...many.flat()])), 'r')
    expect(Buffer.byteLength(text)).toBeLessThan(901 * 1024)
    expect(text).toMatch(/Truncated. See index.html/)
  })
})

test('a failed write leaves no temporary file behind', () => {
  mkdirSync(join(out, 'taken'))
  expect(() => writeWholeFile(join(out, 'taken'), 'x', 'replace')).toThrow()
  expect(readdirSync(out)).toEqual(['taken'])
  expect(existsSync(join(out, 'taken'))).toBe(true)
})

test('JUnit calls the smoke checks by their displayed name', () => {
  const workload = 'questions'
  const events = numbered([
    started,
    finishedCase(1, { workload }),
    { type: 'case-not-run', workload, index: 2, because: 'no time', isLeftOut: true },
  ])
  const xml = formatJunitXml(summarizeRun(events), 'reports/a')
  expect(xml).toContain('classname="smoke checks"')
  expect(xml).not.toContain(workload)
})
