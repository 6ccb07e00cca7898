import { createHash } from 'node:crypto'
import { type RunVerdict, VERDICT_STYLES } from '../conclusion.js'
import { SCRIPT } from './script.js'
import { STYLE } from './style.js'
import { Html, type HtmlFragment, html } from './template.js'

export interface HtmlPageFrame {
  readonly title: HtmlFragment
  readonly tool: string
  readonly about: HtmlFragment
  readonly date: string
  readonly verdict: RunVerdict
  readonly conclusion: HtmlFragment
  readonly below: HtmlFragment
  readonly content: HtmlFragment
}

/**
 * Renders a complete page. It loads nothing from the network and is readable without its style and
 * script.
 */
export function renderPage(frame: HtmlPageFrame): string {
  const { tone, glyph } = VERDICT_STYLES[frame.verdict]
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${buildContentSecurityPolicy()}">
<meta name="referrer" content="no-referrer"><link rel="icon" href="data:,">
<title>${frame.title} · goldeneye</title>
<style>${new Html(STYLE)}</style></head>
<body><main>
<header class="brand"><span>${renderLogo()}<b>goldeneye</b> ${frame.tool} · ${frame.about}</span>
<time datetime="${frame.date}">${formatUtcTimestamp(frame.date)}</time></header>
<div class="banner ${tone}"><span class="glyph" aria-hidden="true">${glyph}</span>
<div><h1>${frame.conclusion}</h1>
${frame.below}</div></div>
${frame.content}
</main><script>${new Html(SCRIPT)}</script></body></html>
`.text
}

/** Allows only this page's own style and script, by hash, so that injected HTML cannot run. */
function buildContentSecurityPolicy(): string {
  const allow = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
  const sources = `style-src ${allow(STYLE)}; script-src ${allow(SCRIPT)}; img-src data:`
  return `default-src 'none'; ${sources}; base-uri 'none'; form-action 'none'`
}

/** Example: `2026-11-22 10:24 UTC`. A date without a time stays as it is. */
function formatUtcTimestamp(iso: string): string {
  return iso.replace(/^(\d{4}-\d\d-\d\d)T(\d\d:\d\d).*Z$/, '$1 $2 UTC')
}

function renderLogo(): Html {
  return html`<svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
<circle cx="11" cy="11" r="10" fill="#1f3a36"/><circle cx="11" cy="11" r="6" fill="#FFC83D"/>
<circle cx="11" cy="11" r="2.7" fill="#14161a"/></svg>`
}
