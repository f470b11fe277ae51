import { expect, it } from 'vitest';
import { parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';

/** At 100 requests per second, a 730-hour month has 262.8 million requests, so each KB adds 262.8 GB. */
const GB_PER_KB = 262.8;

function runTrial(lines: string) {
  const { design } = parseRunnableDesign(`users: client, exactly 100/s${lines}`);
  return runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds: 10 });
}

/** Returns the billed KB per client request, by the first word of each data transfer price. */
function measureBilledKB(lines: string): Record<string, number> {
  const billed: Record<string, number> = {};
  for (const { description, quantity } of runTrial(lines).cost.lines.filter(({ unit }) => unit === 'GB')) {
    const [word = ''] = description.split(/[ ,]/);
    billed[word] = (billed[word] ?? 0) + quantity / GB_PER_KB;
  }
  return Object.fromEntries(Object.entries(billed).map(([word, kb]) => [word, Number(kb.toPrecision(2))]));
}

const API = 'api: service';
const API_AND_DB = `${API}; db: database; users -> api -> db`;
const VIDEOS = 'videos: S3, objects of 5 MB, 0% writes';

it('bills downloads from a bucket at the tiered internet prices', () => {
  const { cost, targetResults } = runTrial(`; ${VIDEOS}; users -> videos; at most $1,000 per month`);
  // 1,314,000 GB cost 10,240 × $0.09 + 40,960 × $0.085 + 102,400 × $0.07 + 1,160,400 × $0.05, plus $105 for GETs.
  expect(cost.dollars / 69_696).toBeCloseTo(1, 1);
  expect(targetResults[0]?.status).toBe('missed');
});

it.each([
  ['a response of the default size', `; ${API}; users -> api`, { Data: 4 }],
  [
    'a response once, however many proxies it passes',
    '; api: service, responses of 50 KB; gateway: API gateway; lb: load balancer; users -> gateway -> lb -> api',
    { Data: 50 },
  ],
  ['the size that the client states', `, responses of 2 MB; ${API}; users -> api`, { Data: 2000 }],
  ['objects that a service passes on', `; ${VIDEOS}; ${API}; users -> api -> videos`, { Data: 5000 }],
  [
    'only the CDN, at the size of its origin',
    `; ${VIDEOS}; cdn: CDN; users -> cdn -> videos`,
    { CloudFront: 5000 },
  ],
  ['nothing for uploads', '; videos: S3, objects of 5 MB, 100% writes; users -> videos', {}],
  ['nothing within a zone', `; ${API_AND_DB}; zone a: api, db`, { Data: 4 }],
  ['a call between zones', `; ${API_AND_DB}; zone a: api; zone b: db`, { Data: 4, 'Cross-AZ': 4 }],
  ['two thirds of the calls into one zone', `; ${API_AND_DB}; zone b: db`, { Data: 4, 'Cross-AZ': 2.7 }],
  [
    'a call between Regions',
    '; api: service, in Region us-east-1; items: DynamoDB, items of 2 KB, in Region eu-west-1; users -> api -> items',
    { Data: 4, 'Cross-Region': 2 },
  ],
])('bills %s', (_name, lines, expected) => {
  expect(measureBilledKB(lines)).toEqual(expected);
});
