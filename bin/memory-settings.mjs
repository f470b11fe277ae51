/** The memory and compiler settings that can be chosen only when a process starts. The launcher and the load tests share them. */
import { findNode } from './runtime.mjs';

/**
 * Environment variables for glibc's malloc. Without them, a server that renders images all day keeps about 150 MB of
 * freed buffers in its threads' heaps.
 */
export const MALLOC_SETTINGS = {
  MALLOC_ARENA_MAX: '2',
  // A block of this size can get its own mapping, which the system takes back when it is freed. With 128 KB, worker
  // threads leave about 10 MB more in gaps of the heaps when they exit.
  MALLOC_MMAP_THRESHOLD_: '32768',
  MALLOC_TRIM_THRESHOLD_: '131072',
};

/**
 * By default, V8 lets the heap grow by 10 to 300% beyond what survived the last full garbage collection. Image buffers are
 * freed only by a collection, and malloc retains its peak usage, so every long gap would raise a server's memory use
 * permanently. Setting this at run time instead would make V8 reject the code that Node has cached.
 */
const HEAP_GROWTH_FLAG = '--heap-growing-percent=40';

/**
 * A server keeps about 45 MB of what it loads, so full collections below this size only slow its start, by about 5%.
 * With 64, it would skip the last one too, but hold 7 MB more.
 */
const INITIAL_HEAP_FLAG = '--initial-old-space-size=40';

/**
 * Each new design brings new shapes of object, so V8 keeps discarding the judge's optimized code, and TurboFan takes
 * nearly a third of a verdict's CPU time to rebuild it. With these flags, it waits ten times as long and inlines less,
 * which saves a fifth and doesn't slow the simulator. They rely on Maglev, the tier below it, and Node refuses to start
 * with a flag that V8 has dropped, so they apply only to the version on which they were measured.
 */
export function listCompilerFlags() {
  // A clone replaces an old Node with the version 24 that it installs.
  const isNode24 = process.versions.node.startsWith('24.') || findNode() !== process.execPath;
  return isNode24
    ? ['--invocation-count-for-turbofan=30000', '--max-inlined-bytecode-size-cumulative=200']
    : [];
}

/**
 * Returns Node's flags for a subcommand of `quorum`. `--max-semi-space-size` sizes the young generation of every
 * thread, and overrides a worker's own `maxYoungGenerationSizeMb`.
 */
export function getMemoryFlags(subcommand) {
  // A small young generation keeps each thread's memory use low. src/infra/workers/memory.ts calls `gc` after a burst.
  if (subcommand === 'start' || subcommand === 'mcp')
    return [
      HEAP_GROWTH_FLAG,
      INITIAL_HEAP_FLAG,
      '--max-semi-space-size=4',
      '--expose-gc',
      ...listCompilerFlags(),
    ];
  // Grading allocates so fast that it takes 75% more CPU time with the server's size.
  if (subcommand === 'grade') return [HEAP_GROWTH_FLAG, '--max-semi-space-size=16'];
  const isSmallContainer = process.constrainedMemory() > 0 && process.constrainedMemory() < 800 * 2 ** 20;
  if (!isSmallContainer) return [];
  // V8's default heap limit is then too low for a race search, which `design` runs in its main thread.
  return subcommand === 'design' ? [HEAP_GROWTH_FLAG, '--max-old-space-size=400'] : [HEAP_GROWTH_FLAG];
}
