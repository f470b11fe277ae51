import type { Rule, Scenario, Script, Specification } from '@quorum/judge/problem';
import { succeeds } from '@quorum/judge/problem';

const LAG_SECONDS = 30;

const POLLS = { poll_canary: 'The canary', poll_fleet: 'The rest of the fleet' } as const;
const CANARY = 'The canary ends up with the highest released version that has not failed.';
const FLEET = 'The rest of the fleet ends up with the highest promoted version that has not failed.';
const FRESH = `Polls reflect a release, a promotion or a failure within ${LAG_SECONDS} seconds.`;
const SUCCEEDS = 'Every request is acknowledged, even one that is late or repeated.';

/** Returns a request about one version. The history has its reply under a name such as `fail 2`. */
const createRequest = (operation: string) => (version: number) => ({
  operation,
  as: `${operation} ${version}`,
  fields: { version, artifact: `artifact-${version}` },
});
const release = createRequest('release');
const promote = createRequest('promote');
const fail = createRequest('fail');

type Change = ReturnType<typeof release>;
const ship = (version: number): Change[] => [release(version), promote(version)];

interface Rollout {
  readonly title: string;
  /** What has happened since version 1 reached the whole fleet. */
  readonly before?: readonly Change[];
  /** The requests of A and, at the same time, those of B. */
  readonly changes: readonly (readonly Change[])[];
  /** The versions that hosts must be given once every change has been acknowledged. */
  readonly canary: number;
  readonly fleet: number;
}

/** With `withinSeconds`, the scenario checks how soon hosts learn of the changes instead of where they end up. */
function createScenario(
  { title, before = [], changes, canary, fleet }: Rollout,
  requirement?: string,
  withinSeconds?: number,
): Scenario {
  const clients = changes.map((requests, index) => ({ client: index ? 'B' : 'A', requests }) as const);
  const returnsVersion = (poll: keyof typeof POLLS, version: number, standard: string): Rule => ({
    requirement: requirement ?? standard,
    holds: withinSeconds ? 'normally' : 'always',
    checked: 'at the end',
    findViolation(history) {
      const artifacts = history.listValues('C', poll).filter((one) => String(one).startsWith('artifact-'));
      const actual = artifacts.join(' and ') || 'nothing';
      return (
        clients.every(({ client, requests }) => requests.every(({ as }) => history.isOk(client, as))) &&
        actual !== `artifact-${version}` &&
        `${POLLS[poll]} should run artifact-${version}, but it is told to run ${actual}.`
      );
    },
  });
  const firstPolls = Object.keys(POLLS).map((operation) => ({ operation, as: `first ${operation}` }));
  return {
    title,
    shared: ['service'],
    before: [['C', ...ship(1), ...before, ...firstPolls]],
    clients: clients.map(({ client, requests }): Script => [client, ...requests]),
    ...(withinSeconds && { withinSeconds }),
    later: [['C', 'poll_canary', 'poll_fleet']],
    rules: [
      ...clients.map(({ client, requests }) =>
        succeeds(
          [client],
          requests.map(({ as }) => as),
          SUCCEEDS,
        ),
      ),
      returnsVersion('poll_canary', canary, CANARY),
      returnsVersion('poll_fleet', fleet, FLEET),
    ],
  };
}

const ofAnotherService = (change: Change) => ({
  ...change,
  as: `${change.as} of another service`,
  fields: { ...change.fields, service: 'service-2', artifact: 'artifact-of-another-service' },
});

const singleChanges: Rollout[] = [
  { title: 'Version 2 is released.', changes: [[release(2)]], canary: 2, fleet: 1 },
  { title: 'Version 2 is promoted.', before: [release(2)], changes: [[promote(2)]], canary: 2, fleet: 2 },
  {
    title: 'Version 2 fails after its promotion.',
    before: ship(2),
    changes: [[fail(2)]],
    canary: 1,
    fleet: 1,
  },
];

const rollouts: Rollout[] = [
  ...singleChanges,
  {
    title: 'Version 2 is released, and fails on the canary.',
    changes: [[release(2), fail(2)]],
    canary: 1,
    fleet: 1,
  },
  {
    title: 'The builds of versions 2 and 3 finish at the same time.',
    changes: [[release(2)], [release(3)]],
    canary: 3,
    fleet: 1,
  },
  {
    title: 'An alarm fails version 2 just as it is being promoted.',
    before: [release(2)],
    changes: [[promote(2)], [fail(2)]],
    canary: 1,
    fleet: 1,
  },
  {
    title: 'Version 3 is released just as version 2 is being promoted.',
    before: [release(2)],
    changes: [[promote(2)], [release(3)]],
    canary: 3,
    fleet: 2,
  },
  {
    title: 'The promotion of version 2 is delayed, and meets that of version 3.',
    before: [release(2), release(3)],
    changes: [[promote(2)], [promote(3)]],
    canary: 3,
    fleet: 3,
  },
  {
    title: 'Versions 2 and 3 have both been promoted, and both fail.',
    before: [...ship(2), ...ship(3)],
    changes: [[fail(2)], [fail(3)]],
    canary: 1,
    fleet: 1,
  },
  {
    title: 'Version 2 fails, and version 3 is released to fix it.',
    before: [release(2)],
    changes: [[fail(2), release(3)]],
    canary: 3,
    fleet: 1,
  },
  {
    title: 'Versions 3, 4 and 5 have failed when the slow build of version 2 finishes.',
    before: [3, 4, 5].flatMap((version) => [release(version), fail(version)]),
    changes: [[release(2)]],
    canary: 2,
    fleet: 1,
  },
  {
    title: 'Version 2 has failed, and its release and its promotion arrive again.',
    before: [...ship(2), fail(2)],
    changes: [ship(2)],
    canary: 1,
    fleet: 1,
  },
  {
    title: 'Version 3 reverts version 2, so it has the same artifact as version 1.',
    before: ship(2),
    changes: [[{ ...release(3), fields: { version: 3, artifact: 'artifact-1' } }]],
    canary: 1,
    fleet: 2,
  },
  {
    title: 'Another service promotes its version 2, and its version 1 fails.',
    before: [release(2), ...ship(1).map(ofAnotherService)],
    changes: [[...ship(2), fail(1)].map(ofAnotherService)],
    canary: 2,
    fleet: 1,
  },
  {
    title: 'Version 2 is released when another service is already at version 3.',
    before: [...ship(2), ...ship(3)].map(ofAnotherService),
    changes: [[release(2)]],
    canary: 2,
    fleet: 1,
  },
];

const scenarios = [
  ...singleChanges.map((rollout) => createScenario(rollout, FRESH, LAG_SECONDS)),
  ...rollouts.map((rollout) => createScenario(rollout)),
];

const lateAlarm = {
  title: 'Version 3 is already on the canary when version 2 fails.',
  before: [...ship(2), release(3)],
  changes: [[fail(2)]],
  fleet: 1,
};

const polls = { before: [['A', 'release', 'promote']], hottest: { service: 0.1 } } as const;

export default {
  simplifications: [
    'You design the record of what each host should run. The builds, the alarms and the agents on the hosts exist already.',
    'A rollout has two waves: the canary, and the rest of the fleet. We assume that 5% of the hosts are canaries.',
    'Each of 100,000 hosts polls every 10 seconds. There are 2,000 services, and the largest has a tenth of the hosts.',
    'Requests can arrive late or twice, but a version is promoted or fails only after its release was acknowledged.',
  ],
  fields: {
    service: { distinct: 2000, has: { version: 900 } },
    version: {
      description: 'A number that rises with every commit to the service.',
      distinct: 900,
      bytes: 8,
      value: 1,
    },
    artifact: {
      description: 'The digest of what was built from that version. A revert can repeat an earlier one.',
      distinct: 1.8e6,
      bytes: 64,
    },
  },
  operations: {
    release: {
      description: 'A build has passed its tests, and may go to the canary.',
      fields: ['service', 'version', 'artifact'],
    },
    promote: {
      description: 'A version has stayed healthy on the canary, and may go to the rest of the fleet.',
      fields: ['service', 'version'],
    },
    fail: {
      description: 'An alarm reports that a version is bad, before or after its promotion. This is final.',
      fields: ['service', 'version'],
    },
    poll_canary: {
      description: 'Returns the one `:artifact` that a canary host should run.',
      fields: ['service'],
      returns: ['artifact'],
      p99Ms: 1000,
    },
    poll_fleet: {
      description: 'Returns the one `:artifact` that any other host should run.',
      fields: ['service'],
      returns: ['artifact'],
      p99Ms: 1000,
    },
  },
  scenarios: [...scenarios, createScenario({ ...lateAlarm, canary: 3 })],
  steadyReads: ['poll_canary', 'poll_fleet'],
  traffic: [
    { name: 'fleet polls', perSecond: 9500, ...polls, clients: [['A', 'poll_fleet']] },
    { name: 'canary polls', perSecond: 500, ...polls, clients: [['A', 'poll_canary']] },
    { name: 'releases', perSecond: 1, clients: [['A', 'release', 'promote']], deadlineSeconds: LAG_SECONDS },
  ],
  peakToAverage: 1,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 50_000,
  notJudged: [
    'builds and tests',
    'distributing artifacts',
    'further waves and bake times',
    'deciding whether a canary is healthy',
    'compatibility between versions',
  ],
  deepDives: [
    {
      question:
        'A bug gets past the tests. How do you catch it before it reaches most customers, with nobody watching?',
      coverage: 'not judged',
      note: 'The alarms are given.',
    },
    {
      question:
        'An alarm fires just as a release is being promoted to more hosts. How do you make sure that the right version ends up running?',
      coverage: 'judged',
    },
    {
      question: 'How do you roll back 10,000 hosts in ten minutes?',
      coverage: 'partly judged',
      note: 'The polls and their deadline are judged, but not distributing the package.',
    },
    {
      question:
        'A release changes how a service stores its data. How do you ship it so that you can still roll back?',
      coverage: 'not judged',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'A promotion can arrive just after the alarm, and a repeated `release` after both. What must they leave alone?',
    },
    { tests: ['Races'], text: 'Two versions in a row can fail. Is it enough to remember the previous one?' },
    {
      tests: ['Races'],
      text: 'Keep a row for each version, with a status that only moves forward. What a host should run is then a query.',
    },
  ],
  followUps: [
    {
      name: 'later-versions',
      change:
        'Each version contains the commits before it. A failure must now also fail the higher versions that have already been released, but not one that is released afterward.',
      scenarios: [
        ...scenarios,
        createScenario(
          { ...lateAlarm, canary: 1 },
          'A failure also fails the higher versions that have already been released.',
        ),
      ],
      hints: [
        {
          tests: ['Races'],
          text: 'The alarm can be repeated after the fix has been released. How do you recognize the repeat?',
        },
      ],
    },
  ],
} satisfies Specification;
