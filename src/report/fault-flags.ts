import { parseCase } from '../cases/case-file.js'
import { UsageError } from '../core/errors.js'
import { listPlanScenarios } from '../core/fault-consent.js'

/** Returns the `--faults` flag without which a command would not run these cases. The lab's nodes need none. */
export function listFaultFlags(
  cases: readonly string[],
  targetFlags: readonly string[],
): readonly string[] {
  const at = targetFlags.indexOf('--subject')
  const isLab = at < 0 || /^(?:ducklake:)?lab(?::|$)/.test(targetFlags[at + 1] ?? '')
  const names = [...new Set(cases.flatMap(readScenarios))].filter(
    (name) => !isLab || name === 'storage-outage',
  )
  return names.length > 0 ? ['--faults', names.join()] : []
}

function readScenarios(text: string): readonly string[] {
  if (!text.includes('@fault') && !text.includes('@client')) return []
  try {
    return listPlanScenarios(parseCase(text, 'case.sql').plan)
  } catch (error) {
    // A case that cannot be read cannot be replayed either.
    if (error instanceof UsageError) return []
    throw error
  }
}
