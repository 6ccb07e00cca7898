import { pluralize } from '../../report/numbers.js'
import { Dialogue } from '../../report/terminal/dialogue.js'
import { type Deletion, deleteIfUnchanged, verifyRemaining } from './delete-cases.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'
import type { MinimizeTask } from './minimize-task.js'

export interface DeletionResult {
  readonly deleted: readonly MinimizedFile[]
  /** Why the deletion was not safe. Nothing was deleted in that case. */
  readonly problem?: string
}

/** Deletes the redundant cases if the user confirms, and a second run shows that no further feature is lost. */
export async function confirmAndDelete(
  deletion: Deletion,
  observed: ObservedCorpus,
  { flags, print, signal }: MinimizeTask & { readonly signal: AbortSignal },
): Promise<DeletionResult> {
  const { gone, lost } = deletion
  const loss = lost.length > 0 ? pluralize(lost.length, 'feature') : undefined
  const count = (cases: readonly MinimizedFile[]): string =>
    pluralize(cases.flatMap(({ files }) => files).length, 'file')
  const stop = (message: string, problem?: string): DeletionResult => {
    print.note(message)
    return { deleted: [], problem }
  }
  if (gone.length === 0) return stop('there is nothing to delete')
  print.note(`${count(gone)} would be deleted (listed above)${loss ? `, and ${loss} lost` : ''}`)
  if (!flags.yes && !(await askForConfirmation(`Delete ${count(gone)}?`, signal)))
    return stop('nothing was deleted')
  const problem = await verifyRemaining(deletion, observed)
  if (signal.aborted) return stop('nothing was deleted')
  if (problem !== undefined) return stop(`nothing was deleted: ${problem}`, problem)
  const except = loss ? `, except for ${loss}` : ''
  print.note(`ran the remaining cases again: they have every feature of the others${except}`)
  const deleted = gone.filter(deleteIfUnchanged)
  print.note(`deleted ${count(deleted)}`)
  for (const { file } of gone.filter((one) => !deleted.includes(one)))
    print.note(`${file} was not deleted: it has changed, or permission was denied`)
  return { deleted }
}

/** Whether the user types `yes`. Ctrl-C and the end of the input mean no. */
async function askForConfirmation(question: string, signal: AbortSignal): Promise<boolean> {
  const dialogue = new Dialogue(process.stdin, process.stderr, signal)
  const answer = await dialogue.ask(`${question} Type yes: `)
  dialogue.close()
  return answer?.trim().toLowerCase() === 'yes'
}
