/**
 * Adds a copy button to each command. Browsers may withhold or deny the Clipboard API, for example
 * on a file:// or plain HTTP page, so the button falls back to copying the selection.
 */
const COPY_BUTTONS = `
async function copyText(element) {
  try {
    await navigator.clipboard.writeText(element.textContent)
    return true
  } catch {
    getSelection().selectAllChildren(element)
    return document.execCommand('copy')
  }
}
for (const command of document.querySelectorAll('pre[data-copy]')) {
  const button = document.createElement('button')
  button.type = 'button'
  button.textContent = 'Copy'
  button.setAttribute('aria-live', 'polite')
  button.addEventListener('click', async () => {
    button.textContent = (await copyText(command)) ? 'Copied' : 'Press Ctrl+C'
    setTimeout(() => { button.textContent = 'Copy' }, 2000)
  })
  command.after(button)
}
`

/** Activates the filters of findings/filters.ts, which stay hidden without JavaScript. */
const FILTERS = `
const filters = document.querySelector('.filters')
if (filters) {
  const selects = [...filters.querySelectorAll('select')]
  const matches = (element) =>
    selects.every(({ name, value }) => !value || element.dataset[name].split(' ').includes(value))
  const applyFilters = () => {
    for (const element of document.querySelectorAll('[data-harm]'))
      element.hidden = !matches(element)
    for (const group of document.querySelectorAll('.filtered'))
      group.hidden = !group.querySelector('[data-harm]:not([hidden])')
    const findings = [...document.querySelectorAll('[data-harm]')]
    const shown = findings.filter(matches).length
    filters.querySelector('output').textContent = 'Showing ' + shown + ' of ' + findings.length
  }
  // A link to a finding that the filters hide would lead nowhere.
  const reveal = (hash) => {
    const target = document.getElementById(hash.slice(1))
    if (!target?.closest('[hidden]')) return
    for (const select of selects) select.value = ''
    applyFilters()
    target.scrollIntoView()
  }
  filters.addEventListener('change', applyFilters)
  addEventListener('click', (event) => reveal(event.target.closest('a')?.hash ?? ''))
  addEventListener('hashchange', () => reveal(location.hash))
  // Browsers restore the selected options after a reload or the Back button.
  addEventListener('pageshow', applyFilters)
  filters.hidden = false
}
`

/** Expands the rows around a finding that a link points to. */
const EXPAND = `
function expandTarget() {
  const target = document.getElementById(location.hash.slice(1))
  for (let row = target?.closest('details'); row; row = row.parentElement.closest('details'))
    row.open = true
  target?.scrollIntoView()
}
addEventListener('hashchange', expandTarget)
// An entry of the matrix would cover the finding that it links to.
addEventListener('click', (event) => event.target.closest('[popover] a')?.closest('[popover]').hidePopover())
expandTarget()
`

/** The only script of a page. All content is readable without it. */
export const SCRIPT = `${COPY_BUTTONS}${FILTERS}${EXPAND}`
