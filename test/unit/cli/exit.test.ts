import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { reportCommandError } from '../../../src/cli/exit.js'
import { EXIT } from '../../../src/core/exit-codes.js'

test.runIf(process.platform === 'linux')(
  'reports a full disk as inconclusive, not as a goldeneye bug',
  () => {
    let stderr = ''
    let exitCode: number | undefined
    try {
      writeFileSync('/dev/full', 'x')
    } catch (error) {
      exitCode = reportCommandError(error, (text) => {
        stderr += text
      })
    }
    expect(exitCode).toBe(EXIT.inconclusive)
    expect(stderr).toMatch(/^goldeneye: the disk is full: [^\n]+\n {2}next: free up space[^\n]+\n$/)
  },
)

test('a write beyond the limit on file sizes is no bug in goldeneye', () => {
  const printed: string[] = []
  const error = Object.assign(new Error('file too large'), { code: 'EFBIG', syscall: 'write' })
  expect(reportCommandError(error, (text) => printed.push(text))).toBe(2)
  expect(printed.join('')).toContain('it exceeds the limit on file sizes')
})
