import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { MAIN } from './built.js'
import { environment, newPlace } from './cli.js'

/** Runs a command with little room for the files in `out`. */
type Confine = (kilobytes: number) => readonly string[]

const onSmallDisk: Confine = (kilobytes) => [
  ...['unshare', '--map-root-user', '--mount', 'sh', '-c'],
  `mount -t tmpfs -o size=${kilobytes}k tmpfs out && exec "$@"`,
]
const withFileSizeLimit: Confine = (kilobytes) => [
  'sh',
  '-c',
  `ulimit -f ${2 * kilobytes} && exec "$@"`,
]

/** Many containers allow no mounts. The limit on file sizes then covers the same code. */
const canMount =
  spawnSync('unshare', ['--map-root-user', '--mount', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'])
    .status === 0

const [confine, codeWithoutFinding, reason] = canMount
  ? [onSmallDisk, 3, 'the disk is full']
  : [withFileSizeLimit, 2, 'it exceeds the limit on file sizes']

const wrongValue = (length: number): string => `SELECT repeat('a', ${length}) AS v;`
const PASSING = Array.from({ length: 400 }, (_, at) => `SELECT ${at} AS v;`)

describe(`if ${reason},`, { tags: 'slow' }, () => {
  async function replay(kilobytes: number, scripts: readonly string[]) {
    const place = newPlace()
    mkdirSync(join(place.folder, 'out'))
    const files = scripts.map((sql, at) => {
      writeFileSync(join(place.folder, `${at}.sql`), sql)
      return `${at}.sql`
    })
    const subject = `postgres://u@127.0.0.1:${(await startServer()).port}/db`
    const flags = ['--subject', subject, '--mutant', 'cell-cut-at-64-kib', '--reduce-budget', '0s']
    const command = [process.execPath, MAIN, 'replay', ...files, ...flags, '--out', 'out']
    const [program = '', ...args] = confine(kilobytes)
    const child = spawn(program, [...args, 'sh', ...command], {
      cwd: place.folder,
      env: environment(place, {}),
    })
    onTestFinished(() => void child.kill('SIGKILL'))
    const [stdout, stderr, [code]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ])
    expect(stderr).toMatch(new RegExp(`the event log in \\S+ cannot be written: ${reason}`))
    return { stdout, code }
  }

  test.each([
    ['its own value', [wrongValue(2_000_000)]],
    ['the events of later cases', [wrongValue(70_000), ...PASSING]],
  ])('a finding exits 1 if there is no room for %s', async (_, scripts) => {
    const { code, stdout } = await replay(128, scripts)
    expect(stdout).toMatch(/verdict {2}1 finding /)
    expect(code).toBe(1)
  })

  test('a run without a finding does not pass', async () => {
    expect((await replay(16, PASSING)).code).toBe(codeWithoutFinding)
  })
})
