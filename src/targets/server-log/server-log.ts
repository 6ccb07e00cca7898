import { existsSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import type { ServerLog, ServerReport } from '../../core/server-report.js'
import { FollowedCommand } from './followed-command.js'
import { FollowedFile } from './followed-file.js'
import { ReportReader } from './report-reader.js'

/** How long a command may take to forward a line. A file has no such delay. */
const FORWARD_DELAY_MS = 200
const POLL_MS = 20

/**
 * Follows a log. `text` is a file path, or a command if it contains a space and no such file
 * exists. Throws UsageError.
 */
export async function openServerLog(text: string): Promise<ServerLog> {
  if (existsSync(text) || !/\s/.test(text.trim())) {
    const file = new FollowedFile(text)
    return new WatchedLog(file, { ready: async () => undefined, onItsWayMs: 0 })
  }
  const command = new FollowedCommand(text)
  await command.opened()
  return new WatchedLog(command, { ready: () => command.ready(), onItsWayMs: FORWARD_DELAY_MS })
}

interface LogSource {
  lines(): readonly string[]
  close(): void | Promise<void>
}

class WatchedLog implements ServerLog {
  private readonly reader = new ReportReader()

  constructor(
    private readonly source: LogSource,
    private readonly timing: {
      readonly ready: () => Promise<void>
      readonly onItsWayMs: number
    },
  ) {}

  ready(): Promise<void> {
    return this.timing.ready()
  }

  async read(isEnd = false): Promise<readonly ServerReport[]> {
    let untilMs = isEnd ? performance.now() + this.timing.onItsWayMs : 0
    const found: ServerReport[] = []
    for (;;) {
      const lines = this.source.lines()
      for (const line of lines) this.reader.add(line)
      // Wait briefly for the rest of a report that is still being written.
      if (this.reader.isOpen && lines.length > 0) untilMs = performance.now() + 2 * POLL_MS
      if (!this.reader.isOpen) found.push(...this.reader.take())
      if (performance.now() >= untilMs || (found.length > 0 && !this.reader.isOpen)) break
      await pause(POLL_MS)
    }
    return [...found, ...this.reader.take()]
  }

  async close(): Promise<void> {
    await this.source.close()
  }
}
