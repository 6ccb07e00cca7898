import type { Mistake } from '../mistake.js'

/** Records that a mistake's trigger was met and that a node deviated because of it. */
export type Act = () => void

export function countingActs(build: (act: Act) => Mistake): Mistake {
  let actCount = 0
  const mistake = build(() => {
    actCount += 1
  })
  return { ...mistake, countActs: () => actCount }
}
