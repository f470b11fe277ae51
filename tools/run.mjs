/** `node tools/run.mjs FILE [ARGS…]` runs a development script on a recent enough Node, with dist/ up to date. */
import './scratch-home.mjs';
import { ensureBuilt } from '../bin/build/stamp.mjs';
import { execNode } from '../bin/runtime.mjs';

// Tests build only when they need to. See src/lib/built-path.ts.
if (!process.argv[2]?.endsWith('vitest.mjs')) ensureBuilt();
await execNode(process.argv.slice(2));
