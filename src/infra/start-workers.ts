import { execFile } from 'node:child_process';
import { statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { getBuiltPath } from '../lib/built-path.ts';
import { diskCache } from './disk-cache.ts';
import { configureFonts, getFontFiles } from './render/fonts.ts';
import { createWorkerPool, type WorkerPool, type WorkerPoolLimits } from './workers/pool.ts';

/**
 * Starts the worker pool that runs the jobs registered in `app/compute-worker.ts`. Call it in the main thread before
 * anything is rendered, because the fonts must be configured before the first thread starts.
 */
export function startWorkers(limits: WorkerPoolLimits = {}): WorkerPool {
  configureFonts();
  return createWorkerPool({
    ...limits,
    workerFile: getBuiltPath('bundle/src/app/compute-worker.js'),
  });
}

/**
 * Proves that text renders in the bundled fonts, and fills the font cache. A child process does the rendering, because
 * the image libraries cannot be unloaded from this one.
 *
 * @throws Error if the libraries don't load or the text looks wrong.
 */
export function checkImageRendering(): Promise<void> {
  configureFonts();
  const script = getBuiltPath('bundle/src/infra/render/font-check-worker.js');
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [script], (error, reason) => {
      if (error)
        reject(
          new Error(reason || 'Diagrams cannot be rendered because the test process crashed.', {
            cause: error,
          }),
        );
      else resolve();
    });
  });
}

/** Like `checkImageRendering`, but it skips the check if that has passed with the same build, fonts and image library. */
export async function checkImageRenderingOnce(): Promise<void> {
  const files = [
    configureFonts(),
    ...Object.values(getFontFiles()),
    createRequire(import.meta.url).resolve('sharp'),
  ];
  const versions = files.map((file) => [file, statSync(file, { throwIfNoEntry: false })?.ctimeMs]);
  if (diskCache.get('font check', versions)) return;
  await checkImageRendering();
  diskCache.set('font check', versions, true);
}
