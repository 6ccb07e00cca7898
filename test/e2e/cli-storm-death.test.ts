import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { eventsOf, newPlace, type Place, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

/** A short baseline, after which the tests kill a server, and a storm that lasts at least five seconds. */
const STORM = `-- goldeneye case 1
-- @session home
-- @node leader
${['clock1', 'c1', 'd1', 'clock2', 'w1', 'w2', 's1', 's2', 's3', 's4'].map((name) => `-- @session ${name}`).join('\n')}
-- @session home
CREATE TABLE \${schema}.home (i INTEGER);
-- @close home
-- @client clock1 storm-clock {"sessions":2,"timeMs":10000}
-- @client c1 storm-session {"number":501,"cycles":4,"patient":true}
-- @client d1 storm-writer {"number":3,"commits":4}
-- @close home
-- @client clock2 storm-clock {"sessions":4,"timeMs":20000}
-- @client w1 storm-writer {"number":1,"commits":20}
-- @client w2 storm-writer {"number":2,"commits":20}
-- @client s1 storm-session {"number":1,"cycles":4,"startMs":0,"pauseMs":800}
-- @client s2 storm-session {"number":2,"cycles":4,"startMs":900,"pauseMs":800}
-- @client s3 storm-session {"number":3,"cycles":4,"startMs":1800,"pauseMs":800}
-- @client s4 storm-session {"number":4,"cycles":4,"startMs":2700,"pauseMs":800}
`

/** No client is connected in the first seconds of this storm, so a kill in that time hits no statement. */
const LATE_STORM = STORM.replaceAll(/^-- @(?:client|session) w\d.*\n/gm, '').replaceAll(
  /(?<="startMs":)\d+/g,
  (startMs) => `${Number(startMs) + 4_000}`,
)

function newProject(storm = STORM): Place {
  const place = newPlace()
  writeFixedWorkloads(place, { storm })
  return place
}

test('reports a server that crashes in a storm and stays down, along with the wait times', async () => {
  const lab = await startLab({ nodes: 1 })
  try {
    const place = newProject()
    const url = `postgres://goldeneye@127.0.0.1:${lab.endpoints[0]?.port}/lab`
    const args = ['run', '--cases', '1', '--profile', 'lab', '--wait', '1s']
    const running = start(place, [...args, '--subject', url])
    const groups = () => eventsOf(place).filter(({ type }) => type === 'clients-waited')
    await until(running, () => groups()[0])
    await lab.kill('n1')
    const { code, stdout } = await running.ended
    expect(code).toBe(1)
    expect(stdout).toMatch(
      /CRASHES AND HANGS \(1\)\n. The server exits under concurrent clients +GE-\w+\n.*\n *verdict {2}1 finding /s,
    )
    const page = readFileSync(join(place.folder, 'reports/latest/index.html'), 'utf8')
    expect(page).toMatch(/storm #0: 6 sessions in /)
    expect(stdout).toMatch(
      /the server stopped responding to all clients: .*(?:refused|closed|RESET)/,
    )
    expect(groups().length).toBeGreaterThan(1)
  } finally {
    await lab.close()
  }
})

/** Kills the second of three servers between the baseline and the storm, and returns the run's output. */
async function runWithDyingServer(): Promise<string> {
  const lab = await startLab({ nodes: 3 })
  try {
    const place = newProject(LATE_STORM)
    const addresses = lab.endpoints.map(({ port }) => `127.0.0.1:${port}`)
    const args = ['run', '--cases', '1', '--profile', 'lab', '--wait', '1s']
    const subject = `postgres://goldeneye@${addresses.join(',')}/lab`
    const running = start(place, [...args, '--subject', subject])
    await until(running, () => eventsOf(place).find(({ type }) => type === 'clients-waited'))
    await lab.kill('n2')
    const { stdout } = await running.ended
    const named = new Set(stdout.match(/(?<=Nothing listens on )[\d.]+:\d+/g))
    expect([...named], stdout).toEqual([addresses[1]])
    return stdout
  } finally {
    await lab.close()
  }
}

const ATTEMPTS_MAX = 4

test('names the one of three servers that dies in a storm, and does not blame the others', async () => {
  let stdout = await runWithDyingServer()
  // On a very slow machine the kill may come late and hit a client's statement. That is a crash, as in the test above.
  for (let attempts = 1; attempts < ATTEMPTS_MAX && /The server exits/.test(stdout); attempts += 1)
    stdout = await runWithDyingServer()
  expect(stdout).toMatch(/CRASHES AND HANGS \(1\)\n. A server is down after the last case/)
  expect(stdout).toMatch(/in storm #0 \d+ of \d+ connection attempts failed/)
})
