import { styleText } from 'node:util'

/** Color-blind readers can tell blue, amber and magenta apart. */
const STYLES = {
  ok: 'blue',
  info: 'yellow',
  fail: 'magenta',
  soft: 'dim',
  strong: 'bold',
} as const

export type TextColour = keyof typeof STYLES

export type Paint = (tone: TextColour, text: string) => string

export function createPainter(color: boolean): Paint {
  if (!color) return (_tone, text) => text
  return (tone, text) => styleText(STYLES[tone], text, { validateStream: false })
}
