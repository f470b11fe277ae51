/** The drills of the estimation lesson. Each one picks random figures and computes its answer from them. */

import { createRandomStream, type GeneratedQuestion, pickRandom } from '@quorum/sim';
import { requireDefined, SECONDS_PER_DAY } from '@quorum/util';
import type { QuestionLevel } from './kind.ts';

interface EstimationDrill {
  readonly id: string;
  readonly level: QuestionLevel;
  readonly unit: string;
  /** `steps` is the arithmetic that leads to `value`, and `tip` is what to remember from it. */
  create(pick: (...values: number[]) => number): {
    prompt: string;
    value: number;
    steps: string;
    tip: string;
  };
}

/** Drills use their lesson's id in place of a scenario id, which links them to the lesson. */
export const ESTIMATION_LESSON_ID = 'estimation';
/** This accepts the usual shortcuts, such as 100,000 seconds per day or 400 days per year. */
const TOLERANCE_PERCENT = 20;

const formatNumber = (value: number): string =>
  value.toLocaleString('en-US', { maximumSignificantDigits: 3 });

export const ESTIMATION_DRILLS: readonly EstimationDrill[] = [
  {
    id: 'peak-rate',
    level: 2,
    unit: 'requests/s',
    create(pick) {
      const [users, requests, peak] = [pick(2, 5, 10, 30, 80, 200), pick(4, 10, 25, 60), pick(2, 3, 5)];
      return {
        prompt: `An app has ${users} million daily active users, who each make ${requests} requests per day. Peak traffic is ${peak} times the average. About how many requests per second arrive at peak?`,
        value: (users * 1e6 * requests * peak) / SECONDS_PER_DAY,
        steps: `${users} million × ${requests} ÷ 86,400 seconds × ${peak}`,
        tip: 'A million requests per day is about 12 per second.',
      };
    },
  },
  {
    id: 'storage',
    level: 3,
    unit: 'TB',
    create(pick) {
      const [records, kilobytes, years] = [pick(3, 10, 40, 150), pick(2, 5, 20), pick(2, 3, 5, 7)];
      return {
        prompt: `A service writes ${records} million records of ${kilobytes} KB per day and keeps three copies of each for ${years} years. About how many terabytes does it need?`,
        value: (records * kilobytes * 365 * years * 3) / 1000,
        steps: `${records} million × ${kilobytes} KB × 365 days × ${years} years × 3 copies`,
        tip: 'A million kilobytes is a gigabyte.',
      };
    },
  },
  {
    id: 'bandwidth',
    level: 2,
    unit: 'Gbps',
    create(pick) {
      const [rate, kilobytes] = [pick(2000, 5000, 12_000, 40_000, 90_000), pick(50, 150, 400, 800)];
      return {
        prompt: `A service sends ${formatNumber(rate)} images per second, and each is ${kilobytes} KB. About how many gigabits per second is that?`,
        value: (rate * kilobytes * 8) / 1e6,
        steps: `${formatNumber(rate)} per second × ${kilobytes} KB × 8 bits per byte`,
        tip: 'Files are measured in bytes, but networks are rated in bits.',
      };
    },
  },
  {
    id: 'cache-memory',
    level: 2,
    unit: 'GB',
    create(pick) {
      const [items, kilobytes, percent] = [pick(20, 50, 300, 800), pick(2, 4, 10), pick(5, 10, 20)];
      return {
        prompt: `A catalog has ${items} million items of ${kilobytes} KB each. You cache the most popular ${percent}%, and the cache's overhead adds 50% to each entry. About how many gigabytes of memory do you need?`,
        value: items * kilobytes * (percent / 100) * 1.5,
        steps: `${items} million × ${percent}% × ${kilobytes} KB × 1.5`,
        tip: 'Size a cache for the working set, not for all of the data.',
      };
    },
  },
  {
    id: 'servers',
    level: 3,
    unit: 'servers',
    create(pick) {
      const [rate, cpuMs, cores] = [pick(24_000, 60_000, 120_000), pick(10, 20, 40), pick(4, 8, 16)];
      return {
        prompt: `At peak, a service gets ${formatNumber(rate)} requests per second, and each takes ${cpuMs} ms of CPU time. About how many ${cores}-core servers keep utilization at 50%?`,
        value: (rate * cpuMs) / 1000 / 0.5 / cores,
        steps: `${formatNumber(rate)} per second × ${cpuMs / 1000} seconds ÷ 50% ÷ ${cores} cores`,
        tip: 'The request rate times the CPU time per request is the number of busy cores.',
      };
    },
  },
];

/** The same seed always gives the same question. Returns `undefined` if there is no such drill. */
export function generateEstimationQuestion(id: string, seed: number): GeneratedQuestion | undefined {
  const drill = ESTIMATION_DRILLS.find((candidate) => candidate.id === id);
  if (drill === undefined) return undefined;
  const random = createRandomStream(seed, `estimation ${id}`);
  const { prompt, value, steps, tip } = drill.create((...values) =>
    requireDefined(pickRandom(values, random), 'a figure for the drill'),
  );
  const result = `${formatNumber(value)} ${drill.unit}`;
  return {
    topic: 'design',
    level: drill.level,
    prompt,
    choices: [],
    answer: `${result} ± ${TOLERANCE_PERCENT}%`,
    explanation: `${steps} ≈ **${result}**. ${tip}`,
    sources: ['Bentley, Programming Pearls, 2nd edition, Column 7: The Back of the Envelope'],
  };
}
