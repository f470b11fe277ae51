/** The Web Worker that tries out a design text. It answers each text with whether the page can afford to show it. */
import { applySuggestedCorrections, STARTER_DESIGN_TEXT } from '../../src/design/browser.ts';
import { reportLoaded } from '../lib/workers.ts';
import { analyzeDesign } from './analysis.ts';
import { MAX_DIAGRAM_SIZE } from './diagram-size.ts';

/** An ordinary design takes a few milliseconds. */
const MAX_READING_MS = 250;

/** Does what the workspace does with a text before anyone touches it. */
function isAffordable(text: string): boolean {
  const startedAt = performance.now();
  const { design: { components = [], calls = [] } = {} } = analyzeDesign(text);
  applySuggestedCorrections(text);
  return (
    performance.now() - startedAt <= MAX_READING_MS &&
    components.length <= MAX_DIAGRAM_SIZE.components &&
    calls.length <= MAX_DIAGRAM_SIZE.calls
  );
}

// Compiling the parser must not count against the first text.
isAffordable(STARTER_DESIGN_TEXT);
addEventListener('message', ({ data }: MessageEvent<string>) => {
  reportLoaded();
  postMessage(isAffordable(data));
});
