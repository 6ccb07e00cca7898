import { resolve } from 'node:path'
import { isKeyword } from '../../../sql/keywords.js'
import { ADDITIONS, areRivals, type ScriptObjects } from './script-objects.js'

export interface Script extends ScriptObjects {
  readonly file: string
  /** The parts of its folder's absolute path. */
  readonly folders: readonly string[]
  readonly statements: readonly string[]
  /** The absolute paths of the files that it runs by itself. */
  readonly includes: readonly string[]
}

/** If more scripts than this add to one table in the same way, they are separate tests and not its setup. */
const ADDING_SCRIPTS_MAX = 8

/** Decides which scripts run before another, from the objects that they create and use. */
export class SetupOrder {
  private readonly creators: ReadonlyMap<string, readonly Script[]>
  private readonly adders: ReadonlyMap<string, readonly Script[]>

  /** `scripts` are those that may serve as a setup. */
  constructor(scripts: readonly Script[]) {
    const sorted = scripts.toSorted((a, b) => a.file.localeCompare(b.file, 'en', { numeric: true }))
    this.creators = indexByName(sorted, ({ creates, needs }) =>
      [...creates.keys()].filter((name) => !needs.has(name)),
    )
    this.adders = indexByName(sorted, ({ additions, hasQueries }) =>
      hasQueries ? [] : [...additions.keys()],
    )
  }

  /** The scripts that create, alter and fill what a script uses, in the order in which they must run. */
  listSetup(root: Script): readonly Script[] {
    const ordered = new Set<Script>()
    const chosen = new Set<Script>()
    const isWaiting = (one: Script): boolean => chosen.has(one) && !ordered.has(one)
    const visit = (script: Script): void => {
      if (chosen.has(script)) return
      chosen.add(script)
      for (const name of script.needs) {
        const creator = this.findCreator(name, script, chosen)
        if (creator) visit(creator)
      }
      for (const [name, creator] of listReachedObjects(script, [...ordered]))
        for (const adder of this.listAdders(name, creator, script))
          if (fitsWith(adder, chosen) && !this.listCreators(adder).some(isWaiting)) visit(adder)
      ordered.add(script)
    }
    visit(root)
    return [...ordered].slice(0, -1)
  }

  /** Prefers a script without queries, then the nearest, then the one with most of the columns, then the shortest. */
  private findCreator(name: string, user: Script, chosen: ReadonlySet<Script>): Script | undefined {
    const all = this.creators.get(name) ?? []
    const countSharedWords = ({ creates }: Script): number =>
      new Set(
        [...user.needs]
          .flatMap((one) => creates.get(one) ?? [])
          .filter((word) => user.words.has(word)),
      ).size
    const fitting = keepBest(
      all.filter((one) => fitsWith(one, chosen)),
      (one) => Number(chosen.has(one)),
    )
    const nearest = keepBest(
      keepBest(fitting, (one) => Number(!one.hasQueries)),
      (one) => countSharedFolders(one, user),
    )
    // Several scripts that each create and query the object are tests, which share a name by chance.
    if (nearest.length > 1 && nearest[0]?.hasQueries) return undefined
    return keepBest(keepBest(nearest, countSharedWords), (one) => -one.statements.length)[0]
  }

  /** The scripts without which this one cannot run. */
  private listCreators(script: Script): readonly Script[] {
    const found = new Set([script])
    for (const one of found)
      for (const name of one.needs) found.add(this.findCreator(name, one, found) ?? one)
    return [...found].slice(1)
  }

  /** The nearest scripts that add to a table. If `user` is one of them, only those before it. */
  private listAdders(name: string, creator: Script, user: Script): readonly Script[] {
    const byAddition = Map.groupBy(this.adders.get(name) ?? [], (one) => one.additions.get(name))
    const adders = ADDITIONS.flatMap((addition) => {
      const nearest = keepBest(byAddition.get(addition) ?? [], (one) =>
        countSharedFolders(one, user),
      )
      return nearest.length > ADDING_SCRIPTS_MAX ? [] : nearest
    })
    return adders
      .slice(0, adders.includes(user) ? adders.indexOf(user) : undefined)
      .filter((one) => this.findCreator(name, one, new Set([one])) === creator)
      .filter((one) => !one.isDestructive || introducesUsedName(one, { creator, user }))
  }
}

/** A script that drops or renames something breaks those written for the old state, so it runs only if it is needed. */
function introducesUsedName(
  { words }: Script,
  { creator, user }: Readonly<Record<'creator' | 'user', Script>>,
): boolean {
  return [...words].some(
    (word) => user.words.has(word) && !creator.words.has(word) && !isKeyword(word),
  )
}

/** The objects that a script uses, also through views and foreign keys, each with the script that creates it. */
function listReachedObjects({ needs }: Script, setup: readonly Script[]): Map<string, Script> {
  const reached = new Map<string, Script>()
  const names = new Set(needs)
  for (const name of names) {
    const creator = setup.find(({ creates }) => creates.has(name))
    if (creator) reached.set(name, creator)
    for (const word of creator?.creates.get(name) ?? []) names.add(word)
  }
  return reached
}

function fitsWith(script: Script, others: ReadonlySet<Script>): boolean {
  const runs = (one: Script, other: Script): boolean => one.includes.includes(resolve(other.file))
  return [...others].every(
    (other) =>
      other === script || !(areRivals(script, other) || runs(script, other) || runs(other, script)),
  )
}

function countSharedFolders(one: Script, other: Script): number {
  const differsAt = one.folders.findIndex((name, at) => name !== other.folders[at])
  return differsAt < 0 ? one.folders.length : differsAt
}

function keepBest(scripts: readonly Script[], score: (one: Script) => number): readonly Script[] {
  const byScore = Map.groupBy(scripts, score)
  return byScore.get(Math.max(...byScore.keys())) ?? []
}

function indexByName(
  scripts: readonly Script[],
  listNames: (one: Script) => readonly string[],
): ReadonlyMap<string, readonly Script[]> {
  const pairs = scripts.flatMap((script) => listNames(script).map((name) => ({ name, script })))
  const groups = [...Map.groupBy(pairs, ({ name }) => name)]
  return new Map(groups.map(([name, group]) => [name, group.map(({ script }) => script)]))
}
