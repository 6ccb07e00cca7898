/** Flushes stdout and stderr, then exits, even if handles are still open. */
export async function endProcess(): Promise<never> {
  for (const stream of [process.stdout, process.stderr]) await taken(stream)
  return process.exit()
}

function taken(stream: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => {
    if (stream.writable) stream.write('', () => resolve())
    else resolve()
  })
}
