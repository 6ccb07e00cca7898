/** Names that need quoting, and that servers and clients must preserve exactly. */
export const UNUSUAL_NAMES = [
  'Capital',
  'Two Words',
  'space ',
  'größe',
  'имя',
  '名前',
  'a"b',
  'a.b',
  'select',
  '1st',
] as const
