import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml'
import { clip } from '../../../core/clip.js'
import { shortHash } from '../../../core/short-hash.js'
import type { TestResults } from '../../../report/gate/record.js'
import type { Masker } from '../../../report/mask.js'
import { formatCount } from '../../../report/numbers.js'
import { maskAndClip } from './secrets.js'

/** `problem` continues a sentence that starts with the file's name. */
export type JunitResult = { readonly tests: TestResults } | { readonly problem: string }

const TESTS_MAX = 100_000
const NAME_LENGTH_MAX = 300
const NAME_HASH_DIGITS = 8
const MESSAGES_MAX = 100
const MESSAGE_LENGTH_MAX = 2_000

const SUITES = ['testsuites', 'testsuite']
const FAILURES = ['failure', 'error']
/** GoogleTest and CTest mark some results only with the `status` attribute. */
const SKIPPED_STATUS = /^(?:notrun|disabled|skipped)$/i
const FAILED_STATUS = /^(?:fail|failed|failure|error)$/i

/** Parses JUnit XML. Entities from a DTD are never expanded or fetched. */
export function parseJunit(xml: string, mask: Masker): JunitResult {
  if (xml.trim() === '') return { problem: 'is empty' }
  try {
    const { root } = parseXml(removeControlCharacters(xml).trimStart())
    if (!root || !SUITES.includes(root.name))
      return { problem: 'is not JUnit XML: its root element must be <testsuites> or <testsuite>' }
    if (countTests(root) > TESTS_MAX)
      return { problem: `has more than ${formatCount(TESTS_MAX)} tests` }
    const tests: Collected = { passed: [], skipped: [], failed: [] }
    collectSuite(root, [], { tests, mask })
    return { tests }
  } catch (error) {
    // The parser's message quotes the file, and could include part of a secret.
    if (error instanceof XmlError)
      return { problem: `is not well-formed XML (line ${error.line}, column ${error.column})` }
    if (error instanceof RangeError) return { problem: 'is nested too deeply' }
    throw error
  }
}

/** XML forbids control characters, but many test runners copy color codes into their messages. */
function removeControlCharacters(xml: string): string {
  return xml
    .replaceAll(/(?:\p{Cc}(?<![\t\r\n])|&#0*27;|&#x0*1b;)\[[\d;]*m/giu, '')
    .replaceAll(/\p{Cc}(?<![\t\r\n])/gu, '')
    .replaceAll(/&#(x[\da-f]+|\d+);/gi, (reference, digits: string) => {
      const code = Number(`0${digits}`)
      return code < 32 && ![9, 10, 13].includes(code) ? '' : reference
    })
}

interface Collected {
  readonly passed: string[]
  readonly skipped: string[]
  readonly failed: TestResults['failed'][number][]
}

interface Collector {
  readonly tests: Collected
  readonly mask: Masker
}

function listChildren(parent: XmlElement, names: readonly string[]): readonly XmlElement[] {
  return parent.children.filter(
    (child): child is XmlElement => child instanceof XmlElement && names.includes(child.name),
  )
}

function countTests(suite: XmlElement): number {
  const own = listChildren(suite, ['testcase']).length
  return listChildren(suite, SUITES).reduce((sum, child) => sum + countTests(child), own)
}

function collectSuite(suite: XmlElement, parents: readonly string[], collector: Collector): void {
  const { tests, mask } = collector
  const path =
    suite.name === 'testsuite' ? [...parents, cleanName(suite.attributes.name, mask)] : parents
  const failedBefore = tests.failed.length
  for (const child of listChildren(suite, [...SUITES, 'testcase'])) {
    if (child.name === 'testcase') collectTest(child, path, collector)
    else collectSuite(child, path, collector)
  }
  // A suite can fail outside its tests, for example in a setup hook.
  const failures = listChildren(suite, FAILURES)
  const isDeclaredFailed =
    Number(suite.attributes.failures) > 0 || Number(suite.attributes.errors) > 0
  if (failures.length > 0 || (isDeclaredFailed && tests.failed.length === failedBefore))
    addFailure(joinName([...path, '(suite)']), failures, collector)
}

function collectTest(test: XmlElement, path: readonly string[], collector: Collector): void {
  const { classname, name: title, status = '' } = test.attributes
  const name = joinName([
    ...path,
    ...[classname, title].map((part) => cleanName(part, collector.mask)),
  ])
  const failures = listChildren(test, FAILURES)
  if (failures.length > 0 || FAILED_STATUS.test(status)) addFailure(name, failures, collector)
  else if (listChildren(test, ['skipped']).length > 0 || SKIPPED_STATUS.test(status))
    collector.tests.skipped.push(name)
  else collector.tests.passed.push(name)
}

function addFailure(
  name: string,
  failures: readonly XmlElement[],
  { tests, mask }: Collector,
): void {
  const text = tests.failed.length < MESSAGES_MAX ? failures.map(describeFailure).join('\n') : ''
  tests.failed.push({ name, message: maskAndClip(text, MESSAGE_LENGTH_MAX, mask) })
}

function describeFailure({ attributes: { message = '' }, text }: XmlElement): string {
  return (text.includes(message) ? text : `${message}\n${text.trim()}`).trim()
}

function cleanName(name: string | undefined, mask: Masker): string {
  return maskAndClip(name?.trim() ?? '', MESSAGE_LENGTH_MAX, mask)
}

/** A long name ends in a hash, so that tests that differ only after the cut stay distinct. */
function joinName(parts: readonly string[]): string {
  const name =
    parts.filter((part, at) => part !== '' && part !== parts[at - 1]).join(' › ') || '(unnamed)'
  if (name.length <= NAME_LENGTH_MAX) return name
  return `${clip(name, NAME_LENGTH_MAX)} ${shortHash(name, NAME_HASH_DIGITS)}`
}
