import { agree, defineOracle, outageIn } from '../../src/building-blocks.js'

export const noOutage = defineOracle({
  name: 'no-outage',
  summary: 'No server crashes or freezes while clients run at once.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) => concurrent !== undefined,
  judge: ({ concurrent, subject }) =>
    outageIn(concurrent?.clients.flat() ?? [], subject.target.nodes.length, subject.records) ??
    agree(),
})
