/** Migrates the match lines of known differences. Their files have no version, so each rule applies only to spellings that are no longer written. */
import { clip } from '../core/clip.js'
import type { KnownMatch } from '../core/known.js'
import { NODE_ORACLE, STATE_ORACLE } from '../core/verdict.js'

/** Lists how today's version spells the mismatches that a stored match line stands for, besides the line itself. */
export function listCurrentSpellings(match: KnownMatch): readonly KnownMatch[] {
  const all = respellOracle(match).flatMap((oracle) =>
    respellSkeleton(match.skeleton).flatMap((skeleton) =>
      respellChange(match.change).map((change) => ({ ...match, oracle, skeleton, change })),
    ),
  )
  return all.slice(1)
}

/** The `state` oracle also reported diverging nodes. */
function respellOracle({ oracle, kinds }: KnownMatch): readonly (string | undefined)[] {
  const hasNodes = kinds === 'any' || kinds.includes('nodes')
  return oracle === STATE_ORACLE && hasNodes ? [oracle, NODE_ORACLE] : [oracle]
}

/** The reducer stopped at DECIMAL(18), and left some single values in a VALUES list. */
function respellSkeleton(skeleton: string): readonly string[] {
  const alone = skeleton.replace(
    /^SELECT \* FROM \(VALUES \((VARCHAR::.*?)\)(?:, \(\w+\))*\)$/,
    'SELECT $1',
  )
  const plain = [skeleton, alone].map((one) => one.replaceAll('DECIMAL(INTEGER)', 'DECIMAL'))
  return [...new Set([skeleton, alone, ...plain])]
}

const REWORDINGS: readonly (readonly [from: RegExp, to: string])[] = [
  [/^other values/, 'different values'],
  [/^another number of rows/, 'a different row count'],
  [/^another number of changed rows/, 'a different affected-row count'],
  [/^other names of columns/, 'different column names'],
  [/^another order of the rows/, 'a different row order'],
  [/^another state of the transaction/, 'a different transaction status'],
  [/^another /, 'a different '],
  [/^no error any more/, 'no longer an error'],
  [/^no answer in time/, 'a timeout'],
]

function respellChange(change: string | undefined): readonly (string | undefined)[] {
  if (change === undefined) return [change]
  const reworded = REWORDINGS.reduce((text, [from, to]) => text.replace(from, to), change)
  // A long message was cut in the middle of a word, and now ends before that word.
  const whole = reworded.endsWith('…') && clip(`${reworded}…`, [...reworded].length)
  return [...new Set([change, reworded, whole || reworded])]
}
