import * as fc from 'fast-check'

/**
 * Fixes the seed of property-based tests, so that a build fails only because of its own change.
 * Use a different seed with `PROPERTY_SEED=5 npx vitest run test/unit`.
 */
fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(process.env.PROPERTY_SEED ?? 1) })
