import { formatFinalSummary } from '../console/final.js'
import { LiveConsole } from '../console/live-console.js'
import { detectTerminal } from '../console/terminal.js'
import { formatDisplayPath } from '../render.js'
import type { RunObserver } from '../run-observer.js'
import { publishToGitHubJob } from './github-job.js'
import { writeOwn } from './guard.js'

/** Prints a run's progress to stderr, unless `isQuiet` is set, and its summary to stdout. */
export function createConsoleReporter(isQuiet: boolean, printsEvents = false): RunObserver {
  let live: LiveConsole | undefined
  return {
    onStart: () => {
      if (isQuiet) return
      const startedMs = performance.now()
      live = new LiveConsole({
        stream: { write: (text) => writeOwn(process.stderr, text, 'colours') },
        terminal: () => detectTerminal(process.stderr, process.env),
        elapsedMs: () => performance.now() - startedMs,
        printsEvents,
      })
      live.start()
    },
    onEvent: (event) => live?.onEvent(event),
    onProgress: (text) => live?.within(text),
    onEnd: () => live?.stop(),
    onReport: (summary, path) => {
      const folder = formatDisplayPath(path)
      const { color } = detectTerminal(process.stdout, process.env)
      const lines = formatFinalSummary(summary, { color, folder })
      writeOwn(process.stdout, `${lines.join('\n')}\n`, 'colours')
      publishToGitHubJob(summary, folder)
    },
  }
}
