# Fails if the server in the goldeneye config got worse than the results in corpus/expected/.
name: goldeneye
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      # goldeneye must be a dependency in package.json, from a packed file or from git.
      - run: npm ci
      # Start your server here, unless the runner can already reach it:
      # - run: ./start-server.sh
      - run: npx --no-install goldeneye check
        env:
          GOLDENEYE_WAIT: 60s
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: goldeneye
          path: "reports/2*"
