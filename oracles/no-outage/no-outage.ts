import { agree, defineOracle, outageIn } from '../../src/building-blocks.js'

export const noOutage = defineOracle({
  name: 'no-outage',
  summary: 'The server does not crash or freeze under concurrent clients.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) => concurrent !== undefined,
  judge: ({ concurrent, subject }) =>
    outageIn(concurrent?.clients.flat() ?? [], subject.target.nodes.length, subject.records) ??
    agree(),
})
