# A job for GitLab: include this file, and set GOLDENEYE_SUBJECT and, unless your package.json has goldeneye, GOLDENEYE_PACKAGE.
# What you set in `variables` of your own file wins over these.
variables:
  GOLDENEYE_COMMAND: run --seed 1 --cases 26
  GOLDENEYE_WAIT: 60s

goldeneye:
  image: node:22
  script:
    - test ! -e package-lock.json || npm ci
    - test -e node_modules/.bin/goldeneye || npm install --no-save "$GOLDENEYE_PACKAGE"
    # xargs reads quotes and executes nothing of the text.
    - words=$(xargs printf '%s\n' <<<"$GOLDENEYE_COMMAND"); mapfile -t words <<<"$words"; npx goldeneye "${words[@]}"
  artifacts:
    when: always
    paths:
      - reports/
    # The folder of the run begins with its year. `latest` is a link to it.
    reports:
      junit: reports/2*/junit.xml
      codequality: reports/2*/codequality.json
