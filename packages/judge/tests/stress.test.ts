import { describe, expect, it } from 'vitest';
import { formatVerdict } from '../src/explain/report.ts';
import { judgeDesign } from '../src/judge.ts';
import { getFollowUp, type Specification } from '../src/problem/specification.ts';
import { stressDesign } from '../src/stress/index.ts';
import { addNextQuestion } from '../src/stress/next-question.ts';
import { parseTraffic } from '../src/stress/report.ts';
import { formatUtilization } from '../src/units/rounding.ts';
import { createUnjudgedVerdict } from '../src/verdict/index.ts';

const PROBLEM: Specification = {
  simplifications: [],
  fields: { id: { distinct: 1e9, days: 365 } },
  operations: { put: { description: '', fields: ['id'], p99Ms: 10 } },
  calls: {
    notify: {
      party: 'mailer',
      description: '',
      fields: ['id'],
      deduplicates: 'always',
      medianMs: 2,
      p99Ms: 2,
      limitPerSecond: 2000,
    },
  },
  scenarios: [],
  traffic: [{ name: 'puts', perSecond: 1000, clients: [['A', 'put']] }],
  peakToAverage: 1,
  faults: [],
  monthlyBudget: Infinity,
  notJudged: [],
  hints: [],
};

const storeIn = (store: string) =>
  `db: ${store}\ntable rows in db, key (id)\non put:\n  insert into rows (:id) on conflict do nothing`;
const QUEUED_CALL = 'on put:\n  return ok\n  send to jobs\non message in jobs:\n  call notify';

const stress = (text: string, traffic: number, ...killed: string[]) =>
  stressDesign(PROBLEM, text, { traffic, killed });
const findComponent = (result: ReturnType<typeof stress>, name: string) =>
  result.components.find((component) => component.name === name)!;

describe('more traffic', () => {
  // A write takes 0.5 ms of CPU, so two cores do 4,000 per second.
  const DESIGN = storeIn('postgres, 2 vCPUs');

  it('first slows an operation down, and then makes it fail', () => {
    expect([1, 3.95, 4.1].map((traffic) => stress(DESIGN, traffic).flows[0]!.status)).toEqual([
      'ok',
      'slow',
      'failing',
    ]);
    expect(stress(DESIGN, 3.95).flows[0]!.cause).toBe('It queues at the CPU of `db`, which is at 99%.');
  });

  it('grows a backlog by what arrives less what is served', () => {
    const result = stress(DESIGN, 10);
    expect(result.headline).toBe('At 10x the peak, `put` fails. The bottleneck is the CPU of `db`, at 250%.');
    expect(result).toMatchObject({
      bottleneck: 'db',
      overloads: [{ utilization: 2.5, backlogPerSecond: 6000 }],
    });
  });

  it('leaves a service at the size that it has at the peak', () => {
    expect(findComponent(stress(storeIn('dynamodb'), 100), 'api')).toMatchObject({
      description: 'service, 3 instances',
      utilization: expect.closeTo(100_000 / 24_000),
    });
  });

  it('raises only the prices that are per request', () => {
    const getCosts = (text: string, name: string) =>
      [1, 100].map((traffic) => findComponent(stress(text, traffic), name).monthlyCost);
    const [serverAtPeak, serverUnderStress] = getCosts(DESIGN, 'db');
    expect(serverUnderStress).toBe(serverAtPeak);
    const [requestsAtPeak, requestsUnderStress] = getCosts(storeIn('dynamodb'), 'db');
    expect(requestsUnderStress).toBeGreaterThan(90 * requestsAtPeak!);
  });

  it('fails the writes to a store that is full, which has no backlog', () => {
    const { flows, overloads } = stress(storeIn('redis, 1 GB'), 1);
    expect(flows).toMatchObject([{ status: 'failing', cause: 'The memory of `db` is full.' }]);
    expect(overloads).toMatchObject([{ backlogPerSecond: null }]);
  });

  it('keeps a backlog of background work away from the replies', () => {
    const result = stress(QUEUED_CALL, 3);
    expect(result.flows.map(({ status }) => status)).toEqual(['ok', 'behind']);
    expect(result.overloads).toMatchObject([{ component: 'mailer', backlogPerSecond: expect.closeTo(1000) }]);
  });
});

describe('a kill', () => {
  it.each([
    ['postgres', 'failing', /is down, because no other server has its rows/],
    ['postgres, standby', 'ok', /survives.*standby takes over/],
    ['redis, 400 GB, 1 replica', 'ok', /survives.*other copies/],
    ['dynamodb', 'ok', /survives.*three Availability Zones/],
  ])('of %s leaves the operation %s, and says why', (store, status, explanation) => {
    const result = stress(storeIn(store), 1, 'DB');
    expect(result.flows[0]!.status).toBe(status);
    expect(findComponent(result, 'db').killOutcome).toMatch(explanation);
  });

  it('takes one instance from a service, which is still paid for', () => {
    const [before, after] = [[], ['api']].map((killed) =>
      findComponent(stress(QUEUED_CALL, 1, ...killed), 'api'),
    );
    expect(after!.utilization).toBeCloseTo(1.5 * before!.utilization!);
    expect(after!.monthlyCost).toBe(before!.monthlyCost);
  });

  it('stops a service that has one instance', () => {
    const result = stress(`api: service, 1 instance\n${storeIn('dynamodb')}`, 1, 'api');
    expect(findComponent(result, 'api')).toMatchObject({ isDown: true, utilization: null });
    expect(
      findComponent(stress(`api: service, 1 instance\n${QUEUED_CALL}`, 1, 'api'), 'worker').utilization,
    ).toBe(0);
    expect(result.flows[0]!.status).toBe('failing');
  });

  it.each([
    ['on put:\n  call notify', ['failing']],
    ['on put:\n  call notify else return ok', ['ok']],
    [QUEUED_CALL, ['ok', 'behind']],
  ])('of a third party stops only what must wait for it', (text, statuses) => {
    expect(stress(text, 1, 'mailer').flows.map(({ status }) => status)).toEqual(statuses);
  });
});

describe('bad input', () => {
  it.each(['', 'lots', '0', '-3', '101x', '1e3', '10 servers', 'Infinity'])(
    'is refused as the traffic: %j',
    (text) => expect(() => parseTraffic(text)).toThrow('from 1x to 100x'),
  );

  it.each(['2.5', '2,5x', 'x2.5', '2.5 times', 'two and a half times'])('does not include %j', (text) =>
    expect(parseTraffic(text)).toBe(2.5),
  );

  it('is refused with what would be accepted', () => {
    expect(() => stress(QUEUED_CALL, Number.NaN)).toThrow('from 1x to 100x');
    expect(() => stress(QUEUED_CALL, 1, 'db')).toThrow('You can kill `api`, `worker`, `jobs`, or `mailer`.');
    expect(() => stress('nonsense', 1)).toThrow(/without mistakes\. Line 1:/);
  });
});

it('never rounds a utilization across 100%', () => {
  expect([0.004, 0.998, 1, 1.002, 12.34].map(formatUtilization)).toEqual([
    '<1%',
    '99%',
    '100%',
    '101%',
    '1,200%',
  ]);
});

describe('the next question', () => {
  const IN_DYNAMODB = storeIn('dynamodb');
  const ask = (text: string, specification = PROBLEM, listed: string[] = []) =>
    addNextQuestion(
      specification,
      judgeDesign(specification, text),
      listed.map((one) => ({ text: one })),
    );

  it('asks for more traffic than the design can carry', () => {
    expect(formatVerdict(ask(QUEUED_CALL))).toContain(
      '`mailer` saturates first, at about 2 times the peak.\n\nNext question: What would you change to carry 3 times the peak?',
    );
  });

  it('looks past a service that the judge sized, and asks about the bill if nothing else saturates', () => {
    const verdict = ask(IN_DYNAMODB);
    expect(verdict.headroom).toMatchObject({ limitedBy: '`api`', next: null });
    expect(verdict.nextQuestion?.text).toContain('What would cost the most');
  });

  it('prices the cheapest listed design as a verdict would', () => {
    const cheapest = storeIn('postgres, 2 vCPUs');
    expect(ask(IN_DYNAMODB, PROBLEM, [storeIn('postgres, 64 vCPUs'), cheapest]).lowestListedCost).toBe(
      judgeDesign(PROBLEM, cheapest).monthlyCost,
    );
    expect(ask(IN_DYNAMODB)).not.toHaveProperty('lowestListedCost');
  });

  it('adds nothing to a rejection', () => {
    const tooPoor = { ...PROBLEM, monthlyBudget: 1 };
    expect(ask(IN_DYNAMODB, tooPoor, [IN_DYNAMODB])).toEqual(judgeDesign(tooPoor, IN_DYNAMODB));
  });

  it.each([
    ['judged', undefined, 0, undefined],
    ['not judged', undefined, 0, { coverage: 'not judged' }],
    ['partly judged', undefined, 1, { coverage: 'partly judged' }],
    ['judged', 'first', 0, { coverage: 'not judged', followUp: 1 }],
    ['judged', 'first', 1, undefined],
    ['partly judged', 'first', 1, undefined],
    ['partly judged', 'first', 2, undefined],
  ] as const)('handles a central one that is %s in %s, in part %i', (coverage, followUp, part, expected) => {
    const original: Specification = {
      ...PROBLEM,
      deepDives: [
        { question: 'Other?', coverage: 'not judged' },
        { question: 'Central?', isCentral: true, coverage, followUp },
      ],
      followUps: ['first', 'second'].map((name) => ({ name, change: '' })),
    };
    const accepted = { ...createUnjudgedVerdict('', []), verdict: 'accepted' } as const;
    expect(addNextQuestion(getFollowUp(original, part) ?? original, accepted).nextQuestion).toEqual(
      expected && { text: 'Central?', ...expected },
    );
  });
});
