import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { ExcuseCase } from '../../../bench/sensitivity/excuses.js'
import { type Misbehavior, MisbehaviorScript } from '../../../bench/sensitivity/misbehavior.js'
import { writeExcuseCase } from '../../../bench/sensitivity/scripted.js'
import { startSabotagingServer } from '../../../bench/sensitivity/server.js'
import { listRunGaps } from '../../../src/report/gaps.js'
import { readEvents } from '../../../src/report/read-events.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { createProject } from '../../cluster/project.js'
import { replayStreamed } from '../../e2e/streamed.js'

/** A project with one file, and a server that misbehaves as each command asks. */
export async function useMisbehavingServer(one: Omit<ExcuseCase, 'name' | 'outside'>) {
  const { nodes = 1, standing = [], flags = [] } = one
  const script = new MisbehaviorScript()
  const server = await startSabotagingServer({ nodes, intercept: script.intercept })
  onTestFinished(server.close)
  // These nodes replicate synchronously, so a difference needs no waiting.
  const project = createProject(server.url, nodes > 1 ? { cluster: { reads: 'linearizable' } } : {})
  const file = writeExcuseCase(one, project.place.folder)
  const subject = flags.includes('--config') ? ['--subject', server.url] : []
  const during = async <T>(now: readonly Misbehavior[], work: () => Promise<T>) => {
    script.reset([...now, ...standing])
    const result = await work()
    expect(now.filter((each) => !script.applied.has(each))).toEqual([])
    return result
  }
  const run = (command: string, code: number, ...now: Misbehavior[]) =>
    during(now, () =>
      project.run(
        [
          command,
          ...flags,
          ...subject,
          ...(command.includes('--reduce-budget') ? [] : ['--reduce-budget 0s']),
        ].join(' '),
        code,
      ),
    )
  return {
    ...project,
    file,
    url: server.url,
    run,
    runAsIs: project.run,
    during,
    replay: (code: number, ...now: Misbehavior[]) => run(`replay ${file}`, code, ...now),
    record: (runs: number, ...now: Misbehavior[]) =>
      run(`check --update --workload none --corpus cases --runs ${runs}`, 0, ...now),
    stream: (code: number, ...now: Misbehavior[]) =>
      during(now, () =>
        replayStreamed(
          project.place,
          file,
          { config: join(project.place.folder, 'goldeneye.config.json') },
          code,
        ),
      ),
    listGaps: () =>
      listRunGaps(
        summarizeRun(readEvents(join(project.place.folder, 'reports/latest/events.ndjson'))),
      ),
  }
}
