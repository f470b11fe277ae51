import type { Client, History, Request, Rule, Scenario, Specification, Traffic } from '@quorum/judge/problem';
import { findForAnyClient, SEQUENCE_STEP, succeeds } from '@quorum/judge/problem';

const TAKEDOWN_SECONDS = 300;
const COUNT_DELAY_SECONDS = 300;

const listUrls = (history: History, client: Client) =>
  history.listValues(client, 'open').filter((value) => String(value).startsWith('url-'));

/** Describes what is wrong if a visitor was not sent to the URL that this client shortened. */
function findWrongRedirect(history: History, owner: Client, visitor: Client): string | false {
  const urls = listUrls(history, visitor);
  if (urls.some((url) => url !== history.getFields(owner).url))
    return `${owner}'s link leads to someone else's URL.`;
  return urls.length === 0 && `${owner}'s link was created, but it leads nowhere.`;
}

const linkWorks: Rule = {
  requirement: 'A new link works within two seconds.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => findWrongRedirect(history, 'A', 'A') || findWrongRedirect(history, 'B', 'B'),
};

const linkIsKept: Rule = {
  requirement: 'A link that was created keeps leading to its URL until it is removed.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => history.isOk(client, 'create') && findWrongRedirect(history, client, 'C')),
};

const codeIsUnique: Rule = {
  requirement: 'A code is given out only once, even if its link has been removed.',
  holds: 'always',
  checked: 'at every step',
  findViolation: (history) => history.countReplies('create') > 1 && 'Two owners were given the same code.',
};

const SUCCEEDS = 'A free code can be claimed, and a link can be removed.';

const someoneGetsCode: Rule = {
  requirement: SUCCEEDS,
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => history.countReplies('create') === 0 && 'The code was free, and nobody got it.',
};

const findWorkingRemovedLink = (history: History, visitor: Client) =>
  history.isOk('A', 'remove') &&
  listUrls(history, visitor).length > 0 &&
  'The link still works, although it was removed at least five minutes ago.';

const removedLinkStops: Rule = {
  requirement: 'A removed link stops working within five minutes.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) => findWorkingRemovedLink(history, 'C'),
};

const deadLinkIsMissing: Rule = {
  requirement: 'A link that is unknown or has stopped working gets the reply `missing`.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('C', 'open') && listUrls(history, 'C').length === 0 && '`open` replied `ok` without a URL.',
};

const otherLinksStay: Rule = {
  ...linkIsKept,
  findViolation(history) {
    const wrongRedirect = findWrongRedirect(history, 'B', 'B');
    return wrongRedirect && `B has another link of the same owner to the same URL. ${wrongRedirect}`;
  },
};

const clicksAreCounted = (expected: Partial<Record<Client, number>>): Rule => ({
  requirement: 'Every click is counted within five minutes, and the count is kept.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => {
      const count = history.getTotal(client, 'clicks');
      return (
        count !== (expected[client] ?? 0) &&
        `\`clicks\` says ${count} for ${client}'s link${client === 'B' ? ', which has the same owner and URL' : ''}, and the right count is ${expected[client]}.`
      );
    }),
});

const redirects = {
  name: 'redirects',
  perSecond: 20_000,
  before: [['A', 'create']],
  clients: [['A', 'open']],
  hottest: { code: 0.5 },
  popularity: { code: [[100_000, 0.9]] },
  deadlineSeconds: COUNT_DELAY_SECONDS,
} satisfies Traffic;

const otherTraffic = [
  { name: 'new links', perSecond: 200, clients: [['A', 'create']] },
  { name: 'removals', perSecond: 5, before: [['A', 'create']], clients: [['A', 'remove']] },
  { name: 'count lookups', perSecond: 50, before: [['A', 'create', 'open']], clients: [['A', 'clicks']] },
] satisfies Traffic[];

const urlShortener = {
  simplifications: [
    'Every request to create a link already has its code, whether that is a custom alias or was generated.',
    'There is one Region, which holds ten years of links: 12 billion, of about 500 bytes each.',
    'At the usual peak, one viral link gets half of all clicks, and 100,000 recent links get another 40%.',
  ],
  fields: {
    code: { description: 'The short code in the link.', distinct: 12e9, bytes: 8 },
    url: {
      description: 'The long URL, with its metadata. Several links can have the same.',
      distinct: 12e9,
      bytes: 450,
    },
    owner: { distinct: 10e6 },
  },
  operations: {
    create: {
      description: 'An owner claims a code for a URL. The reply is `taken` if the code is not free.',
      fields: ['code', 'url', 'owner'],
      refusals: ['taken'],
    },
    open: {
      description:
        'A visitor opens a link, which counts as a click. Returns its `:url`, or `missing` if it is unknown or removed.',
      fields: ['code'],
      refusals: ['missing'],
      returns: ['url'],
      p99Ms: 100,
    },
    remove: {
      description: 'The owner deletes a link, or we block it.',
      fields: ['code', 'owner'],
      refusals: ['missing'],
    },
    clicks: {
      description: 'Returns the number of times that the link has been opened.',
      fields: ['code', 'owner'],
    },
  },
  retentionDays: { url: 3650 },
  scenarios: [
    {
      title: 'One owner shortens two URLs, on devices A and B.',
      shared: ['owner'],
      clients: [
        ['A', 'create'],
        ['B', 'create'],
      ],
      withinSeconds: 2,
      later: [
        ['A', 'open'],
        ['B', 'open'],
      ],
      rules: [succeeds(['A', 'B'], ['create'], SUCCEEDS), linkWorks],
    },
    {
      title: 'Two owners want the same alias, and C opens it.',
      shared: ['code'],
      clients: [
        ['A', 'create'],
        ['B', 'create'],
      ],
      later: [['C', 'open']],
      rules: [codeIsUnique, linkIsKept, someoneGetsCode],
    },
    {
      title: 'B asks for the alias that A has, and for the same URL.',
      shared: ['code', 'url'],
      before: [['A', 'create']],
      clients: [['B', 'create']],
      rules: [{ ...codeIsUnique, holds: 'normally' }],
    },
    {
      title: 'C opens a link that nobody has created.',
      clients: [['C', 'open']],
      rules: [deadLinkIsMissing],
    },
    {
      title: "A removes a link while C's browser is opening it.",
      shared: ['owner', 'url'],
      clientFields: { C: { code: 'code-A' } },
      before: [
        ['A', 'create'],
        ['B', 'create'],
      ],
      clients: [
        ['A', 'remove'],
        ['C', { operation: 'open', as: 'first open' }],
      ],
      withinSeconds: TAKEDOWN_SECONDS,
      later: [
        ['C', 'open'],
        ['B', 'open'],
      ],
      rules: [removedLinkStops, deadLinkIsMissing, otherLinksStay, succeeds(['A'], ['remove'], SUCCEEDS)],
    },
    {
      title: 'A removes a link, and later C opens it and B asks for its code.',
      shared: ['code'],
      before: [['A', 'create']],
      clients: [['A', 'remove']],
      later: [
        ['C', 'open'],
        ['B', 'create'],
      ],
      rules: [codeIsUnique, removedLinkStops],
    },
    ...[COUNT_DELAY_SECONDS, undefined].map((withinSeconds) => ({
      title: "A and C open A's link at once.",
      shared: ['owner', 'url'],
      clientFields: { C: { code: 'code-A' } },
      before: [
        ['A', 'create'],
        ['B', 'create', 'open'],
      ] as const,
      clients: [
        ['A', 'open'],
        ['C', 'open'],
      ] as const,
      withinSeconds,
      later: [
        ['A', 'clicks'],
        ['B', 'clicks'],
      ] as const,
      rules: [clicksAreCounted({ A: 2, B: 1 })],
    })),
  ],
  steadyReads: ['open'],
  traffic: [redirects, ...otherTraffic],
  peakToAverage: 5,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 100_000,
  notJudged: [
    'generating codes',
    'expiration dates',
    'permissions',
    '301 or 302',
    'whether click counts are kept on disk',
    'losing a Region',
  ],
  deepDives: [
    {
      question: 'How do you generate the codes?',
      coverage: 'partly judged',
      followUp: 'generated-codes',
      note: 'Collisions and length are judged, but not whether codes can be guessed, or ranges that servers take in advance.',
    },
    { question: 'Two people ask for the same alias at once. Who gets it?', coverage: 'judged' },
    { question: 'How do you count 10,000 clicks per second on one link?', coverage: 'judged' },
    { question: 'You block a phishing link. When does it stop working?', coverage: 'judged' },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Two owners can ask for the same alias at the same moment. Which single statement decides between them?',
    },
    {
      tests: ['Capacity', 'Load'],
      text: 'Follow the viral link. How many reads and how many writes per second reach one key?',
    },
    {
      tests: ['Races'],
      text: 'A cache can be refilled with the old row just after you invalidate it. What limits how long that copy lives?',
    },
    {
      tests: ['Capacity', 'Load'],
      text: 'Counts may lag by minutes, so the clicks on one link can be added up before they are written.',
    },
  ],
} satisfies Specification;

/** Any 64-bit number fits in this many base62 characters, so only a 128-bit ID or a long hash is too long. */
const MAX_CODE_LENGTH = 11;

/** Returns a request that carries the code that its client got from `shorten`. */
const withOwnCode = (operation: string): Exclude<Request, string> => ({
  operation,
  fields: (_, getReply) => ({ code: getReply('shorten')[0] ?? null }),
});

const getCode = (history: History, client: Client) => history.listValues(client, 'shorten')[0];

const generatedLinkIsKept: Rule = {
  ...linkIsKept,
  findViolation: (history) =>
    findForAnyClient(
      (client) => history.isOk(client, 'shorten') && findWrongRedirect(history, client, client),
    ),
};

const generatedCodeIsUnique: Rule = {
  ...codeIsUnique,
  findViolation: (history) =>
    getCode(history, 'A') !== undefined &&
    getCode(history, 'A') === getCode(history, 'B') &&
    'A and B were given the same code.',
};

const SHORTEN_SUCCEEDS = '`shorten` succeeds, even if the same URL has been shortened before.';

/** A takes the alias that a counter with this step would give out next. A code that is no number has no successor. */
const createAliasAhead = (step: number): Scenario => ({
  title: 'A shortens a URL and claims an alias that looks like a generated code. Then B shortens a URL.',
  before: [
    [
      'A',
      'shorten',
      {
        operation: 'create',
        fields: ([code]) => ({ code: typeof code === 'number' ? code + step : 'code-A' }),
      },
    ],
  ],
  clients: [['B', 'shorten']],
  later: [['B', withOwnCode('open')]],
  rules: [
    succeeds(['B'], ['shorten'], SHORTEN_SUCCEEDS),
    { ...linkIsKept, holds: 'normally', findViolation: (history) => findWrongRedirect(history, 'B', 'B') },
    {
      ...codeIsUnique,
      holds: 'normally',
      findViolation: (history) =>
        history.isOk('A', 'create') &&
        getCode(history, 'B') === Number(getCode(history, 'A')) + step &&
        "B was given A's alias as its code.",
    },
  ],
});

const bothShorten = {
  clients: [
    ['A', 'shorten'],
    ['B', 'shorten'],
  ],
  later: [
    ['A', withOwnCode('open')],
    ['B', withOwnCode('open')],
  ],
  rules: [generatedCodeIsUnique, generatedLinkIsKept, succeeds(['A', 'B'], ['shorten'], SHORTEN_SUCCEEDS)],
} satisfies Partial<Scenario>;

const generationScenarios: Scenario[] = [
  { title: 'A and B shorten different URLs.', ...bothShorten },
  {
    title: 'One owner shortens the same URL twice, on devices A and B.',
    shared: ['owner', 'url'],
    ...bothShorten,
  },
  {
    title: 'A shortens a URL, and opens the link at once.',
    clients: [['A', 'shorten']],
    withinSeconds: 2,
    later: [['A', withOwnCode('open')]],
    rules: [{ ...linkWorks, findViolation: (history) => findWrongRedirect(history, 'A', 'A') }],
  },
  {
    title: 'A opens and removes a generated link.',
    before: [['A', 'shorten', { ...withOwnCode('open'), as: 'first open' }]],
    clients: [['A', withOwnCode('remove')]],
    withinSeconds: TAKEDOWN_SECONDS,
    later: [['A', withOwnCode('open')]],
    rules: [
      succeeds(['A'], ['remove'], SUCCEEDS),
      { ...removedLinkStops, findViolation: (history) => findWorkingRemovedLink(history, 'A') },
    ],
  },
  {
    title: 'A has removed a generated link, and B shortens a URL.',
    before: [['A', 'shorten', withOwnCode('remove')]],
    clients: [['B', 'shorten']],
    rules: [generatedCodeIsUnique],
  },
  {
    title: 'A asks for a generated code as an alias for another URL.',
    before: [['A', 'shorten']],
    // With the same URL, the request would look like a retry, which may succeed.
    clients: [
      [
        'A',
        {
          operation: 'create',
          fields: (_, getReply) => ({ code: getReply('shorten')[0] ?? null, url: 'url-B' }),
        },
      ],
    ],
    rules: [
      {
        ...codeIsUnique,
        findViolation: (history) =>
          history.isOk('A', 'create') && 'The code was given out again, as an alias.',
      },
    ],
  },
  ...[1, SEQUENCE_STEP].map(createAliasAhead),
];

export default {
  ...urlShortener,
  followUps: [
    {
      name: 'viral-link',
      change:
        'A link appears in a Super Bowl ad, and gets 300,000 clicks per second on top of the usual 10,000.',
      traffic: [
        {
          ...redirects,
          perSecond: 310_000,
          hottest: { code: 300 / 310 },
          popularity: { code: [[100_000, 308 / 310]] },
        },
        ...otherTraffic,
      ],
      peakToAverage: 77,
      monthlyBudget: 100_000,
      hints: [
        {
          tests: ['Capacity', 'Load'],
          text: 'One key lives on one shard, however many shards there are. What is closer to the request than Redis?',
        },
      ],
    },
    {
      name: 'generated-codes',
      change: 'Most owners don’t want to choose an alias. They send `shorten`, and we generate the code.',
      simplifications: [
        'Aliases and generated codes share one namespace, so an alias can be a code that you have yet to generate.',
        'A retry of `shorten` may make a second link.',
        ...urlShortener.simplifications.slice(1),
      ],
      operations: {
        ...urlShortener.operations,
        shorten: {
          description: `An owner gets a new link for a URL. Returns its code, which has at most ${MAX_CODE_LENGTH} letters and digits. A number counts as its base62 form.`,
          fields: ['url', 'owner'],
          generates: { field: 'code', maxLength: MAX_CODE_LENGTH },
        },
      },
      scenarios: [...generationScenarios, ...urlShortener.scenarios],
      traffic: [
        { ...redirects, before: [['A', 'shorten']], clients: [['A', withOwnCode('open')]] },
        { name: 'generated links', perSecond: 200, clients: [['A', 'shorten']] },
        ...otherTraffic.map((one) =>
          one.name === 'new links' ? { ...one, name: 'aliases', perSecond: 20 } : one,
        ),
      ],
      notJudged: [
        'whether codes can be guessed',
        'ranges or pools of codes that are made in advance',
        ...urlShortener.notJudged.filter((topic) => topic !== 'generating codes'),
      ],
      hints: [
        {
          tests: ['Races'],
          text: 'The reference’s page on IDs and codes has sequences, Snowflake IDs, random codes and hashes. Which of them can repeat?',
        },
        {
          tests: ['Races'],
          text: 'Among 12 billion codes of seven characters, millions of pairs are equal. What does your insert do when its code is taken?',
        },
        { tests: ['Races'], text: 'Trying again helps only if the next attempt has a different code.' },
      ],
    },
  ],
} satisfies Specification;
