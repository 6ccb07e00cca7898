# The regression gate, for a project that has goldeneye in its package.json and a committed corpus/expected/.
# Put this file into .github/workflows/.
name: regressions
on: [push, pull_request]
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --allow-git=root
      # Your server, built from this commit and listening on port 5432.
      - run: ./start-server.sh
      - run: npx --no-install goldeneye check --subject postgres://me@127.0.0.1:5432/db --wait 60s
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: goldeneye
          path: reports/2*
