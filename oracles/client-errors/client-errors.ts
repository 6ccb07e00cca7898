import {
  agree,
  type ClientFailure,
  defineOracle,
  describeUnexpectedFailure,
  listClientFailures,
  type Mismatch,
  type Profile,
  verdictOf,
} from '../../src/building-blocks.js'

export const clientErrors = defineOracle({
  name: 'client-errors',
  summary:
    'A concurrent client gets no error, timeout or closed connection that it does not expect.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) => concurrent !== undefined,
  judge: ({ concurrent, subject }, profile) => {
    if (!concurrent) return agree()
    const byKind = Map.groupBy(listClientFailures(concurrent, subject.target), nameKind)
    const firsts = [...byKind.values()].flatMap((all) => all.slice(0, 1))
    return verdictOf(firsts.map((one) => describe(one, profile)))
  },
})

function nameKind({ outcome }: ClientFailure): string {
  if (outcome.kind === 'error') return `${outcome.sqlstate} ${outcome.errorClass}`
  return outcome.kind === 'unknown' ? outcome.reason : outcome.kind
}

function describe({ request, outcome }: ClientFailure, profile: Profile): Mismatch {
  const mismatch = describeUnexpectedFailure(outcome, profile)
  const what = request.kind === 'statement' ? request.statement.sql : 'its login'
  return { ...mismatch, reference: `${request.session} gets a result for ${what}` }
}
