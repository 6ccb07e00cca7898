export interface MachineFacts {
  readonly system: NodeJS.Platform
  readonly machine: string
  /** Whether programs run on musl in place of glibc, as on Alpine Linux. */
  readonly isMusl: boolean
}

/** The platform as DuckDB names it in the folders of its extensions: `linux_amd64`, `linux_arm64_musl`, `osx_arm64`. */
export function formatDuckDBPlatform({ system, machine, isMusl }: MachineFacts): string {
  const systems: Readonly<Record<string, string>> = { darwin: 'osx' }
  const machines: Readonly<Record<string, string>> = { x64: 'amd64' }
  const name = `${systems[system] ?? system}_${machines[machine] ?? machine}`
  return system === 'linux' && isMusl ? `${name}_musl` : name
}

/** The npm package with DuckDB's library, such as `@duckdb/node-bindings-linux-x64`. */
export function formatBindingsPackage({ system, machine, isMusl }: MachineFacts): string {
  return `@duckdb/node-bindings-${system}-${machine}${isMusl ? '-musl' : ''}`
}

export function detectDuckDBPlatform(): string {
  return formatDuckDBPlatform(detectMachine())
}

export function detectMachine(): MachineFacts {
  const { platform: system, arch: machine } = process
  return { system, machine, isMusl: system === 'linux' && !hasGlibc() }
}

function hasGlibc(): boolean {
  const { header } = process.report.getReport() as {
    readonly header: { readonly glibcVersionRuntime?: string }
  }
  return header.glibcVersionRuntime !== undefined
}
