# Runs goldeneye for action.yml. This is POSIX sh, because macOS runners have only bash 3.2.
set -eu

# An empty input must not override the job's environment. If both are empty, goldeneye rejects the empty subject.
export GOLDENEYE_SUBJECT="${INPUT_SUBJECT:-${GOLDENEYE_SUBJECT:-}}"
export GOLDENEYE_BASELINE="${INPUT_BASELINE:-${GOLDENEYE_BASELINE:-}}"
export GOLDENEYE_WAIT="${GOLDENEYE_WAIT:-60s}"

# xargs parses quotes without executing the text. It does not start goldeneye, because it would change the exit code.
words=$(printf '%s\n' "$COMMAND" | xargs printf '%s\n') || exit 2
while IFS= read -r word; do set -- "$@" "$word"; done <<WORDS
$words
WORDS

if [ "$1" = check ] && [ -n "${INPUT_BASELINE:-}" ]; then
  echo '::error::check compares with its recorded suite, not with a baseline. Remove the input "baseline", or use the command run.'
  exit 2
fi
if [ "$1" = run ] && [ -z "$GOLDENEYE_BASELINE" ] && [ -e corpus/expected/goldeneye-suite.json ]; then
  echo '::notice::run ignores the suite in corpus/expected. To fail only on regressions, set the input "command" to check.'
fi

status=0
node "$GITHUB_ACTION_PATH/dist/src/cli/main.js" "$@" || status=$?
if [ "$status" != 0 ] && [ -n "${GITHUB_STEP_SUMMARY:-}" ]; then
  cat >>"$GITHUB_STEP_SUMMARY" <<'NOTE'

To run these commands locally, install goldeneye from the repository of this action: see "Installation" in its
`docs/reference/running.md`. Do not install the name `goldeneye` from the npm registry: this project does not own it.
NOTE
fi
exit "$status"
