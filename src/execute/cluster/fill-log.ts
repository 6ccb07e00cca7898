/** The limits of a long outage if the user has not said when the log is compacted. */
const DEFAULT_WRITES = 1_000
const DEFAULT_MS_MAX = 30_000
/** Compaction takes some time, and may keep the latest entries. */
const MARGIN = 1.2

/** Repeats `write` until the cluster should have compacted its log. Returns false as soon as `write` does. */
export async function fillLog(
  compactionAfter: number | undefined,
  write: () => Promise<boolean>,
  writtenCount = 0,
): Promise<boolean> {
  const untilMs = compactionAfter === undefined ? performance.now() + DEFAULT_MS_MAX : Infinity
  const count = (compactionAfter ?? DEFAULT_WRITES) * MARGIN
  for (let done = writtenCount; done < count && performance.now() < untilMs; done += 1)
    if (!(await write())) return false
  return true
}
