import type { Step } from '../core/plan.js'
import { type Effects, readEffects } from './effects.js'
import { splitStatements } from './split.js'
import { statementKind } from './statement-kind.js'

/** One statement of a step. */
export interface StatementEffects extends Effects {
  readonly text: string
  readonly kind: string
}

/** A case is judged again after each rerun, and reading its statements costs more than judging. */
const BY_STEP = new WeakMap<Step, readonly StatementEffects[]>()

export function listStepEffects(step: Step | undefined): readonly StatementEffects[] {
  if (step?.kind !== 'statement') return []
  return BY_STEP.getOrInsertComputed(step, () =>
    splitStatements(step.statement.sql).map(({ text }) => ({
      ...readEffects(text),
      text,
      kind: statementKind(text),
    })),
  )
}

/** The objects that a statement writes, at once or whenever its definition is used. */
export function listWrittenNames({ writes, deferred }: Effects): readonly string[] {
  return [...writes, ...deferred].map(({ name }) => name)
}

/** The forward closure: a mark spreads from an object to what is written from it. Only names carry it, never "anything". */
export class Dependents<Mark> {
  readonly marks = new Map<string, Mark>()

  /** The marks of the objects that a statement names. */
  find({ names }: Pick<Effects, 'names'>): readonly Mark[] {
    return [...names].map((name) => this.marks.get(name)).filter((mark) => mark !== undefined)
  }

  /** Marks the objects, or clears them if `mark` is undefined. */
  set(names: Iterable<string>, mark: Mark | undefined): void {
    for (const name of names)
      if (mark === undefined) this.marks.delete(name)
      else this.marks.set(name, mark)
  }
}

/** For each object, the statements whose names it depends on. */
export type Links = ReadonlyMap<string, readonly Effects[]>

export function linkObjects(
  statements: readonly StatementEffects[],
  listDependents: (statement: StatementEffects) => readonly string[],
): Links {
  const links = new Map<string, Effects[]>()
  for (const one of statements)
    for (const name of listDependents(one)) links.getOrInsert(name, []).push(one)
  return links
}

/** The backward closure: the names that some statements use, and all that those depend on. */
export class Sources {
  readonly names = new Set<string>()
  /** One of the linked statements may read an object that is not among `names`. */
  readsAnything = false
  private readonly followed = new Set<Effects>()

  constructor(private readonly links: Links) {}

  add(names: Iterable<string>): this {
    const pending = [names]
    for (const some of pending)
      for (const name of some) {
        if (this.names.has(name)) continue
        this.names.add(name)
        for (const source of this.links.get(name) ?? []) {
          if (this.followed.has(source)) continue
          this.followed.add(source)
          this.readsAnything ||= source.readsAnything
          pending.push(source.names)
        }
      }
    return this
  }
}
