import type { Client, Rule, Scenario, Specification } from '@quorum/judge/problem';
import { findForAnyClient, succeeds } from '@quorum/judge/problem';

const LOGOUT_SECONDS = 60;

/** This is just inside a session's day, so that a design may let everything about it expire after that. */
const ALMOST_A_DAY_SECONDS = 24 * 3600 - 60;

const staysLoggedIn = (clients: readonly Client[]): Rule => ({
  requirement: 'A new session works at once, and for 24 hours unless it is logged out.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient(
      (client) =>
        clients.includes(client) &&
        !history.isOk(client, 'check') &&
        `${client} logged in and never logged out, but the session was not accepted.`,
    ),
});

const forgedIsRefused: Rule = {
  requirement: 'A session that no login created is refused.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => history.isOk('C', 'check') && 'C made up a session, and it was accepted.',
};

const logoutHolds: Rule = {
  requirement: 'A minute after a logout is acknowledged, the session is refused for good.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('A', 'logout') && history.isOk('A', 'check') && 'A logged out, but the session still works.',
};

const SUCCEEDS = 'Logins and logouts succeed.';

const logoutDuringCheck = {
  title: 'A user is logged in on devices A and B, and logs out on A while it loads a page.',
  shared: ['user'],
  before: [
    ['A', 'login'],
    ['B', 'login'],
  ],
  clients: [
    ['A', 'logout'],
    ['A', { operation: 'check', as: 'first check' }],
  ],
  later: [
    ['A', 'check'],
    ['B', 'check'],
  ],
  rules: [succeeds(['A'], ['logout'], SUCCEEDS), logoutHolds, staysLoggedIn(['B'])],
} satisfies Scenario;

const signature = {
  fields: ['session', 'user'],
  deduplicates: 'always',
  medianMs: 0.01,
  p99Ms: 0.02,
  cpuMs: 0.01,
} as const;

const sessions = {
  simplifications: [
    'One Region carries the whole peak, as it must when the other has failed.',
    'A session lasts 24 hours and is not renewed. About 200 million are live, and at the peak 5 million of them make 99% of the requests.',
  ],
  fields: {
    session: { description: 'A random id, which is new for every login.', distinct: 200e6 },
    user: { distinct: 200e6 },
    device: {
      description: 'The login time and details of the device. They take 450 bytes.',
      distinct: 200e6,
      bytes: 450,
    },
  },
  operations: {
    login: {
      description: 'The login service has verified a user, and starts a session.',
      fields: ['session', 'user', 'device'],
      p99Ms: 50,
    },
    check: {
      description:
        'A request arrives with a cookie that names a session and a user. The reply is `ok` if the session is live, and otherwise `invalid`.',
      fields: ['session', 'user'],
      refusals: ['invalid'],
      p99Ms: 50,
    },
    logout: { description: 'Ends one session.', fields: ['session', 'user'], p99Ms: 50 },
  },
  calls: {
    sign: {
      ...signature,
      description: 'Signs the cookie, for a design that uses signed tokens such as JWTs.',
    },
    verify: {
      ...signature,
      description: "Checks the cookie's signature. It is refused unless `sign` was called for the session.",
      answer: (history, { session }) => (history.countCalls('sign', session) > 0 ? 'accepted' : 'refused'),
    },
  },
  scenarios: [
    {
      title: "A user logs in on devices A and B. C makes up a session in that user's name.",
      shared: ['user'],
      clients: [
        ['A', 'login', 'check'],
        ['B', 'login', 'check'],
      ],
      withinSeconds: 1,
      later: [['C', 'check']],
      rules: [succeeds(['A', 'B'], ['login'], SUCCEEDS), staysLoggedIn(['A', 'B']), forgedIsRefused],
    },
    { ...logoutDuringCheck, withinSeconds: LOGOUT_SECONDS },
    { ...logoutDuringCheck, withinSeconds: ALMOST_A_DAY_SECONDS, isWindow: true },
    {
      title: 'A user logs out as A, and logs in again on the same device as B.',
      shared: ['user', 'device'],
      before: [['A', 'login', 'logout']],
      clients: [['B', 'login']],
      withinSeconds: LOGOUT_SECONDS,
      later: [
        ['A', 'check'],
        ['B', 'check'],
      ],
      rules: [{ ...logoutHolds, holds: 'normally' }, staysLoggedIn(['B'])],
    },
  ],
  steadyReads: ['check'],
  traffic: [
    {
      name: 'checks',
      perSecond: 994_000,
      before: [['A', 'login']],
      clients: [['A', 'check']],
      popularity: { session: [[5e6, 0.99]], user: [[5e6, 0.99]] },
    },
    { name: 'logins', perSecond: 5000, clients: [['A', 'login']] },
    {
      name: 'logouts',
      perSecond: 1000,
      before: [['A', 'login']],
      clients: [['A', 'logout']],
      deadlineSeconds: LOGOUT_SECONDS,
    },
  ],
  peakToAverage: 2.2,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 420_000,
  notJudged: [
    'replication and conflicts between Regions',
    'expiring and renewing sessions',
    'logging out of all devices',
    'cookie security',
  ],
  deepDives: [
    {
      question:
        'Users are split between two Regions, 70 ms apart. How do you keep requests under 50 ms, and people logged in if one Region fails?',
      coverage: 'not judged',
      note: 'There is one Region.',
    },
    {
      question: 'What kinds of session token could you issue, and which would you choose?',
      coverage: 'judged',
    },
    {
      question:
        'Within one Region, what could bring a session back after its logout was confirmed, and how do you prevent it?',
      coverage: 'judged',
    },
    {
      question:
        'A user logs out in Virginia just as a stolen copy of their session is renewed in Ireland. What happens?',
      coverage: 'not judged',
      note: 'There is one Region.',
    },
    {
      question:
        'A user logs in, and 20 ms later their next request reaches a different Region. What happens?',
      coverage: 'not judged',
      note: 'There is one Region.',
    },
    {
      question:
        'A session ends after 24 hours without activity. How do you track that at a million requests per second?',
      coverage: 'not judged',
      note: 'Sessions are not renewed.',
    },
  ],
  hints: [
    {
      tests: ['Capacity', 'Load'],
      text: 'A million checks per second is a lot for a database, and a logout has a minute to take effect. How can you use that minute?',
    },
    {
      tests: ['Races'],
      text: 'A check can put a session back in a cache just after the logout has removed it.',
    },
    {
      tests: ['Races'],
      text: 'A Redis failover can lose the last write. Losing a login is tolerable, but what if that write was a logout?',
    },
  ],
} satisfies Specification;

export default {
  ...sessions,
  followUps: [
    {
      name: 'instant-logout',
      change: 'After an account takeover, the security team wants a logout to take effect at once.',
      scenarios: [
        ...sessions.scenarios,
        {
          title: 'A logs out while loading a page, and a thief then uses a copy of the cookie.',
          before: [['A', 'login']],
          clients: [
            ['A', 'logout', 'check'],
            ['A', { operation: 'check', as: 'first check' }],
          ],
          rules: [
            { ...logoutHolds, requirement: 'As soon as a logout is acknowledged, the session is refused.' },
          ],
        },
      ],
      hints: [
        {
          tests: ['Races', 'Capacity', 'Load'],
          text: 'Any copy that can be behind, even for a moment, is now too old to answer `ok`. What does it cost to do without one?',
        },
      ],
    },
  ],
} satisfies Specification;
