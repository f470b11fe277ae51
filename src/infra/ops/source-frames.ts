/**
 * Translates stack frames from the bundle to the sources. Node's `--enable-source-maps` would do the same, but it keeps
 * every map in every thread's memory, whereas this reads a map when an error needs it.
 */
import { readFileSync } from 'node:fs';
import { SourceMap, type SourceOrigin } from 'node:module';
import { fileURLToPath } from 'node:url';
import { MINUTE_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';

const BUNDLE_POSITION = /(file:\/\/\S+\.js):(\d+):(\d+)/;

/** An error tends to repeat, so its maps are kept for a while. `false` stands for a file without one. */
const sourceMaps = new LRUCache<string, SourceMap | false>({
  max: 20,
  ttl: MINUTE_MS,
  ttlAutopurge: true,
  memoMethod(url) {
    try {
      return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')));
    } catch {
      return false;
    }
  },
});

/** Returns the frame with its position in the source, or unchanged if no source map covers it. */
export const toSourceFrame = (frame: string): string =>
  frame.replace(BUNDLE_POSITION, (position, url: string, line: string, column: string) => {
    const sourceMap = sourceMaps.memo(url);
    const origin: Partial<SourceOrigin> = sourceMap ? sourceMap.findOrigin(Number(line), Number(column)) : {};
    if (origin.fileName === undefined) return position;
    return `${fileURLToPath(new URL(origin.fileName, url))}:${origin.lineNumber}:${origin.columnNumber}`;
  });
