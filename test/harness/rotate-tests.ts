import { beforeEach } from 'vitest'
import { isOmittedTest, OTHER_SLICE, ROTATING } from './slices.js'

beforeEach(({ task, skip }) => {
  if (task.tags?.includes(ROTATING) && isOmittedTest(task.fullTestName)) skip(OTHER_SLICE)
})
