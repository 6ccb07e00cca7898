import { convertRecords, type TracePlan } from '../../../../../src/cases/import/trace/trace.js'
import { TraceReader } from '../../../../../src/cases/import/trace/trace-records.js'
import type { ErrorClass } from '../../../../../src/core/error-class.js'

/** Converts a whole trace to a plan, with the error class of each step that failed in the recording. */
export function convertTrace(
  text: string,
  fileName: string,
): TracePlan & { readonly failures: ReadonlyMap<number, ErrorClass> } {
  const reader = new TraceReader(fileName)
  reader.read(text)
  const records = reader.take(true)
  const converted = convertRecords(records)
  const { plan, lines } = converted
  const failures = records.flatMap(({ line, failed }) => {
    const at = lines.findIndex(
      (one, index) => one === line && plan.steps[index]?.kind === 'statement',
    )
    return failed === undefined || at < 0 ? [] : [[at, failed] as const]
  })
  return { ...converted, failures: new Map(failures) }
}
