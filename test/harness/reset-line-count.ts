import { beforeEach } from 'vitest'
import { takeStderrLineCount } from '../../src/report/terminal/lines.js'

// Test files share their modules, so the warnings of an earlier test would shorten a later summary.
beforeEach(() => void takeStderrLineCount())
