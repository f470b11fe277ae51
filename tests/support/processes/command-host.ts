/**
 * A child process that runs CLI commands one after another, so that their modules load only once. The parent
 * sends a bundled program and its arguments, and receives the exit status.
 */
import { pathToFileURL } from 'node:url';

let runs = 0;
process.on('message', async ({ file, args }: { readonly file: string; readonly args: readonly string[] }) => {
  process.argv.splice(1, Number.POSITIVE_INFINITY, file, ...args);
  process.exitCode = undefined;
  // Each run adds a listener, and the eleventh would print a warning.
  process.removeAllListeners('uncaughtExceptionMonitor');
  try {
    await import(`${pathToFileURL(file)}?${++runs}`);
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.stack : error}\n`);
    process.exitCode = 1;
  }
  process.send?.(process.exitCode ?? 0);
});
