import type { Client, History, Request, Rule, Scenario, Script, Specification } from '@quorum/judge/problem';
import { CLIENTS, succeeds } from '@quorum/judge/problem';
import { range } from 'es-toolkit';

const PAGE_SIZE = 20;
const DELAY_SECONDS = 5;

const hasPost = (history: History, reader: Client, request: string, author: Client) =>
  history.listValues(reader, request).includes(`body-${author}`);

/** Everyone both reads and writes under one id. B is an ordinary author, C is a celebrity, and A follows both. */
const network = {
  clientFields: {
    A: { reader: 'user-A', author: 'user-A' },
    B: { reader: 'user-B', author: 'user-B' },
    C: { reader: 'user-C', author: 'user-C', kind: 'celebrity' },
  },
  data: {
    follows: [
      { reader: 'user-A', author: 'user-B', kind: 'ordinary' },
      { reader: 'user-A', author: 'user-C', kind: 'celebrity' },
    ],
  },
} satisfies Partial<Scenario>;

/** These ids sort between B's and C's, so that a list that is cut short at either end loses one of the two. */
const otherAuthors = range(198).map((number) => ({
  author: `user-B${number}`,
  kind: number < 4 ? 'celebrity' : 'ordinary',
}));

/** A follows as many accounts as a real reader does, and is neither the first nor the last of B's followers. */
const crowdedFollows = [
  ...network.data.follows,
  ...otherAuthors.map((author) => ({ reader: 'user-A', ...author })),
  ...['user-0', 'user-z'].map((reader) => ({ reader, author: 'user-B', kind: 'ordinary' })),
];

const postsSucceed = (clients: readonly Client[]) => succeeds(clients, ['post'], 'Posting succeeds.');

const followersSeePosts: Rule = {
  requirement: "A post is in its followers' feeds within five seconds, until newer ones displace it.",
  expected: "A's feed has the post.",
  holds: 'normally',
  // The timeline of a reader who stays away may expire, since rebuilding it is not judged.
  promiseDays: 7,
  checked: 'at the end',
  findViolation(history) {
    const author = (['B', 'C'] as const).find(
      (one) => history.isOk(one, 'post') && !hasPost(history, 'A', 'feed', one),
    );
    return author && `A follows ${author}, but A's feed doesn't have ${author}'s post.`;
  },
};

const onlyFollowedPosts: Rule = {
  requirement: "A feed has only the reader's own posts and those of the accounts that the reader follows.",
  expected: "No post by an account that the reader doesn't follow.",
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    (hasPost(history, 'B', 'feed', 'C') && "B doesn't follow C, but B's feed has C's post.") ||
    (hasPost(history, 'C', 'feed', 'B') && "C doesn't follow B, but C's feed has B's post."),
};

const authorSeesPost = (author: Client): Rule => ({
  requirement: "A post is in its author's own feed at once.",
  expected: "The author's feed has the new post.",
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    !hasPost(history, author, 'feed', author) &&
    `${author}'s feed doesn't have the post that ${author} just made.`,
});

const postIsKept: Rule = {
  requirement: 'A post that is acknowledged is never lost.',
  expected: "`view` returns B's post.",
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('B', 'post') &&
    !hasPost(history, 'B', 'view', 'B') &&
    'The post was acknowledged, but `view` does not find it.',
};

const olderPosts = range(1, PAGE_SIZE + 1).map((number) => String(number).padStart(2, '0'));

const postEarlier = (number: string): Request => ({
  operation: 'post',
  as: `post ${number}`,
  fields: { post_id: `post-${number}`, body: `body-${number}` },
});

const feedHasNewest = (author: Client): Rule => ({
  requirement: 'A feed has the 20 newest posts.',
  expected: "A's feed has all 20.",
  holds: 'normally',
  checked: 'at the end',
  findViolation(history) {
    const expected = [author, ...olderPosts.slice(1)].map((suffix) => `body-${suffix}`);
    const count = expected.filter((body) => history.listValues('A', 'feed').includes(body)).length;
    return count < PAGE_SIZE && `A's feed has ${count} of the 20 newest posts.`;
  },
});

/** A design may fetch a reader's own posts, ordinary ones and a celebrity's separately, and then has to merge them. */
const fullPageScenarios = (['B', 'C', 'A'] as const).map(
  (author): Scenario => ({
    title: `A follows B, who is ordinary, and C, who is a celebrity. Each has an old post. ${author} has made 20 since, and makes one more.`,
    ...network,
    before: [
      ...CLIENTS.map((client, index): Script => [client, postEarlier(`00${index}`)]),
      [author, ...olderPosts.map(postEarlier)],
    ],
    clients: [[author, 'post']],
    withinSeconds: DELAY_SECONDS,
    later: [['A', 'feed']],
    rules: [feedHasNewest(author)],
  }),
);

const newsFeed = {
  simplifications: [
    'There are 100 million users. Each follows 200 accounts, of which 5 are celebrities, and a celebrity has up to 50 million followers.',
    'A year of posts is kept, which is 7.3 billion. Of the posts in feeds, 95% are among the newest 40 million.',
    "Half of all feeds include the largest celebrity's latest post.",
    'The follows already exist, and do not change.',
  ],
  fields: {
    post_id: {
      description: 'The ids rise with time, so they sort posts by age.',
      distinct: 7.3e9,
      days: 365,
      bytes: 8,
    },
    author: { description: 'The id of a user who posts.', distinct: 100e6, bytes: 8, has: { reader: 200 } },
    reader: {
      description: 'The id of a user who reads. A user has the same id as an author and as a reader.',
      distinct: 100e6,
      bytes: 8,
      has: { author: 200, post_id: 14_600 },
    },
    kind: {
      description: "Whether the author is `'ordinary'` or a `'celebrity'`.",
      distinct: 2,
      bytes: 8,
      shares: { ordinary: 0.975, celebrity: 0.025 },
      value: 'ordinary',
    },
    body: {
      description: 'The caption and a link to the photo. It takes 1 KB.',
      distinct: 7.3e9,
      bytes: 1000,
    },
  },
  senders: { post: 'an author', feed: 'a reader', view: 'a reader' },
  operations: {
    post: {
      description: 'An author publishes a post.',
      fields: ['post_id', 'author', 'kind', 'body'],
      p99Ms: 300,
    },
    feed: {
      description:
        'Returns the `:body` of the 20 newest posts by the reader and the accounts that the reader follows. It may return more, in any order, for the app to sort.',
      fields: ['reader'],
      returns: ['body'],
      pageSize: PAGE_SIZE,
      p99Ms: 300,
    },
    view: {
      description: 'Returns the `:body` of one post.',
      fields: ['post_id', 'author'],
      returns: ['body'],
    },
  },
  data: { follows: { description: 'Who follows whom.', fields: ['reader', 'author', 'kind'] } },
  retentionDays: { body: 365 },
  scenarios: [
    {
      title: 'A follows B, who is ordinary, and C, who is a celebrity. Both post.',
      ...network,
      clients: [
        ['B', 'post'],
        ['C', 'post'],
      ],
      withinSeconds: DELAY_SECONDS,
      later: [
        ['A', 'feed'],
        ['B', 'feed'],
        ['C', 'feed'],
      ],
      rules: [postsSucceed(['B', 'C']), followersSeePosts, onlyFollowedPosts],
    },
    ...(['B', 'C'] as const).flatMap((author): Scenario[] => {
      const earlierPost = {
        operation: 'post',
        as: 'first post',
        fields: { post_id: 'post-1', body: 'body-1' },
      };
      const firstFeed = { operation: 'feed', as: 'first feed' };
      const who = author === 'B' ? 'B, an ordinary author,' : 'C, a celebrity,';
      return [
        // This comes first, so that the next scenario's setup never has a feed that is already wrong.
        {
          title: `${who} posts and opens the feed.`,
          ...network,
          clients: [[author, 'post', 'feed']],
          rules: [authorSeesPost(author)],
        },
        {
          title: `${who} posts again and opens the feed.`,
          ...network,
          before: [
            [author, earlierPost],
            [author, firstFeed],
          ],
          clients: [[author, 'post', 'feed']],
          rules: [authorSeesPost(author)],
        },
        {
          title: `${who} posts again while A is opening the feed.`,
          ...network,
          before: [[author, earlierPost]],
          clients: [
            [author, 'post'],
            ['A', firstFeed],
          ],
          withinSeconds: DELAY_SECONDS,
          later: [['A', 'feed']],
          rules: [postsSucceed([author]), followersSeePosts],
        },
      ];
    }),
    {
      title: 'B posts, and A opens the feed days later.',
      ...network,
      clients: [['B', 'post']],
      later: [
        ['B', 'view'],
        ['A', 'feed'],
      ],
      rules: [postIsKept, followersSeePosts],
    },
    {
      title: 'A follows 200 accounts, including B and C, who have both posted. B has other followers.',
      ...network,
      data: { follows: crowdedFollows },
      before: [['C', 'post']],
      clients: [['B', 'post']],
      withinSeconds: DELAY_SECONDS,
      later: [['A', 'feed']],
      rules: [followersSeePosts],
    },
    ...fullPageScenarios,
  ],
  steadyReads: ['feed'],
  traffic: [
    {
      name: 'feed loads',
      perSecond: 36_000,
      ...network,
      before: [
        ['A', 'post'],
        ['B', 'post'],
        ['C', 'post'],
      ],
      clients: [['A', 'feed']],
      hottest: { author: 0.5, post_id: 0.5 },
      popularity: { post_id: [[40e6, 0.975]] },
    },
    {
      name: 'ordinary posts',
      perSecond: 700,
      ...network,
      clients: [['B', 'post']],
      deadlineSeconds: DELAY_SECONDS,
    },
    {
      name: 'posts by the largest celebrities',
      perSecond: 0.001,
      ...network,
      clients: [['C', 'post']],
      has: { author: { reader: 50e6 } },
      deadlineSeconds: DELAY_SECONDS,
    },
    {
      name: 'views of one post',
      perSecond: 500,
      ...network,
      before: [['B', 'post']],
      clients: [['B', 'view']],
    },
  ],
  peakToAverage: 3,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 190_000,
  notJudged: [
    'photos',
    'pagination',
    'following and unfollowing',
    'deleting posts',
    'rebuilding a lost timeline',
  ],
  deepDives: [
    {
      question:
        "How does a new post reach followers' feeds within five seconds, whether its author has 200 followers or 50 million?",
      isCentral: true,
      coverage: 'judged',
      followUp: 'more-readers',
    },
    {
      question:
        "A user posts, refreshes the feed and doesn't see their own post. What could cause that, and how do you prevent it?",
      coverage: 'judged',
    },
    {
      question:
        'A server crashes in the middle of publishing a post. How do you make sure that followers still see it?',
      coverage: 'judged',
      followUp: 'no-lost-posts',
    },
    {
      question:
        'At 36,000 feed loads per second, half of all feeds contain the same post. What does that do to your system?',
      coverage: 'judged',
      followUp: 'more-readers',
    },
  ],
  hints: [
    {
      tests: ['Capacity', 'Load'],
      text: 'You can do the work when a post is written or when a feed is read. Count the keys per second for each.',
    },
    { tests: ['Capacity', 'Load'], text: 'How long does it take to write one post to 50 million timelines?' },
    {
      tests: ['Races', 'Capacity', 'Load'],
      text: "Treat the two kinds of author differently, and merge when the feed is read. Where do the reader's own posts come from?",
    },
  ],
} satisfies Specification;

export default {
  ...newsFeed,
  followUps: [
    {
      name: 'no-lost-posts',
      change:
        'Creators now pay to reach their followers, so no crash or failover may leave a post out of a feed.',
      scenarios: [
        ...newsFeed.scenarios,
        ...(['B', 'C'] as const).map(
          (author): Scenario => ({
            title: `${author} posts, and A opens the feed later.`,
            ...network,
            clients: [[author, 'post']],
            later: [['A', 'feed']],
            rules: [
              {
                ...followersSeePosts,
                requirement: "A post that is acknowledged ends up in its followers' feeds.",
                holds: 'always',
              },
            ],
          }),
        ),
      ],
      monthlyBudget: 220_000,
      notJudged: ['photos', 'pagination', 'following and unfollowing', 'deleting posts'],
      hints: [{ tests: ['Races'], text: 'A cache refills itself after a failover. Does a timeline?' }],
    },
    {
      name: 'more-readers',
      change: 'The app now refreshes the feed by itself, so there are ten times as many feed loads.',
      traffic: newsFeed.traffic.map((traffic) =>
        traffic.name === 'feed loads' ? { ...traffic, perSecond: 360_000 } : traffic,
      ),
      monthlyBudget: 580_000,
      hints: [
        {
          tests: ['Capacity', 'Load'],
          text: 'Loads have grown, and posts have not. Which work can move to the side that is rare?',
        },
        {
          tests: ['Capacity', 'Load'],
          text: 'Half of all loads want the same list and the same post. Where could a copy live for a second?',
        },
      ],
    },
  ],
} satisfies Specification;
