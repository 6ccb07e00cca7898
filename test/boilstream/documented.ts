import { readFileSync } from 'node:fs'
import { join } from 'node:path'

const PAGE = readFileSync(join(import.meta.dirname, '../../docs/guides/boilstream.md'), 'utf8')

/** The commands in docs/guides/boilstream.md, as argument lists. */
export function documentedCommands(url: string): readonly (readonly string[])[] {
  return blocksOf('sh')
    .flatMap((block) => block.split('\n'))
    .flatMap((line) => /^npx --no-install goldeneye (.*?)(?: {2,}#.*)?$/.exec(line)?.[1] ?? [])
    .map((text) => text.split(' ').map((word) => word.replace('"$BOILSTREAM"', url)))
}

/** The config file in docs/guides/boilstream.md, with its URL replaced, and a restart command that does nothing. */
export function documentedConfig(url: string): string {
  return (blocksOf('json')[0] ?? '')
    .replace(/"url": "[^"]*"/, `"url": "${url}"`)
    .replace(/"restart": "[^"]*"/, '"restart": "true"')
}

function blocksOf(language: string): readonly string[] {
  return [...PAGE.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(
    ([, text]) => text ?? '',
  )
}
