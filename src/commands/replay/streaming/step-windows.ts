import type { StepsPart } from '../../../cases/import/stream/case-stream.js'
import { findSplitPoint } from './both-sides.js'
import { measureStepTextLength } from './earlier-steps.js'

export const WINDOW_STEPS = 1_000
/**
 * A window ends early once it exceeds this many characters. In a dump, a single COPY step can have
 * millions.
 */
const WINDOW_LENGTH_MAX = 4 * 1024 * 1024

/** The case source of a large file: cuts its steps into windows. Call `consume` after each window. */
export class StepWindows implements AsyncIterable<StepsPart> {
  /** The steps that were read but not replayed yet. */
  rest: StepsPart = { steps: [], lines: [], sources: [], sessions: [], share: 0 }

  constructor(
    private readonly parts: AsyncIterable<StepsPart>,
    private readonly windowSteps: number,
  ) {}

  async *[Symbol.asyncIterator](): AsyncGenerator<StepsPart> {
    for await (const { steps, lines, sources, ...part } of this.parts) {
      this.rest = {
        ...part,
        steps: [...this.rest.steps, ...steps],
        lines: [...this.rest.lines, ...lines],
        sources: [...this.rest.sources, ...sources],
      }
      // Hold back the last window, because the next part may begin with a step that `waits` for its
      // last step.
      for (let next = this.peek(); next.steps.length < this.rest.steps.length; next = this.peek())
        yield next
    }
    while (this.rest.steps.length > 0) yield this.peek()
  }

  /** Drops the replayed steps. If a window ended early, its other steps begin the next one. */
  consume(count: number): void {
    const { steps, lines, sources } = this.rest
    this.rest = {
      ...this.rest,
      steps: steps.slice(count),
      lines: lines.slice(count),
      sources: sources.slice(count),
    }
  }

  /** The next window: `windowSteps` steps, or fewer if they contain a lot of data. */
  private peek(): StepsPart {
    const { steps } = this.rest
    let [count, length] = [0, 0]
    for (const step of steps) {
      if (count >= this.windowSteps || length >= WINDOW_LENGTH_MAX) break
      count += 1
      length += measureStepTextLength(step)
    }
    return { ...this.rest, steps: steps.slice(0, findSplitPoint(steps, count)) }
  }
}
