import { testCatalogRuns } from './catalog-runs.js'

testCatalogRuns(30)
