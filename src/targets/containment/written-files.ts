import { basename, dirname, join, resolve, sep } from 'node:path'
import { isRemotePath, matchesGlob } from '../../sql/read-paths.js'

interface Folder {
  readonly placeholder: string
  /** The name that is sent, by the name in the input. */
  readonly names: Map<string, string>
}

/** Maps the paths that an input writes to the case's folders, one for each folder of the input. */
export class WrittenFiles {
  private readonly folders = new Map<string, Folder>()

  get isEmpty(): boolean {
    return this.folders.size === 0
  }

  /** Records a file or folder that a statement writes, and returns the path to send. */
  add(path: string): string {
    const parent = join(dirname(resolve(path)), sep)
    const name = basename(resolve(path)) || '_'
    const folder = this.folders.get(parent) ?? {
      placeholder: `\${dir:files${this.isEmpty ? '' : this.folders.size + 1}}`,
      names: new Map<string, string>(),
    }
    this.folders.set(parent, folder)
    folder.names.set(name, name.replaceAll(/^\.+|[^\p{L}\p{N}_. =-]/gu, '_'))
    return `${folder.placeholder}/${folder.names.get(name)}`
  }

  /** Maps a path or glob pattern that reaches something written before. Otherwise undefined. */
  find(pattern: string): string | undefined {
    if (isRemotePath(pattern) || pattern.includes('${')) return undefined
    const whole = resolve(pattern)
    for (const [parent, { placeholder, names }] of this.folders) {
      if (!whole.startsWith(parent)) continue
      const [first = '', ...rest] = whole.slice(parent.length).split(sep)
      if (names.has(first) || [...names.keys()].some((name) => matchesGlob(name, first)))
        return [placeholder, names.get(first) ?? first, ...rest].join('/')
    }
    return undefined
  }
}
