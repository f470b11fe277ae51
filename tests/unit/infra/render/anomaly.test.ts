import { checkTransactions, type IsolationLevel } from '@quorum/sim/checkers';
import { parseTransactions } from '@quorum/sim/testing';
import { describe, expect, it } from 'vitest';
import { layoutTransactionAnomaly } from '../../../../src/infra/render/anomaly.ts';
import { MAX_DIAGRAM_HEIGHT_PX } from '../../../../src/infra/render/timeline/frame.ts';

function layoutFirstAnomaly(lines: string[], isolation: IsolationLevel) {
  const { anomalies } = checkTransactions(parseTransactions(...lines), {
    model: 'rw-register',
    isolation: 'serializable',
  });
  const layout = layoutTransactionAnomaly(anomalies[0]!, { isolation });
  return { ...layout, texts: [...layout.texts, ...layout.overlayTexts].map(({ text }) => text) };
}

describe('layoutTransactionAnomaly', () => {
  it('shows the name, the verdict, the operations and each labeled dependency', () => {
    expect(layoutFirstAnomaly(['x? y=1', 'y? x=1'], 'snapshot-isolation').texts).toEqual(
      expect.arrayContaining([
        'Write skew (G2-item)',
        'allowed by snapshot-isolation',
        'write y = 1',
        '1. rw x',
        '2. rw y',
      ]),
    );
  });

  it('draws an anomaly that is not a cycle without arrows', () => {
    const { links, texts } = layoutFirstAnomaly(['x=1 fail', 'x?1'], 'read-committed');
    expect(links).toEqual([]);
    expect(texts).toEqual(expect.arrayContaining(['violates read-committed', 'aborted · process 0']));
  });

  it('abbreviates long cycles and long transactions', () => {
    const lines = Array.from({ length: 30 }, (_, i) => `${'z? '.repeat(20)} k${i}=1 k${(i + 1) % 30}?1`);
    const { height, texts } = layoutFirstAnomaly(lines, 'serializable');
    expect(height).toBeLessThan(MAX_DIAGRAM_HEIGHT_PX);
    expect(texts).toEqual(expect.arrayContaining(['through 24 more', 'and 20 other operations']));
  });
});
