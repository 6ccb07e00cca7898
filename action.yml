name: goldeneye
description: Compares a server with DuckDB. The default command is run, but CI usually wants check, which fails only on regressions
inputs:
  subject:
    description: The server to test, such as postgres://me@127.0.0.1:5432/db. Required unless GOLDENEYE_SUBJECT, the command or the config file names one
    default: ""
  baseline:
    description: The last release as a target, or the reports of an earlier run. Findings that the baseline also has do not fail the job. The check command does not accept it
    default: ""
  command:
    description: The command and its flags. The default is run, which fails on every finding. CI usually wants check, which fails only on regressions from a recorded suite. Quotes keep words together, and nothing is expanded
    default: run --seed 1 --cases 26
  artifact:
    description: The name under which the reports are kept. Each job of a matrix needs its own
    default: goldeneye
runs:
  using: composite
  steps:
    - name: Install goldeneye
      shell: bash
      run: test -e "$GITHUB_ACTION_PATH/dist/src/cli/main.js" || npm ci --include=dev --prefix "$GITHUB_ACTION_PATH"
    - name: Run goldeneye
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        INPUT_SUBJECT: ${{ inputs.subject }}
        INPUT_BASELINE: ${{ inputs.baseline }}
      run: sh "$GITHUB_ACTION_PATH/scripts/action.sh"
    - name: Keep the reports
      if: always()
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: |
          reports/2*
          reports/gate.*
