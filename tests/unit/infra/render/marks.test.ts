import { resolveMarks } from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { buildComparisonView } from '../../../../src/infra/render/timeline/comparison.ts';
import { layoutTimeline } from '../../../../src/infra/render/timeline/layout.ts';
import { buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';
import { createPartitionRun } from '../../../support/simulation/run-fixtures.ts';

const run = createPartitionRun();

describe('numbered marks', () => {
  it('accepts times with a unit', () => {
    expect(resolveMarks(run, ['430 ms', '0.5 s'])).toEqual([{ atUs: 430_000 }, { atUs: 500_000 }]);
  });

  it('matches text in any case, starting at the previous mark', () => {
    const [first, second] = resolveMarks(run, ['NOW LEADER', 'now leader']);
    expect(second!.atUs).toBeGreaterThan(first!.atUs);
    expect(resolveMarks(run, ['430 ms', 'now leader'])[1]).toEqual(second);
  });

  it.each(['no such event', '5 h', ' '])('rejects the mark "%s" by name', (mark) => {
    expect(() => resolveMarks(run, [mark])).toThrow(InvalidInputError);
    expect(() => resolveMarks(run, [mark])).toThrow(`\`${mark}\``);
  });

  it('rejects more than six marks', () => {
    expect(() => resolveMarks(run, new Array(7).fill('1 ms'))).toThrow('at most 6');
  });

  it('zooms in on the marks and puts each on the lane of its node', () => {
    const view = buildTimelineView(run, { marks: ['430 ms', 'now leader'] });
    const [onAxis, onLane] = view.marks!;
    expect(onAxis).toEqual({ atUs: 430_000 });
    expect(view.lanes[onLane!.laneIndex!]!.bars.some((bar) => bar.fromUs === onLane!.atUs)).toBe(true);
    expect(view.fromUs).toBeLessThan(430_000);
    expect(view.toUs).toBeGreaterThan(onLane!.atUs);
    expect(view.toUs - view.fromUs).toBeLessThan(run.durationUs / 2);
  });

  it.each(['0 ms', '430 ms'])('keeps six numbers at %s apart', (mark) => {
    const { overlayTexts } = layoutTimeline(buildTimelineView(run, { marks: new Array(6).fill(mark) }));
    expect(overlayTexts.map(({ text }) => text)).toEqual(['1', '2', '3', '4', '5', '6']);
    for (const [i, a] of overlayTexts.entries())
      for (const b of overlayTexts.slice(0, i)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(38);
  });

  it('marks the first run of a comparison', () => {
    const { runs } = buildComparisonView(run, run, ['430 ms']);
    expect(runs.map(({ marks }) => marks?.length)).toEqual([1, undefined]);
  });
});
