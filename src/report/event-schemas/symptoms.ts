import * as z from 'zod'
import { VIOLATION_CODES } from '../../core/outcome.js'
import type { PlainChange, Symptom, ValueClass } from '../../core/symptom.js'
import { CHANGE_TEXTS, CLASS_TEXTS } from '../../core/symptom-text.js'
import { VALUE_FORMATS } from '../../core/value-format.js'
import { bothOf } from './outcomes.js'

const valueClass = z.enum(Object.keys(CLASS_TEXTS) as ValueClass[])

const changeSchema = z.union([
  z.object({ code: z.enum(Object.keys(CHANGE_TEXTS) as PlainChange[]) }),
  bothOf(valueClass).extend({ code: z.literal('replaced') }),
  z.object({ code: z.literal('parts'), parts: z.array(z.string()).readonly() }),
])

export const symptomSchema = z
  .object({
    type: z.string(),
    format: z.enum(VALUE_FORMATS),
    description: z.string(),
    change: changeSchema,
    outcomes: bothOf(z.string()),
    replacement: bothOf(z.string()),
    violation: z.enum(VIOLATION_CODES),
    omitted: z.string(),
    faults: z.string(),
    newError: z.string(),
    lastWords: z.string(),
  } satisfies Record<keyof Symptom, z.ZodType>)
  .partial()
  .required({ description: true })
