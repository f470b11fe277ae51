/**
 * Importing this gives every `quorum` that this process starts a home folder other than the clone, so that tests,
 * benchmarks and tools never read a developer's `.env` or touch their data.
 */
import { join } from 'node:path';
import { PROJECT_ROOT } from '../bin/runtime.mjs';

process.env.QUORUM_HOME = join(PROJECT_ROOT, 'node_modules/.cache/quorum-home');
