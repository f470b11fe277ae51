/** The entry point behind bin/quorum.mjs. `quorum start` continues in src/cli/start.ts and then src/app/index.ts. */
import { runCliProgram } from './cli/command-line.ts';
import { createCliProgram } from './cli/program.ts';
import { loadSettingsFile } from './cli/settings-file.ts';
import { toSourceFrame } from './infra/ops/source-frames.ts';

// Node prints the stack of an uncaught error after this, with positions in the bundle unless they are translated.
process.on('uncaughtExceptionMonitor', (error) => {
  if (error instanceof Error) error.stack = error.stack?.split('\n').map(toSourceFrame).join('\n');
});

const args = process.argv.slice(2);
const program = createCliProgram(args).hook('preAction', () => loadSettingsFile());
await runCliProgram(program, args.length > 0 ? args : ['--help']);
