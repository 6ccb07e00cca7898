import { readdirSync, readFileSync } from 'node:fs'

export const ROLES = ['goldeneye', 'reference', 'lab', 'other'] as const

/** Resident memory in bytes, summed over the processes of each role. Shared pages count once for each process. */
export type Memory = Readonly<Record<(typeof ROLES)[number], number>>

/** Reads the memory of a goldeneye process and all its descendants from /proc. */
export function readMemory(pid: number): Memory {
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((name) => readStatus(Number(name)))
  const memory = { goldeneye: 0, reference: 0, lab: 0, other: 0 }
  const tree = processes.filter((one) => one.pid === pid)
  // The loop also visits the children that it appends.
  for (const one of tree) {
    memory[one.pid === pid ? 'goldeneye' : classifyChild(one.pid)] += one.residentBytes
    tree.push(...processes.filter(({ parent }) => parent === one.pid))
  }
  return memory
}

function readStatus(pid: number) {
  const status = readProcessFile(pid, 'status')
  return {
    pid,
    parent: Number(/^PPid:\s*(\d+)/m.exec(status)?.[1] ?? 0),
    residentBytes: 1024 * Number(/^VmRSS:\s*(\d+)/m.exec(status)?.[1] ?? 0),
  }
}

/** `reference` covers every standalone DuckDB, including those that triage starts. */
function classifyChild(pid: number): keyof Memory {
  const command = readProcessFile(pid, 'cmdline')
  if (command.includes('/lab/node-main.js')) return 'lab'
  return command.includes('/duckdb/child.js') ? 'reference' : 'other'
}

function readProcessFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch {
    return '' // The process has exited.
  }
}
