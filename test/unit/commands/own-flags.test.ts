import { expect, test } from 'vitest'
import { withVersionFlagNames } from '../../../src/commands/upgrade/own-flags.js'
import { UsageError } from '../../../src/core/errors.js'

test('messages name the flags that the user typed', async () => {
  const mistake = new UsageError('--subject "duckdb@1.5" names no version', 'see --subject-files')
  const told = withVersionFlagNames(() => Promise.reject(mistake))
  await expect(told).rejects.toMatchObject({
    message: '--to "1.5" names no version',
    hint: 'see --subject-files',
  })
})
