const VERSION = /(?:^|\bDuckDB )v?(\d+\.\d+\.\d+(?:-[\w.]+)?)/i

/**
 * Extracts the DuckDB version from a server's version string, such as `v1.4.4` or `Lake 7 (DuckDB
 * v1.4.4)`.
 */
export function extractDuckDBVersion(text: string): string | undefined {
  return VERSION.exec(text)?.[1]
}
