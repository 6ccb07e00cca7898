#!/usr/bin/env node
// A URL on the command line may hold a password, so this replaces what `ps` shows before anything else is loaded.
process.title = 'goldeneye'
process.env.TZ = 'UTC'

const { exitIfNodeIsTooOld } = await import('./node-check.js')
exitIfNodeIsTooOld()

const { runCommandLine: command } = await import('./command.js')
await command(process.argv.slice(2))

const { endProcess } = await import('./end-process.js')
await endProcess()

export {}
