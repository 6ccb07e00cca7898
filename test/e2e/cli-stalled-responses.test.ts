import { test } from 'vitest'
import { expectTimeouts, STALLING } from './broken-logins.js'

test('clean and probe exit 2 and name a server that never finishes its response', () =>
  expectTimeouts(STALLING))
