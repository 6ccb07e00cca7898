import { expect } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { wire } from '../../../oracles/wire/wire.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statementsOf } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import type { Grammar } from '../../../src/sql/peg/grammar.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { countRuns } from '../../../src/triage/confirm/confirm.js'
import type {
  ConfirmedReduction,
  ShrinkOptions,
} from '../../../src/triage/confirm/investigation.js'
import { reduceAndConfirmCase } from '../../../src/triage/reduce/shrink.js'
import { buildMismatchSignature } from '../../../src/triage/reduce/signature.js'
import { type Lie, lyingTarget, wrongCells } from '../../unit/runner/lying-target.js'
import type { TwoDuckDBs } from '../../unit/runner/two-duckdbs.js'

export const BLOB = wrongCells('BLOB', () => '\\x')
export const A_BLOB = "'a'::BLOB"

/** Returns functions that inject a bug into the subject, and reduce a case on both sides. */
export function createShrinker(duckdbs: TwoDuckDBs) {
  const { settings } = duckdbs

  const oracles = [wire, differential]

  function sidesWith(lie: Lie, left: Target = duckdbs.reference): Sides {
    return { reference: left, subject: lyingTarget(duckdbs.honest, lie), profile: duckdb }
  }

  /** Reduces a case, starting from its first mismatch. */
  async function shrunk(
    text: string,
    sides: Sides,
    more: ShrinkOptions & { confirm?: number; grammar?: Grammar; shouldStop?: () => boolean } = {},
  ) {
    const { plan } = parseCase(text, 'a.sql')
    let shown = findFirstMismatch(await tryPlan(plan, sides, oracles, settings))
    let trial = await tryPlan(plan, sides, oracles, settings)
    for (let tries = 0; !shown || !findFirstMismatch(trial); tries += 1) {
      expect(tries).toBeLessThan(50)
      trial = await tryPlan(plan, sides, oracles, settings)
      shown = findFirstMismatch(trial)
    }
    const signature = buildMismatchSignature(
      { trial, ...(findFirstMismatch(trial) ?? shown) },
      sides.profile,
    )
    const seen = await countRuns(plan, signature, sides, {
      settings,
      oracles,
      times: more.confirm ?? 2,
    })
    const task = {
      original: { header: {}, plan },
      signature,
      runs: seen,
      oracles,
      settings,
      grammar: more.grammar,
      shouldStop: more.shouldStop ?? (() => false),
    }
    return reduceAndConfirmCase(task, sides, more)
  }

  return { shrunk, sidesWith }
}

export function textsOf(result: ConfirmedReduction | undefined): readonly string[] {
  return result ? statementsOf(result.reduction.case.plan).map(({ sql }) => sql) : []
}

/** Applies the bug to every fifth result, so any five consecutive queries hit it. */
export function everyFifth(lie: Lie, first: number): Lie {
  let answers = first
  return (sql, outcome) => {
    answers += 1
    return answers % 5 === 0 ? lie(sql, outcome) : undefined
  }
}
