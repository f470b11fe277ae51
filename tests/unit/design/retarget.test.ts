import { describe, expect, it } from 'vitest';
import { retargetDesign } from '../../../src/design/edit/retarget.ts';
import { loadDesignLibrary } from '../../../src/design/examples/library.ts';
import type { Design } from '../../../src/design/model/design.ts';
import { formatDesign } from '../../../src/design/text/format.ts';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { sumPeakRates } from '../../../src/design/verdict/changing-traffic.ts';

function parseStrictly(text: string): Design {
  const { design, diagnostics } = parseDesign(text);
  expect(diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  return design!;
}

/** Builds a small design with one client for each description of traffic. */
const buildDesign = (traffic: readonly string[], rest = '') =>
  parseStrictly(
    [
      ...traffic.map((one, i) => `c${i}: client, ${one}; c${i} -> api`),
      'api: service; db: database; api -> db',
      rest,
    ].join('\n'),
  );

/** Returns the design as the lab receives it, which is after formatting and parsing. */
function retarget(design: Design, reference: Design) {
  const result = retargetDesign(design, reference, sumPeakRates(reference));
  const text = formatDesign(result.design);
  return {
    design: parseStrictly(text),
    wasLoadRaised: result.wasLoadRaised,
    traffic: [...text.matchAll(/: client, (.*)/g)].map(([, one]) => one),
  };
}

describe('the load', () => {
  const steady = buildDesign(['20,000/s']);

  it.each([
    ['100/s', '20,000/s'],
    ['1M DAU', '20,000/s'],
    ['1M DAU, 20 requests per user per day, 90% reads', '20,000/s, 90% reads'],
    ['900 reads/s, 100 writes/s', '20,000/s, 90% reads'],
    ['900 reads/s', '20,000/s, 100% reads'],
    ['100/s, write-only, timeout 2 s', '20,000/s, timeout 2 s, 0% reads'],
    ['1,000/s, peak 3x', '20,000/s'],
    ['peak 5,000/s', '20,000/s'],
    ['1,000/s, spike to 5x', '20,000/s'],
    ['100/s, spike to 20,000/s at 20 s for 1 s', '20,000/s'],
    ['100/s, ramps to 20,000/s', '20,000/s'],
  ])('of `%s` is raised to `%s`', (stated, raised) => {
    expect(retarget(buildDesign([stated]), steady)).toMatchObject({ wasLoadRaised: true, traffic: [raised] });
  });

  it.each(['20,000/s', '50,000/s', '200M DAU', '7,000/s, peak 3x', '19,000 reads/s, 1,000 writes/s'])(
    'of `%s` is kept',
    (stated) => {
      const design = buildDesign([stated]);
      const result = retarget(design, steady);
      expect(result.wasLoadRaised).toBe(false);
      expect(sumPeakRates(result.design)).toBe(sumPeakRates(design));
    },
  );

  it('is divided among the clients in the proportions of their peaks', () => {
    expect(retarget(buildDesign(['100/s, peak 3x', '100/s']), steady).traffic).toEqual([
      '15,000/s',
      '5,000/s',
    ]);
  });

  it.each([
    ['600/s', '600/s, spike to 100x at 10 s for 5 s'],
    ['600/s, spike to 100x at 10 s for 1 s', '600/s, spike to 100x at 10 s for 5 s'],
    ['400/s', 'burst:80:15:5'],
  ])('of `%s` becomes the reference’s `%s` instead of a sustained peak', (stated, expected) => {
    expect(retarget(buildDesign([stated]), buildDesign([expected])).traffic).toEqual([expected]);
  });
});

describe('the SLOs', () => {
  const reference = buildDesign(
    ['100/s'],
    'jobs: queue; worker: service; api -> jobs -> worker; p99 < 100 ms; message age < 1 min',
  );
  const listTargets = (rest: string) => retarget(buildDesign(['100/s'], rest), reference).design.targets;

  it('replace those of the design', () => {
    expect(listTargets('p99 < 1 min; availability 50%')).toMatchObject([{ kind: 'latency', ms: 100 }]);
  });

  it('include the message age only if the design has a message broker', () => {
    expect(listTargets('events: kafka; sink: service; api -> events -> sink')).toMatchObject([
      { kind: 'latency' },
      { kind: 'message-age' },
    ]);
  });
});

describe.each(loadDesignLibrary().references)('$id', ({ working, peakRate }) => {
  const hasLatencyOrAvailabilitySlo = ({ targets }: Design) =>
    targets.some(({ kind }) => kind === 'latency' || kind === 'availability');

  it('leaves the load of its own working design alone and keeps an SLO', () => {
    const { design, wasLoadRaised } = retarget(working.design, working.design);
    expect([wasLoadRaised, sumPeakRates(design)]).toEqual([false, peakRate]);
    expect(hasLatencyOrAvailabilitySlo(design)).toBe(true);
  });

  it('raises an unrelated design to its peak and gives it an SLO', () => {
    const { design } = retarget(buildDesign(['1/s', '2/s']), working.design);
    expect(sumPeakRates(design) / peakRate).toBeCloseTo(1, 2);
    expect(hasLatencyOrAvailabilitySlo(design)).toBe(true);
  });
});
