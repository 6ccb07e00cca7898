# One run on eight machines, in a project that has goldeneye. Set the URL, and put the file into .github/workflows/.
name: search
on:
  workflow_dispatch:
  schedule:
    - cron: "0 2 * * *"
env:
  GOLDENEYE_SUBJECT: postgres://me@db.example:5432/lake
  GOLDENEYE_SEED: ${{ github.run_number }}
  GOLDENEYE_CASES: 10000
  PGPASSWORD: ${{ secrets.PGPASSWORD }}
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --allow-git=root
      # The next job reports the findings of all shards.
      - run: npx --no-install goldeneye run --shard ${{ matrix.shard }}/8
        continue-on-error: true
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: reports/2*
  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --allow-git=root
      - uses: actions/download-artifact@v8
        with:
          path: shards
      - run: npx --no-install goldeneye report merge shards
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: goldeneye
          path: reports/2*
