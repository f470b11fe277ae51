import type { Client, Rule, Scenario, Specification, Value } from '@quorum/judge/problem';
import {
  countsRetryOnce,
  createLateRetry,
  findForAnyClient,
  type History,
  NO_REPLY,
  succeeds,
} from '@quorum/judge/problem';

const CLIENTS = ['A', 'B', 'C'] as const;

/** Adds up a player's points from the results that had one of these replies. */
const sumPoints = (history: History, player: Value | undefined, statuses: readonly string[]) =>
  CLIENTS.filter(
    (client) =>
      history.getFields(client).player === player &&
      statuses.includes(history.getStatus(client, 'submit') ?? ''),
  ).reduce((total, client) => total + Number(history.getFields(client).points), 0);

const sumCertainPoints = (history: History, player: Value | undefined) => sumPoints(history, player, ['ok']);
const sumPossiblePoints = (history: History, player: Value | undefined) =>
  sumPoints(history, player, ['ok', NO_REPLY]);

/** Reads the reply of `top`, in which the players and their totals are in the same order. */
function readBoard(history: History, client: Client) {
  const values = history.listValues(client, 'top');
  const totals = values.filter((value) => typeof value === 'number');
  return values
    .filter((value) => typeof value === 'string')
    .map((player, index) => ({ player, total: totals[index] ?? 0 }));
}

const totalIsExact: Rule = {
  requirement: 'Once all work has finished, `total` counts every acknowledged result exactly once.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => {
      if (history.getStatus(client, 'total') === undefined) return undefined;
      const { player } = history.getFields(client);
      const total = history.getTotal(client, 'total');
      const [least, most] = [sumCertainPoints(history, player), sumPossiblePoints(history, player)];
      return (
        (total < least || total > most) &&
        `\`total\` says ${total}, but the player earned ${total < least ? least : most} points.`
      );
    }),
};

const boardAddsNothing: Rule = {
  requirement: 'The board may fall behind, but it never gives a player more points than they earned.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const entry = readBoard(history, 'C').find(
      ({ player, total }) => total > sumPossiblePoints(history, player),
    );
    return (
      entry &&
      `The board gives ${entry.player} ${entry.total} points, but they earned ${sumPossiblePoints(history, entry.player)}.`
    );
  },
};

function findWrongBoard(history: History): string | false | undefined {
  // A result without a reply may or may not count, so there is no one right board.
  if (history.countReplies('submit', NO_REPLY) > 0) return undefined;
  const board = readBoard(history, 'C');
  // Tied players may come in any order, so the board's own is taken.
  const findPlace = (player: Value | undefined) => board.findIndex((entry) => entry.player === player);
  const expected = [...new Set(CLIENTS.map((client) => history.getFields(client).player))]
    .map((player) => ({ player, total: sumCertainPoints(history, player) }))
    .filter(({ total }) => total > 0)
    .sort((a, b) => b.total - a.total || findPlace(a.player) - findPlace(b.player));
  const format = (board: typeof expected) =>
    board.map(({ player, total }) => `${player} with ${total}`).join(', ') || 'empty';
  if (format(board) !== format(expected))
    return `The board is ${format(board)}, but it should be ${format(expected)}.`;
  return findForAnyClient((client) => {
    if (history.getStatus(client, 'players_ahead') === undefined) return undefined;
    const own = sumCertainPoints(history, history.getFields(client).player);
    const ahead = expected.filter(({ total }) => total > own).length;
    const count = history.getTotal(client, 'players_ahead');
    return (
      count !== ahead &&
      `\`players_ahead\` says ${count} for ${history.getFields(client).player}, but it should be ${ahead}.`
    );
  });
}

const boardIsFresh: Rule = {
  requirement: 'From 5 seconds after a result, `top` and `players_ahead` reflect it.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: findWrongBoard,
};

const ACCEPTS_RESULTS = 'A result is accepted.';
const twoResults = [
  ['A', 'submit'],
  ['B', 'submit'],
] as const;
const readRanks = [
  ['C', 'top'],
  ['A', 'players_ahead'],
  ['C', 'players_ahead'],
] as const;

const overtaking = {
  title:
    'Cy leads with 40 points. Ana finishes two matches, worth 30 and 20 points, and servers A and B report them.',
  clientFields: { A: { player: 'Ana' }, B: { player: 'Ana', points: 20 }, C: { player: 'Cy', points: 40 } },
  before: [
    ['C', 'submit'],
    ['C', { operation: 'top', as: 'first look' }, { operation: 'players_ahead', as: 'first rank' }],
  ],
  clients: twoResults,
  later: readRanks,
} satisfies Partial<Scenario>;

const leaderboard: Specification = {
  simplifications: [
    'A rank is the number of players with a higher total, so tied players share one.',
    'The database keeps one season of results. We assume that its totals have about 10,000 different values.',
    'We assume that half of the reads are for the top 100, and half for a rank.',
  ],
  fields: {
    match_id: {
      description:
        'All players in a match have the same one. A game server sends a result again until it is acknowledged.',
      // This counts a match once for each of its players, because that is how many results are stored.
      distinct: 3e9,
    },
    player: { distinct: 10e6 },
    season: {
      description:
        'Everyone starts each season from zero. Only the current season is read, but a result of the last one can still arrive.',
      distinct: 1,
      value: 'this season',
    },
    points: {
      description: 'The points that the player won in the match. They are never negative.',
      distinct: 10_000,
      bytes: 8,
      value: 30,
    },
  },
  operations: {
    submit: {
      description: "A game server reports one player's result. The reply `ok` promises that it will count.",
      fields: ['match_id', 'player', 'season', 'points'],
      p99Ms: 100,
    },
    top: {
      description:
        "Returns two lists: the season's best 100 players, highest first, and their totals in the same order.",
      fields: ['season'],
      returns: ['player'],
      pageSize: 100,
      p99Ms: 100,
    },
    players_ahead: {
      description: 'Returns the number of players with a higher total. Only players who have a result ask.',
      fields: ['player', 'season'],
      p99Ms: 100,
    },
    total: {
      description: "Returns the player's total for the season, which decides the prizes.",
      fields: ['player', 'season'],
    },
  },
  // A season lasts a calendar month.
  promiseDays: 31,
  scenarios: [
    {
      title: 'A player wins 30 points.',
      clients: [['A', 'submit']],
      later: [
        ['A', 'total'],
        ['C', 'top'],
      ],
      rules: [totalIsExact, boardAddsNothing, succeeds(['A'], ['submit'], ACCEPTS_RESULTS)],
    },
    {
      title: 'A player finishes two matches, worth 30 points each, and servers A and B report them.',
      shared: ['player'],
      clients: twoResults,
      later: [['C', 'total', 'top']],
      rules: [totalIsExact, boardAddsNothing, succeeds(['A', 'B'], ['submit'], ACCEPTS_RESULTS)],
    },
    {
      title: 'Cy has 40 points. Ana and Ben finish the same match, with 30 and 50 points.',
      shared: ['match_id'],
      clientFields: {
        A: { player: 'Ana' },
        B: { player: 'Ben', points: 50 },
        C: { player: 'Cy', points: 40, match_id: 'match-0' },
      },
      before: [['C', 'submit']],
      clients: twoResults,
      withinSeconds: 5,
      later: readRanks,
      rules: [boardIsFresh],
    },
    { ...overtaking, withinSeconds: 5, rules: [boardIsFresh] },
    {
      title: 'Two players finish the same match.',
      shared: ['match_id'],
      before: [['B', 'submit']],
      clients: [['A', 'submit']],
      clientFields: { B: { points: 50 } },
      later: [
        ['A', 'total', 'players_ahead'],
        ['B', 'total'],
        ['C', 'top'],
      ],
      rules: [totalIsExact, boardIsFresh],
    },
    {
      title:
        "A player who scored last season wins 30 points in this one. Then another of last season's results arrives.",
      shared: ['player'],
      before: [['C', { operation: 'submit', as: 'old result', fields: { season: 'last season' } }]],
      clients: [['A', 'submit']],
      later: [
        ['B', { operation: 'submit', as: 'late result', fields: { season: 'last season' } }],
        ['C', 'total', 'top'],
      ],
      rules: [totalIsExact, boardAddsNothing, boardIsFresh],
    },
    {
      title: 'Cy has 40 points and Ben has 50. Ana wins 50 too.',
      clientFields: {
        A: { player: 'Ana', points: 50 },
        B: { player: 'Ben', points: 50 },
        C: { player: 'Cy', points: 40 },
      },
      before: [
        ['C', 'submit'],
        ['B', 'submit'],
      ],
      clients: [['A', 'submit']],
      withinSeconds: 5,
      later: [...readRanks, ['B', 'players_ahead']],
      rules: [boardIsFresh],
    },
    createLateRetry('submit', ['match_id'], {
      fields: { points: 1 },
      later: [['A', 'total']],
      rules: [countsRetryOnce(totalIsExact, 'total')],
    }),
  ],
  steadyReads: ['top', 'players_ahead'],
  traffic: [
    {
      name: 'results',
      perSecond: 5000,
      clients: [['A', 'submit']],
      hottest: { season: 1 },
      deadlineSeconds: 5,
    },
    {
      name: 'views of the top 100',
      perSecond: 7500,
      before: [['A', 'submit']],
      clients: [['A', 'top']],
      hottest: { season: 1 },
    },
    {
      name: 'rank lookups',
      perSecond: 7500,
      before: [['A', 'submit']],
      clients: [['A', 'players_ahead']],
      hottest: { season: 1 },
      rangeShare: 0.5,
    },
    { name: 'lookups of a total', perSecond: 10, before: [['A', 'submit']], clients: [['A', 'total']] },
  ],
  peakToAverage: 4,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 50_000,
  notJudged: [
    'repairing the board after a failure',
    'breaking ties',
    'nearby players',
    'removing cheaters',
    'archiving a season',
  ],
  deepDives: [
    {
      question:
        "How do you find one player's exact rank among 10 million, thousands of times per second, while the scores keep changing?",
      coverage: 'judged',
    },
    {
      question: 'The top 100 win prizes. How do you make sure that no acknowledged score is ever lost?',
      coverage: 'judged',
    },
    {
      question:
        'A server crashes partway through recording a win. How do you make sure that the board counts it exactly once?',
      coverage: 'judged',
    },
    {
      question:
        'Of two players with the same total, the one who reached it first ranks higher. How do you implement that?',
      coverage: 'not judged',
      note: 'Tied players share a rank.',
    },
    {
      question:
        'The game grows from 10 million players to 100 million, with ten times the traffic. How does your ranking keep up?',
      coverage: 'not judged',
    },
  ],
  hints: [
    {
      tests: ['Capacity', 'Load'],
      text: 'A rank is a count of higher totals. A database walks all those rows, but Redis counts a range of an index without walking it.',
    },
    {
      tests: ['Races'],
      text: 'Redis can lose writes, and prizes depend on the totals. Which store is the source of truth?',
    },
    {
      tests: ['Races'],
      text: 'Record the result and add its points in one transaction. Then copy the new total to the board, in a way that is safe to repeat.',
    },
  ],
};

const boardIsRepaired: Rule = {
  ...boardIsFresh,
  requirement: 'An hour after a failure, `top` and `players_ahead` are right again.',
  holds: 'always',
};

export default {
  ...leaderboard,
  followUps: [
    {
      name: 'self-repair',
      change:
        'The board must now repair itself within an hour of any failure, even for players who never play again.',
      scenarios: [
        ...leaderboard.scenarios,
        {
          title: 'Cy leads with 40 points, and Ana wins 50.',
          clientFields: { A: { player: 'Ana', points: 50 }, C: { player: 'Cy', points: 40 } },
          before: [['C', 'submit']],
          clients: [['A', 'submit']],
          withinSeconds: 3600,
          later: readRanks,
          rules: [boardIsRepaired],
        },
        {
          ...overtaking,
          title: 'Cy leads with 40 points. Ana has 20, and wins 30 more.',
          before: [
            ['C', 'submit'],
            ['B', 'submit'],
          ],
          clients: [['A', 'submit']],
          withinSeconds: 3600,
          rules: [boardIsRepaired],
        },
      ],
      notJudged: leaderboard.notJudged.slice(1),
      hints: [
        {
          tests: ['Races'],
          text: 'Nothing tells you which writes Redis lost. What could you copy again, and how do you keep an old copy from replacing a newer total?',
        },
      ],
    },
  ],
} satisfies Specification;
