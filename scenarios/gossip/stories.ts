import { findStoryEvents, type Stories, type StoryBar, type StoryLane } from '@quorum/sim';

const SUSPECT_LANE: StoryLane = { name: '{suspect}', bars: [{ label: 'up', tone: 'good' }] };

const OPINION_BARS: readonly StoryBar[] = [
  { event: '{node} now suspects {suspect}', label: 'suspects {suspect}', tone: 'warning' },
  { event: '{node} lists as dead: {suspect}', label: '{suspect} is dead', tone: 'bad' },
  { event: '{node} marks {suspect} as alive', label: '{suspect} is alive', tone: 'good' },
];

const LISTENER_BARS: readonly StoryBar[] = [
  ...OPINION_BARS,
  { event: '{node} suspects {suspect} based on gossip', label: 'hears the suspicion', tone: 'warning' },
];

const ITEM_BARS: readonly StoryBar[] = [
  { event: '{node} is now informed', label: 'has the item', tone: 'strong' },
  { event: '{node} is now uninformed', tone: 'quiet' },
  { event: '{node} has a tombstone', label: 'tombstone', tone: 'accent' },
];

export const stories: Stories = {
  'failure-suspicion': {
    outcome: '{suspect} crashes and is first declared dead',
    headline: 'Gossip spreads the news that {suspect} has crashed',
    situation: 'With no central monitor, {params.nodes} nodes probe each other using SWIM.',
    why: '{suspect} misses a probe, so {prober} suspects it and gossips that to its peers. A live node would deny the rumor. {suspect} stays silent for {params.suspicionTimeout} ms more, so it is declared dead.',
    takeaway:
      'SWIM detects failures by probing and spreads them by gossip, so each node’s load stays constant as the cluster grows.',
    moments: [
      {
        event: '{suspect} crashes',
        text: '{suspect} crashes',
        reason: 'Nobody notices until a peer probes it.',
        isAnomaly: true,
      },
      {
        event: '{prober} now suspects {suspect}',
        text: '{prober} probes {suspect}, gets no response and suspects it',
        reason: 'Indirect probes through other nodes failed too, so a bad link is unlikely.',
      },
      {
        event: '{listener} suspects {suspect} based on gossip from {relay}',
        text: 'The suspicion spreads from peer to peer',
        reason: 'News rides on the regular probes and responses, so it needs no broadcast.',
        where: ({ relay, prober }) => relay !== prober,
      },
      {
        event: '{prober} declares {suspect} dead after the suspicion timeout',
        text: 'With no denial, {suspect} is declared dead',
        reason: 'The suspicion timeout gave a slow node time to speak up.',
      },
    ],
    picture: {
      lanes: [
        SUSPECT_LANE,
        { name: '{prober}', bars: OPINION_BARS },
        { name: '{firstListener}', bars: LISTENER_BARS },
        { name: '{listener}', bars: LISTENER_BARS },
      ],
      windowMs: [280, 1650],
      span: { from: 2, to: 4, label: '{params.suspicionTimeout} ms to deny it' },
    },
    contrast: {
      label: 'Without the suspicion period',
      settings: { suspicion: 'off' },
      outcome: 'first declared dead after {delayMs} ms',
      headline: 'Without suspicion, detection takes only {delayMs} ms',
      tradeOff:
        'Declaring a node dead after one failed probe detects crashes sooner, but also evicts nodes that were only paused. Suspicion avoids most false alarms, but detects real crashes later.',
    },
    otherContrasts: [
      {
        label: 'With 12 nodes',
        settings: { nodes: '12' },
        outcome: '{suspect} crashes and is first declared dead after {delayMs} ms',
        headline: 'With twice the nodes, detection takes about as long',
        tradeOff:
          'Each node still probes one peer per period, so a crash is noticed about as soon, on average. The news has more nodes to reach, but everyone who hears it passes it on, so that time grows only logarithmically.',
        picture: {
          lanes: [
            { name: 'Cluster', bars: [{ label: '{params.nodes} nodes', tone: 'faded' }] },
            { ...SUSPECT_LANE, name: 'One node', isRole: true, node: '{suspect}' },
            {
              name: 'Peers learn',
              bars: [
                { event: 'now suspects {suspect}', tone: 'warning', isInstant: true },
                { event: 'lists as dead: {suspect}', tone: 'bad', isInstant: true },
              ],
            },
            {
              name: 'Verdict',
              bars: [
                { event: 'now suspects {suspect}', label: 'suspected', tone: 'warning' },
                { event: 'lists as dead: {suspect}', label: 'dead', tone: 'bad' },
              ],
            },
          ],
        },
      },
      {
        label: 'With a 300 ms suspicion timeout',
        settings: { suspicionTimeout: '300' },
        outcome: 'first declared dead after {delayMs} ms',
        headline: 'With a shorter timeout, detection takes only {delayMs} ms',
        tradeOff:
          'The suspicion starts at the same moment, but becomes final sooner. That removes a crashed node faster, but gives a slow or paused one less time to hear the rumor and deny it.',
      },
    ],
    computeFigures(run, { values }) {
      const [first] = findStoryEvents(
        run,
        { event: '{peer} suspects {suspect} based on gossip from {prober}' },
        values,
      );
      return { firstListener: first?.values.peer };
    },
    // The patterns choose every lane and check every claim.
    holdsIn: () => true,
  },
  spread: {
    outcome: 'With push gossip, the rumor reaches all',
    headline: 'Gossip reaches all {params.nodes} nodes in {metrics.rounds} rounds',
    situation: 'Each round, every node that has an update sends it to one random peer.',
    why: 'Every node that hears the update starts spreading it too, so the number of senders multiplies. The last few take longer, because most messages go to nodes that already know.',
    takeaway:
      'Gossip reaches n nodes in O(log n) rounds with no coordinator. The price is redundant messages and eventual consistency.',
    moments: [
      {
        event: '{origin} writes v1',
        text: 'Only {origin} has the update',
        reason: 'The write is acknowledged without waiting for any other node.',
      },
      {
        event: '{second} receives v1: … from {origin}',
        text: '{origin} tells {second}',
        reason: 'It contacts one peer per round, however large the cluster is.',
      },
      {
        event: '{third} receives v1: … from {second}',
        text: '{second} passes it on, and the spread speeds up',
        reason: 'Every receiver becomes a sender, so the count can double in a round.',
      },
      {
        event: 'n4 receives v1',
        text: 'The last node finally hears',
        reason: 'Peers are picked at random, so most pushes now go to nodes that already know.',
      },
    ],
    picture: {
      lanes: ['{origin}', '{second}', '{third}'].map((name) => ({
        name,
        bars: [
          { event: '{node} writes v1', label: 'has the update', tone: 'strong' },
          { event: '{node} receives v1: … from {source}', label: 'heard from {source}', tone: 'strong' },
        ],
      })),
      chart: {
        title: 'Spread',
        unit: 'nodes',
        series: [
          {
            name: 'know',
            legend: 'nodes with the update',
            tone: 'strong',
            chartType: 'step',
            states: ['informed'],
          },
        ],
      },
      windowMs: [0, 420],
    },
    contrast: {
      label: 'If only the first node sends',
      settings: { variant: 'never-forwards' },
      outcome: 'in {rounds} rounds',
      headline: 'With a single sender, it takes {rounds} rounds',
      tradeOff:
        'Forwarding sends many redundant messages, but shares the work and survives the first node’s crash. A single sender uses fewer messages per round, but is slow and a single point of failure.',
      picture: { lanes: [], windowMs: [0, 1900] },
    },
  },
  'no-flapping': {
    outcome: '{suspect} pauses, refutes … never declared dead',
    headline: 'A paused node refutes the gossip that it has failed',
    situation: '{suspect} freezes briefly, as it might for garbage collection.',
    why: 'A missed probe makes {suspect} only a suspect, with {params.suspicionTimeout} ms to respond. It wakes up in time and announces a higher incarnation number, which overrides the rumor, so it stays in the cluster.',
    takeaway:
      'A pause looks just like a crash. Suspect a node before you evict it, or the membership will flap.',
    moments: [
      {
        event: '{suspect} pauses',
        text: '{suspect} freezes',
        reason: 'A paused process can’t answer probes.',
        isAnomaly: true,
      },
      {
        event: '{prober} now suspects {suspect}',
        text: '{prober} suspects it',
        reason: 'Silence doesn’t prove a crash, so it starts a timer instead of evicting the node.',
      },
      {
        event: '{prober} marks {suspect} as alive',
        text: '{suspect} wakes up and refutes the suspicion',
        reason: 'It raises its incarnation number, which marks its announcement as newer than the rumor.',
      },
    ],
    picture: {
      lanes: [
        {
          name: '{suspect}',
          bars: [
            { label: 'up', tone: 'good' },
            {
              event: '{node} learns that it has been marked as suspect and refutes',
              label: 'refutes it',
              tone: 'accent',
            },
          ],
        },
        {
          name: '{prober}’s view',
          node: '{prober}',
          bars: [
            { label: '{suspect} is alive', tone: 'good' },
            ...OPINION_BARS,
            { event: '{node} now suspects', label: 'suspects', tone: 'warning' },
          ],
        },
      ],
      windowMs: [385, 670],
    },
    contrast: {
      label: 'Without the suspicion period',
      settings: { suspicion: 'off' },
      outcome: '{suspect} is only paused but is declared dead',
      headline: 'Without suspicion, a live node is declared dead',
      tradeOff:
        'Suspicion lets a slow node clear its name before its data is moved. The cost is that a real crash goes unconfirmed for the whole timeout.',
      picture: { windowMs: [385, 900] },
    },
  },
  'death-certificate': {
    outcome: 'The tombstone reaches {isolated}, and the item stays deleted',
    headline: 'A tombstone stops gossip from undoing a delete',
    situation: 'An item is deleted while {isolated}, which has a copy, is cut off.',
    why: 'The delete is stored as a tombstone, a newer version that marks the item as gone. When {isolated} returns, the tombstone beats its old copy, so the item can’t spread again.',
    takeaway:
      'Keep a tombstone until every replica has seen it. A node that was away for longer must not rejoin with its old data.',
    moments: [
      {
        event: 'the network partitions',
        text: '{isolated} is cut off with a copy of the item',
        reason: 'It will miss every update until the partition heals.',
        lane: '{isolated}',
        isAnomaly: true,
      },
      {
        event: '{origin} deletes the item',
        text: '{origin} replaces the item with a tombstone',
        reason: 'If it only erased the item, its peers would send it back as news.',
      },
      {
        event: '{isolated} receives v2: deleted from {peer}',
        text: '{isolated} reconnects and gets the tombstone from {peer}',
        reason: 'The higher version wins, whichever node starts the exchange.',
      },
    ],
    picture: {
      lanes: [
        {
          name: '{origin}',
          bars: [
            ...ITEM_BARS,
            { event: '{node} receives v1', label: 'the deleted item is back', tone: 'bad' },
          ],
        },
        { name: '{peer}', bars: ITEM_BARS },
        { name: '{isolated}', bars: ITEM_BARS },
      ],
      windowMs: [220, 920],
    },
    contrast: {
      label: 'Without tombstones',
      settings: { variant: 'no-death-certificate' },
      outcome: 'value comes back',
      headline: 'Without a tombstone, a peer brings the item back',
      tradeOff:
        'Tombstones take up space until every replica has seen them. Erasing an item frees the space right away, but any remaining copy can bring it back.',
    },
  },
};
