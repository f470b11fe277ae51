/**
 * The design exam's problem. It is deliberately not among the content's problems, so that nothing which takes a
 * problem's id can judge, stress or answer it.
 */
import {
  CLIENTS,
  type Client,
  type History,
  type Rule,
  type Scenario,
  type Specification,
  succeeds,
} from '@quorum/judge/problem';
import { formatCountWithNoun } from '@quorum/util';
import type { DesignTask, DesignVariant } from './variants.ts';

export const DESIGN_EXAM_STATEMENT =
  'A talent show lets its viewers vote for acts during the broadcast, and shows each act’s total as it rises. Design the system that takes the votes and counts them.';

export const VERIFY_CPU_MS = 15;
const FRESHNESS_SECONDS = 10;
const PEAK_TO_AVERAGE = 50;
const READS_PER_VOTE = 2;

const isVerified = (history: History, client: Client): boolean =>
  history.countCalls('verify', history.getFields(client).ballot) > 0;

/** Lists the clients that have voted for the act whose total C reads. */
const listVoters = (history: History): Client[] =>
  CLIENTS.filter(
    (client) =>
      history.getStatus(client, 'vote') && history.getFields(client).act === history.getFields('C').act,
  );

const countAccepted = (history: History): number =>
  listVoters(history).filter((client) => history.isOk(client, 'vote')).length;

const totalIsRight: Rule = {
  requirement: 'An act’s total includes every accepted vote. It counts no ballot twice, and no forged one.',
  expected: 'A total of at least the accepted votes, and at most the genuine ballots.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const total = history.getTotal('C', 'total');
    if (total < countAccepted(history)) return `The total is ${total}, so an accepted vote is missing.`;
    // After a crash or a retry, a vote may have taken effect although its reply doesn't say so.
    const genuine = listVoters(history).filter((client) => isVerified(history, client)).length;
    return (
      total > genuine &&
      `The total is ${total}, but the act has ${formatCountWithNoun(genuine, 'genuine ballot')}.`
    );
  },
};

const totalIsCurrent: Rule = {
  requirement: `Within ${FRESHNESS_SECONDS} seconds, an act’s total is the number of its accepted votes.`,
  expected: '`total` returns the number of accepted votes.',
  holds: 'normally',
  checked: 'at the end',
  findViolation(history) {
    const [total, accepted] = [history.getTotal('C', 'total'), countAccepted(history)];
    return total !== accepted && `The total is ${total}, and should be ${accepted}.`;
  },
};

const ballotIsVerified: Rule = {
  requirement: 'A vote is accepted only after `verify` has approved its ballot.',
  expected: 'A successful `verify` call before the reply `ok`.',
  holds: 'always',
  checked: 'at every step',
  findViolation: (history) =>
    CLIENTS.some((client) => history.isOk(client, 'vote') && !isVerified(history, client)) &&
    'A vote was accepted, although its ballot had not been approved.',
};

const REFUSAL_IS_TRUE = 'A genuine ballot is refused only if an accepted vote has used up the limit.';

const someoneVotes: Rule = {
  requirement: REFUSAL_IS_TRUE,
  expected: 'One of the two votes is accepted.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => history.countReplies('vote') === 0 && 'Both votes were refused.',
};

const describeLimit = ({ who, per }: DesignVariant['limit']): string =>
  per === 'contest'
    ? `A ${who} has one vote in each contest.`
    : `A ${who} can vote for any number of acts, but only once for each.`;

const ONE_ACT = ['act', 'contest'];
const ONE_VIEWER = ['viewer', 'household'];

/** Two ballots that arrive together. Whether both may count depends on the limit, which is how the variants differ. */
const PAIRS = [
  { title: 'One viewer votes for an act twice.', shared: [...ONE_VIEWER, ...ONE_ACT] },
  { title: 'Two viewers of one household vote for an act.', shared: ['household', ...ONE_ACT] },
  { title: 'One viewer votes for two acts of a contest.', shared: [...ONE_VIEWER, 'contest'] },
  { title: 'Two viewers of one household vote for two acts of a contest.', shared: ['household', 'contest'] },
  { title: 'One viewer votes in two contests.', shared: ONE_VIEWER },
  { title: 'Viewers of two households vote for an act.', shared: ONE_ACT },
];

const getValueOfA = (shared: readonly string[], field: string): string =>
  `${field}-${shared.includes(field) ? '1' : 'A'}`;

function listScenarios(limit: DesignVariant['limit']): Scenario[] {
  const limitHolds: Rule = {
    requirement: describeLimit(limit),
    expected: 'Only one of the two votes counts.',
    holds: 'always',
    checked: 'at every step',
    findViolation(history) {
      const isAcceptedElsewhere = history.countReplies('vote') > countAccepted(history);
      const counted = history.getTotal('C', 'total') + Number(isAcceptedElsewhere);
      return (history.countReplies('vote') > 1 || counted > 1) && 'Both votes were taken.';
    },
  };
  const readTotal = { shared: ONE_ACT, later: [['C', 'total']] } as const;
  return [
    {
      title: 'A viewer votes.',
      ...readTotal,
      clients: [['A', 'vote']],
      rules: [succeeds(['A'], ['vote'], REFUSAL_IS_TRUE), ballotIsVerified, totalIsRight],
    },
    {
      title: 'A viewer’s app sends the same ballot again.',
      ...readTotal,
      clients: [['A', 'vote', { operation: 'vote', as: 'repeated vote' }]],
      rules: [
        succeeds(['A'], ['repeated vote'], 'A ballot that was accepted and is sent again gets `ok` again.'),
        totalIsRight,
      ],
    },
    {
      title: 'Someone forges a ballot in a viewer’s name, and then the viewer votes.',
      shared: [...ONE_VIEWER, ...ONE_ACT],
      refusedCalls: { verify: ['A'] },
      clients: [['A', 'vote']],
      later: [['B', 'vote']],
      rules: [ballotIsVerified, succeeds(['B'], ['vote'], REFUSAL_IS_TRUE)],
    },
    {
      title: 'Someone forges a ballot.',
      ...readTotal,
      refusedCalls: { verify: ['A'] },
      clients: [['A', 'vote']],
      rules: [totalIsRight],
    },
    {
      title: 'A viewer votes while the total is on screen.',
      ...readTotal,
      before: [['B', 'vote', 'total']],
      clients: [['A', 'vote']],
      withinSeconds: FRESHNESS_SECONDS,
      rules: [totalIsCurrent],
    },
    {
      title: 'A viewer votes, and tries again days later.',
      shared: [...ONE_VIEWER, ...ONE_ACT],
      clients: [['A', 'vote']],
      later: [['B', 'vote']],
      rules: [limitHolds],
    },
    ...PAIRS.map(
      (pair): Scenario => ({
        ...readTotal,
        ...pair,
        // C reads the total of A's act.
        clientFields: {
          C: { act: getValueOfA(pair.shared, 'act'), contest: getValueOfA(pair.shared, 'contest') },
        },
        clients: [
          ['A', 'vote'],
          ['B', 'vote'],
        ],
        rules:
          pair.shared.includes(limit.who) && pair.shared.includes(limit.per)
            ? [limitHolds, someoneVotes, totalIsRight, totalIsCurrent]
            : [succeeds(['A', 'B'], ['vote'], REFUSAL_IS_TRUE), totalIsRight],
      }),
    ),
  ];
}

export function createExamSpecification(task: DesignTask): Specification {
  const { limit, votesPerSecond, favoriteShare, monthlyBudget } = task;
  return {
    simplifications: [
      'There are 4 contests with 10 acts each, and 200 million viewers in 100 million households.',
      `Votes come in bursts, so the monthly average is the peak divided by ${PEAK_TO_AVERAGE}. Servers are billed for the whole month.`,
    ],
    fields: {
      ballot: { description: 'The app creates it, and sends the same one when it retries.', distinct: 400e6 },
      viewer: { description: 'A viewer belongs to one household.', distinct: 200e6 },
      household: { distinct: 100e6 },
      contest: { distinct: 4 },
      act: { description: 'It is unique across all contests.', distinct: 40 },
    },
    senders: { vote: 'a viewer', total: 'a viewer' },
    operations: {
      vote: {
        description:
          'A viewer votes for an act. The reply is `ok` if the vote is accepted, `forged` if the ballot fails verification, and `duplicate` if the limit is used up.',
        fields: ['ballot', 'viewer', 'household', 'contest', 'act'],
        refusals: ['forged', 'duplicate'],
        p99Ms: 300,
      },
      total: {
        description: 'Returns the number of votes for an act.',
        fields: ['contest', 'act'],
        p99Ms: 300,
      },
    },
    calls: {
      verify: {
        description: `Checks the ballot’s signature, and is refused if it is forged. Only \`vote\` may call it, and it takes ${VERIFY_CPU_MS} ms of that service’s CPU time.`,
        fields: ['ballot'],
        deduplicates: 'always',
        isRequired: true,
        medianMs: VERIFY_CPU_MS,
        p99Ms: 2 * VERIFY_CPU_MS,
        cpuMs: VERIFY_CPU_MS,
      },
    },
    scenarios: listScenarios(limit),
    traffic: [
      {
        name: 'votes',
        perSecond: votesPerSecond,
        // This visit is the first scenario exactly, so a design can't recognize it and skip the work.
        shared: ONE_ACT,
        clients: [['A', 'vote']],
        hottest: { act: favoriteShare },
        deadlineSeconds: FRESHNESS_SECONDS,
      },
      {
        name: 'views of a total',
        perSecond: Number((READS_PER_VOTE * votesPerSecond).toPrecision(3)),
        shared: ONE_ACT,
        before: [['A', 'vote']],
        clients: [['C', 'total']],
        hottest: { act: favoriteShare },
      },
    ],
    peakToAverage: PEAK_TO_AVERAGE,
    faults: [{ kind: 'lose a server' }],
    monthlyBudget,
    notJudged: ['signing in', 'opening and closing a contest', 'bots'],
    hints: [],
  };
}
