/**
 * Maps offsets to line numbers. It resumes from the last offset, so ascending lookups cost one pass
 * in total.
 */
export class LineCounter {
  private at = 0
  private line: number

  constructor(
    private readonly text: string,
    private readonly first = 1,
  ) {
    this.line = first
  }

  lineAt(offset: number): number {
    if (offset < this.at) {
      this.at = 0
      this.line = this.first
    }
    for (let next = this.text.indexOf('\n', this.at); next >= 0 && next < offset;) {
      this.line += 1
      this.at = next + 1
      next = this.text.indexOf('\n', this.at)
    }
    return this.line
  }
}
