import * as fc from 'fast-check'
import {
  type CorpusContext,
  defineWorkload,
  diceOf,
  findSourceOfTurn,
  MUTATION_FEATURES,
  mutateSource,
} from '../../src/building-blocks.js'

/** Runs only with `--mutate`, which supplies its files. */
export const corpusWorkload = defineWorkload({
  name: 'corpus',
  summary: 'Mutations of your own schemas, queries, logs and test files.',
  features: MUTATION_FEATURES,
  plan: (context: CorpusContext) =>
    fc.integer().map((seed) => {
      const dice = diceOf(seed)
      return mutateSource(dice.pick(context.corpus ?? []), context, dice)
    }),
  planAt: (context: CorpusContext, turn) =>
    fc
      .integer()
      .map((seed) =>
        mutateSource(findSourceOfTurn(context.corpus ?? [], turn), context, diceOf(seed)),
      ),
})
