// `npm run picture`: regenerates docs/output.svg from the output of a real run.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { stripVTControlCharacters } from 'node:util'

const SUBJECT = 'lab:nodes=1,mutant=update-applied-twice'
const ARGUMENTS = `run typed-mutations --cases 6 --seed 1 --max-findings 1 --subject ${SUBJECT}`
const COLUMNS = 100
const CHARACTER_WIDTH = 7.9
const LINE_HEIGHT = 18
const MARGIN = 20

/** The SVG attributes for the ANSI codes that the terminal output uses. Any other code ends a style. */
const STYLES: Readonly<Record<string, string>> = {
  1: 'font-weight="bold"',
  2: 'fill="#9aa4af"',
  35: 'fill="#ff8ad8"',
  34: 'fill="#79c0ff"',
  33: 'fill="#e3b341"',
}
const ESCAPE = '\u001b'

function runGoldeneye(): string {
  const main = fileURLToPath(new URL('../dist/src/cli/main.js', import.meta.url))
  const cwd = mkdtempSync(join(tmpdir(), 'goldeneye-picture-'))
  const env = { PATH: process.env.PATH, FORCE_COLOR: '1', COLUMNS: String(COLUMNS) }
  try {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [main, ...ARGUMENTS.split(' ')],
      {
        cwd,
        env,
        encoding: 'utf8',
      },
    )
    if (status !== 1) throw new Error(`Expected exit code 1, got ${status}:\n${stdout}${stderr}`)
    return stdout.trimEnd()
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

/** goldeneye does not wrap commands, so this wraps them as a terminal does, without their color. */
function wrapLine(line: string): readonly string[] {
  const plain = stripVTControlCharacters(line)
  return plain.length <= COLUMNS
    ? [line]
    : [plain.slice(0, COLUMNS), ...wrapLine(plain.slice(COLUMNS))]
}

function renderLine(line: string, index: number): string {
  const escaped = line.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  const styled = escaped.replaceAll(new RegExp(`${ESCAPE}\\[(\\d+)m`, 'g'), (_, code: string) =>
    STYLES[code] ? `<tspan ${STYLES[code]}>` : '</tspan>',
  )
  return `<text x="${MARGIN}" y="${MARGIN + (index + 1) * LINE_HEIGHT}">${styled}</text>`
}

function renderPicture(lines: readonly string[]): string {
  const longest = Math.max(...lines.map((line) => stripVTControlCharacters(line).length))
  const width = Math.ceil(longest * CHARACTER_WIDTH) + 2 * MARGIN
  const height = lines.length * LINE_HEIGHT + 2 * MARGIN
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" xml:space="preserve" fill="#e6edf3">
<title>The output of goldeneye run on a server with a bug</title>
<style>text { font-size: 13px; font-family: ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; white-space: pre; }</style>
<rect width="100%" height="100%" rx="8" fill="#161b22"/>
${lines.map(renderLine).join('\n')}
</svg>
`
}

const command = `$ npx --no-install goldeneye ${ARGUMENTS.replace(' --subject', ' \\\n    --subject')}`
const prompt = command.split('\n').map((line) => `${ESCAPE}[34m${line}${ESCAPE}[39m`)
const picture = renderPicture([...prompt, '', ...runGoldeneye().split('\n').flatMap(wrapLine)])
writeFileSync(new URL('../docs/output.svg', import.meta.url), picture)
console.log('Wrote docs/output.svg')
