import type { SourceStatement } from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import { isCursorKind } from '../../sql/original.js'
import { statementKind } from '../../sql/statement-kind.js'

/** A step that is sent, with the indexes of the file's steps that it stands for. */
export interface SentStep {
  readonly step: Step
  readonly indexes: readonly number[]
}

/** Joins the translation of one statement into a single text. */
export function joinTranslation(texts: readonly string[]): string {
  return texts.join(';\n')
}

/** Sends a server the statements that the user wrote, except those that it has rejected. */
export class Originals {
  /** Why each group of statements is translated. */
  private readonly rejections = new Map<string, string>()

  constructor(
    private readonly steps: readonly Step[],
    private readonly sources: readonly (SourceStatement | undefined)[] = [],
  ) {}

  /** `isAllowed` is asked about the first step of each translation. */
  listSentSteps(kept: readonly number[], isAllowed: (step: Step) => boolean): readonly SentStep[] {
    const sent: SentStep[] = []
    for (let at = 0; at < kept.length;) {
      const index = kept[at] as number
      const step = this.steps[index] as Step
      const count = this.sources[index]?.original?.translation.length ?? 1
      const indexes = kept.slice(at, at + count)
      const original = this.toOriginal(indexes)
      const one =
        original && isAllowed(step) ? { step: original, indexes } : { step, indexes: [index] }
      sent.push(one)
      at += one.indexes.length
    }
    return sent
  }

  reject({ indexes: [index = -1] }: SentStep, because: string): void {
    if (this.findRejection(index) === undefined) this.rejections.set(this.getGroup(index), because)
  }

  /** Why the server gets the translation of this step in place of its original. */
  findRejection(index: number): string | undefined {
    return this.sources[index]?.original && this.rejections.get(this.getGroup(index))
  }

  /** The statements of a cursor work only together. */
  private getGroup(index: number): string {
    const sql = this.sources[index]?.original?.sql ?? ''
    return isCursorKind(statementKind(sql)) ? 'cursors' : sql
  }

  private toOriginal(indexes: readonly number[]): Step | undefined {
    const [index = -1] = indexes
    const [step, original] = [this.steps[index], this.sources[index]?.original]
    if (step?.kind !== 'statement' || !original || this.findRejection(index) !== undefined)
      return undefined
    const { sql, params = step.statement.params, translation } = original
    const isUnchanged = translation.every((text, at) => {
      const part = this.steps[indexes[at] ?? -1]
      return part?.kind === 'statement' && part.statement.sql === text
    })
    const isCopy = statementKind(sql) === 'COPY' && !original.params
    // Only a simple query can carry several statements, or return the data of a COPY.
    const isSimple = step.statement.delivery === 'simple' && params.length === 0
    if (!isUnchanged || ((isCopy || translation.length > 1) && !isSimple)) return undefined
    const statement = {
      ...step.statement,
      sql: joinTranslation(translation),
      postgres: sql,
      params,
    }
    return {
      ...step,
      statement: { ...statement, isOriginal: true, ...(isCopy && { delivery: 'copy' }) },
    }
  }
}
