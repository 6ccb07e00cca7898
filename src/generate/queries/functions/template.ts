/** Matches an argument placeholder in a template, such as `{i32[]}`. */
export const HOLE = /\{([a-z]\w*(?:\[\d?\])*)\}/g

/**
 * Expands an overload into a template: `text,pos` for `left` becomes `left({text}, {pos})`. A form
 * that starts with `=` is already a template, in which `%(` stands for `name(` and `%%` for the
 * name.
 */
export function expandOverloadTemplate(name: string, form: string): string {
  if (form.startsWith('=')) return form.slice(1).replace('%(', `${name}(`).replace('%%', name)
  const holes = form === '' ? [] : form.split(',').map((key) => `{${key}}`)
  if (/^\w+$/.test(name)) return `${name}(${holes.join(', ')})`
  if (name === '!__postfix') return `(${holes[0]} !)`
  return holes.length === 1 ? `(${name} ${holes[0]})` : `(${holes.join(` ${name} `)})`
}
