/** Flushes stdout and stderr, then exits, even if handles are still open. */
export async function endProcess(): Promise<never> {
  for (const stream of [process.stdout, process.stderr]) await flushStream(stream)
  return process.exit()
}

function flushStream(stream: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => {
    if (stream.writable) stream.write('', () => resolve())
    else resolve()
  })
}
