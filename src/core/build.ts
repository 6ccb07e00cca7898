/** Identifies a build of goldeneye, with the field names of the event log. */
export interface Build {
  /** The version, such as `0.3.0`. */
  readonly tool: string
  /** The abbreviated commit, with `-dirty` after uncommitted changes. Absent if the build does not know it. */
  readonly gitSha?: string
}

/** Formats a build as `0.3.0 (1f2e3d4c)`, or as `0.3.0` without a commit. */
export function formatBuild({ tool, gitSha }: Build): string {
  return gitSha === undefined ? tool : `${tool} (${gitSha})`
}

/** Whether two builds are known to differ. An unknown commit may be any commit of its version. */
export function isOtherBuild(one: Build, other: Build): boolean {
  if (one.tool !== other.tool) return true
  return one.gitSha !== undefined && other.gitSha !== undefined && one.gitSha !== other.gitSha
}
