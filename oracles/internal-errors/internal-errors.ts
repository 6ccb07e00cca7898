// Defined in src/judge/ because triage also applies it to the reference in every run.
export { internalErrors } from '../../src/building-blocks.js'
