import type { SideSpecs } from '../../config/settings.js'

const SAY_EVERY_MS = 10_000

export async function withStartupNotice<T>(
  { reference, subject }: SideSpecs,
  { quiet = false }: { readonly quiet?: boolean },
  open: () => Promise<T>,
): Promise<T> {
  const text = `starting ${reference.name} and ${subject.name} ...\n`
  const timer = setInterval(() => quiet || process.stderr.write(text), SAY_EVERY_MS)
  try {
    return await open()
  } finally {
    clearInterval(timer)
  }
}
