import type { ClientSpec } from '../../core/plan.js'

/**
 * Whether a client keeps its connection to a paused node, so that the late response is judged. Half
 * of each program's clients do, and each `turn` takes others. The rest must go on writing elsewhere,
 * so a program's only client never does.
 */
export function isPatient(specs: readonly ClientSpec[], session: string, turn: number): boolean {
  return [...Map.groupBy(specs, ({ program }) => program).values()].some((same) => {
    const at = same.findIndex((one) => one.session === session)
    return at >= 0 && (at + turn) % same.length < Math.floor(same.length / 2)
  })
}
