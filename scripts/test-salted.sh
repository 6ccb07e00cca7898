#!/usr/bin/env bash
# Runs tests on a copy of the working tree in which every generator draws different numbers.
# Only the plan snapshots may fail. Usage: scripts/test-salted.sh SALT [vitest arguments]
set -euo pipefail
cd "$(dirname "$0")/.."

salt=${1:-}
if ! [[ $salt =~ ^[1-9][0-9]{0,8}$ ]]; then
  echo "usage: scripts/test-salted.sh SALT [vitest arguments], where SALT is from 1 to 999999999" >&2
  exit 2
fi
shift

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
git clone -q --shared --no-checkout . "$copy"
git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$copy"
cp -al node_modules "$copy" 2>/dev/null || cp -a node_modules "$copy"
cd "$copy"
git add -A

# Replaces a text in a file, and fails if the source has changed so that nothing would be salted.
replace() {
  local text
  text=$(<"$1")
  [[ $text == *"$2"* ]] || { echo "$1 no longer contains: $2" >&2 && exit 2; }
  printf '%s\n' "${text/"$2"/"$3"}" >"$1"
}
replace src/generate/dice.ts 'state = salt | 0' "state = salt ^ $salt"
replace src/generate/sample.ts 'caseSeed >> 32n)))' "caseSeed >> 32n))) ^ $salt"
# The random values of a pgbench script belong to the input, not to a generator.
replace src/cases/import/psql/pgbench.ts 'diceOf(1)' "diceOf(1 ^ $salt)"

# The tests of the package also need its type declarations.
npm run --silent build
PROPERTY_SEED=$salt npx vitest run "$@"
