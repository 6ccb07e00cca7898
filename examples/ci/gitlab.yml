# A job for GitLab: include this file, and set GOLDENEYE_SUBJECT and, unless your package.json has goldeneye, GOLDENEYE_PACKAGE.
# The `variables` of your own file override these.
variables:
  # Set this to `check` to fail only on regressions (docs/guides/ci.md).
  GOLDENEYE_COMMAND: run --seed 1 --cases 26
  GOLDENEYE_WAIT: 60s

goldeneye:
  image: node:26
  script:
    - test ! -e package-lock.json || npm ci --allow-git=root
    - test -e node_modules/.bin/goldeneye || npm install --no-save --allow-git=root "${GOLDENEYE_PACKAGE:?}"
    # goldeneye rejects an empty subject, so a missing variable fails the job.
    - export GOLDENEYE_SUBJECT="${GOLDENEYE_SUBJECT:-}"
    - if [[ "$GOLDENEYE_COMMAND" == run* && -z "${GOLDENEYE_BASELINE:-}" && -e corpus/expected/goldeneye-suite.json ]]; then echo 'run ignores the suite in corpus/expected. To fail only on regressions, set GOLDENEYE_COMMAND to check.'; fi
    # xargs handles the quotes without running the text as shell code.
    - words=$(xargs printf '%s\n' <<<"$GOLDENEYE_COMMAND"); mapfile -t words <<<"$words"; npx --no-install goldeneye "${words[@]}"
  # GitLab accepts one code quality file per job, and a gate writes one per run.
  after_script:
    - node -p 'JSON.stringify(process.argv.slice(1).filter(fs.existsSync).flatMap((file) => JSON.parse(fs.readFileSync(file))))' reports/2*/codequality.json > goldeneye-codequality.json
  artifacts:
    when: always
    paths:
      - reports/
    # The name of a run's folder starts with the year. `latest` is a link to it.
    reports:
      junit: reports/2*/junit.xml
      codequality: goldeneye-codequality.json
