/** Text that is already HTML. Only `html` creates it, so everything else that is put into a page is escaped. */
export class Html {
  constructor(readonly text: string) {}
}

export type HtmlFragment = Html | string | number | false | undefined | readonly HtmlFragment[]

/** Escapes every value unless it came from `html` itself. Never put one into a script, a style or an unquoted attribute. */
export function html(parts: TemplateStringsArray, ...values: readonly HtmlFragment[]): Html {
  const texts = parts.map((part, index) => part + serializeFragment(values[index]))
  return new Html(texts.join(''))
}

function serializeFragment(value: HtmlFragment): string {
  if (value === undefined || value === false) return ''
  if (value instanceof Html) return value.text
  if (Array.isArray(value)) return value.map(serializeFragment).join('')
  return String(value).replace(/[&<>"'`]/g, (character) => ENTITIES[character] ?? character)
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
  '`': '&#96;',
}
