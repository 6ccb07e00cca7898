import type { Config } from '../../config/config.js'
import { resolveSetting } from '../../config/options/resolve.js'
import type { TargetFlags } from '../../config/settings.js'
import { runCommand } from '../../targets/processes/user-command.js'

/**
 * Runs each side's configured `image` command, if any, and returns its output, such as the name of
 * a container image.
 */
export async function runImageCommands(
  config: Config,
  flags: TargetFlags,
): Promise<Readonly<Record<string, string>>> {
  const sides = {
    reference: resolveSetting('reference', flags, config),
    subject: resolveSetting('subject', flags, config),
  }
  const images: Record<string, string> = {}
  for (const [side, name = ''] of Object.entries(sides)) {
    const target = Object.hasOwn(config.targets, name) ? config.targets[name] : undefined
    if (target?.kind !== 'pg' || target.image === undefined) continue
    images[side] = await runCommand(target.image).catch((error: Error) => error.message)
  }
  return images
}
