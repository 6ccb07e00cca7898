/** The public API. docs/guides/extending.md has a sentence for each name that users need. */

export * from './api/public.js'
export * from './building-blocks.js'
export type { ConfigFile } from './config/config.js'
export { quoteString as quote } from './sql/identifiers.js'
