const VERSION = /(?:^|\bDuckDB )v?(\d+\.\d+\.\d+(?:-[\w.]+)?)/i

/**
 * Extracts the DuckDB version from a server's version string, such as `v1.4.4` or `Lake 7 (DuckDB
 * v1.4.4)`.
 */
export function extractDuckDBVersion(text: string): string | undefined {
  return VERSION.exec(text)?.[1]
}

/** Finds the closest other release with the same major and minor version. Of two equally close ones, the older wins. */
export function findNearestPatch(version: string, releases: Iterable<string>): string | undefined {
  const series = `${version.split('.', 2).join('.')}.`
  const getPatch = (one: string): number => Number.parseInt(one.slice(series.length), 10)
  const getDistance = (one: string): number => Math.abs(getPatch(one) - getPatch(version))
  return [...releases]
    .filter((one) => one !== version && one.startsWith(series))
    .sort(
      (one, other) => getDistance(one) - getDistance(other) || getPatch(one) - getPatch(other),
    )[0]
}

/** False for an unknown version. */
export function isSinceDuckDB2(version: string | undefined): boolean {
  return Number.parseInt(version ?? '', 10) >= 2
}
