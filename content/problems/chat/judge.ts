import {
  type Client,
  createLateRetry,
  type Fields,
  findForAnyClient,
  type History,
  type Request,
  type Rule,
  type Scenario,
  type Script,
  type Specification,
  START_TIME,
  succeeds,
  type Traffic,
  type Value,
} from '@quorum/judge/problem';
import { range } from 'es-toolkit';

const RETENTION_DAYS = 365;
const PAGE_SIZE = 100;

/** Lists the messages in a reply, in the order in which the app shows them. */
const listMessages = (history: History, client: Client, request: string) =>
  history.listValues(client, request).filter((value) => String(value).startsWith('message-'));

const hasMessage = (history: History, reader: Client, request: string, sender: Client) => {
  const { message_id, text } = history.getFields(sender);
  const values = history.listValues(reader, request);
  return [message_id, text].every((field) => values.some((value) => value === field));
};

/** A new device reads the whole conversation. */
const readAll: Request = { operation: 'sync', as: 'history' };

/** Syncs again from one of the positions in the previous reply. */
const syncAfter = (choosePosition: (...positions: number[]) => number): Request => ({
  operation: 'sync',
  as: 'next sync',
  fields(reply) {
    const positions = reply.flat().filter((value) => typeof value === 'number');
    return { cursor: positions.length > 0 ? choosePosition(...positions) : 0 };
  },
});

/** Lists what B's device shows after its two syncs. */
const listShown = (history: History) => [
  ...listMessages(history, 'B', 'sync'),
  ...listMessages(history, 'B', 'next sync'),
];

const neverLost: Rule = {
  requirement: 'A message that is acknowledged stays in its conversation for at least a year.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient(
      (client) =>
        history.isOk(client, 'send') &&
        !hasMessage(history, 'C', 'history', client) &&
        `${client}'s message was acknowledged, but it is not in the conversation.`,
    ),
};

const shownOnce: Rule = {
  requirement: 'A device never shows a message twice.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    [listMessages(history, 'C', 'history'), listShown(history)].some(
      (messages) => new Set(messages).size < messages.length,
    ) && 'A device shows the same message twice.',
};

const sameOrder: Rule = {
  requirement: 'Every device shows the same messages in the same order. It may lag, but it never skips one.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const all = listMessages(history, 'C', 'history');
    const shown = listShown(history);
    return (
      shown.some((message, index) => message !== all[index]) &&
      `B's device shows ${shown.join(', ')}, but a new device shows ${all.join(', ') || 'nothing'}.`
    );
  },
};

const secondMessage = { message_id: 'message-2-A', sent_at: START_TIME - 5 };

const inSendingOrder: Rule = {
  requirement: 'A message that is sent after another was acknowledged comes after it.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    if (!history.isOk('A', 'second send')) return undefined;
    const [first, second] = listMessages(history, 'C', 'history');
    if (second === undefined) return "The conversation has only one of A's two messages.";
    return first !== 'message-A' && "A's second message comes before the first.";
  },
};

const alertedInTime: Rule = {
  requirement: '`alert` is called for each message within 10 seconds, and only once `sync` can return it.',
  holds: 'without faults',
  checked: 'at the end',
  findViolation(history) {
    if (history.countCalls('alert', 'message-A') === 0) return 'Ten seconds later, nobody has been alerted.';
    return (
      !listShown(history).includes('message-A') && "B synced after the alert, and did not get A's message."
    );
  },
};

const keptApart: Rule = {
  requirement: '`sync` returns the messages of the given conversation, and no others.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    (['A', 'B'] as const).some(
      (client) => listMessages(history, client, 'history').join() !== `message-${client}`,
    ) && 'A conversation does not have exactly the message that was sent to it.',
};

const catchesUp: Rule = {
  requirement: 'A device that syncs again gets the messages after its cursor, and only those.',
  holds: 'normally',
  checked: 'at the end',
  findViolation(history) {
    const messages = listMessages(history, 'B', 'next sync');
    return (
      messages.join() !== 'message-A' &&
      `Only message-A comes after the cursor, but B got ${messages.join(', ') || 'nothing'}.`
    );
  },
};

const replyIsOnePage: Rule = {
  requirement: `A reply to \`sync\` has at most ${PAGE_SIZE} messages, however long the conversation is.`,
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    listMessages(history, 'C', 'history').length > PAGE_SIZE && 'One reply has the whole conversation.',
};

const longConversation = range(PAGE_SIZE + 1).map(
  (number): Script => [
    'C',
    { operation: 'send', fields: { message_id: `message-${number}`, text: `text-${number}` } },
  ],
);

const pagesSkipNothing: Rule = {
  ...sameOrder,
  findViolation(history) {
    const shown = listShown(history);
    const skipped = longConversation.findIndex((_, number) => shown[number] !== `message-${number}`);
    return (
      skipped !== -1 &&
      `After two syncs, B's device shows ${shown[skipped] ?? 'nothing'} in place of message-${skipped}.`
    );
  },
};

const DAY_SECONDS = 24 * 3600;

/** Each message of a slow conversation is sent while the one before must still be kept. */
const SLOW_INTERVAL_DAYS = 300;

function createSlowConversation(messageCount: number): Scenario {
  const numbers = range(messageCount);
  const getSeconds = (number: number) => number * SLOW_INTERVAL_DAYS * DAY_SECONDS;
  const endsWithLatest: Rule = {
    ...neverLost,
    holds: 'normally',
    findViolation(history) {
      const listLastTwo = (number: number) =>
        listMessages(history, 'C', `history ${number}`).slice(-2).join();
      const number = numbers
        .slice(1)
        .find(
          (one) =>
            !history.isOk('A', `send ${one}`) || listLastTwo(one) !== `message-${one - 1},message-${one}`,
        );
      return (
        number !== undefined &&
        `The day after message-${number} was sent, the conversation does not end with it and the one before.`
      );
    },
  };
  return {
    title: `A conversation gets a message every ${SLOW_INTERVAL_DAYS} days.`,
    shared: ['conversation'],
    before: numbers.flatMap((number): Script[] => {
      const atSeconds = getSeconds(number);
      const fields = {
        message_id: `message-${number}`,
        text: `text-${number}`,
        sent_at: START_TIME + atSeconds,
      };
      return [
        ['A', { operation: 'send', as: `send ${number}`, fields, atSeconds }],
        ['C', { operation: 'sync', as: `history ${number}`, atSeconds: atSeconds + DAY_SECONDS }],
      ];
    }),
    clients: [],
    withinSeconds: getSeconds(messageCount - 1) + DAY_SECONDS,
    rules: [endsWithLatest],
  };
}

const SENDS_SUCCEED = 'Sending succeeds.';

const chat = {
  simplifications: [
    'Every request comes from a member of the conversation. `call alert` stands for the gateways and the push provider.',
    'The app shows what `sync` returns, in that order. It does not sort, remove duplicates or look for gaps.',
    'The stores are sized for one year, which is 730 billion messages. We assume 1 billion conversations, and two syncs for each message.',
  ],
  fields: {
    message_id: {
      description: 'The app creates it at random, and sends the same one when it retries.',
      distinct: 730e9,
    },
    conversation: { distinct: 1e9 },
    sender: { distinct: 50e6 },
    text: {
      description: 'It takes about 100 bytes. Different messages can have the same.',
      distinct: 730e9,
      bytes: 100,
    },
    sent_at: {
      description: "The time on the sender's device, whose clock can be wrong.",
      distinct: 730e9,
      bytes: 8,
      value: START_TIME,
    },
    cursor: {
      description: 'The highest position that the device has received in this conversation, or 0 at first.',
      distinct: 730e9,
      bytes: 8,
      value: 0,
    },
  },
  operations: {
    send: {
      description: 'A member sends a message. The reply `ok` is the check mark.',
      fields: ['message_id', 'conversation', 'sender', 'text', 'sent_at'],
      p99Ms: 200,
    },
    sync: {
      description:
        'Returns the `message_id`, the `text` and the position of the messages after the cursor, oldest first. A reply has the first 100, or as many as there are. A position is a positive number of your choice, and the reply must have no other numbers.',
      fields: ['conversation', 'cursor'],
      returns: ['message_id', 'text'],
      pageSize: PAGE_SIZE,
    },
  },
  calls: {
    alert: {
      party: 'push',
      description: "Tells the members' devices to sync.",
      fields: ['message_id', 'conversation'],
      deduplicates: 'always',
      isRequired: true,
      medianMs: 120,
      p99Ms: 800,
    },
  },
  retentionDays: { text: RETENTION_DAYS },
  scenarios: [
    {
      title: 'A sends a message, and C reads it later.',
      shared: ['conversation'],
      clients: [['A', 'send']],
      withinSeconds: RETENTION_DAYS * 86_400 - 1,
      isWindow: true,
      later: [['C', readAll]],
      rules: [succeeds(['A'], ['send'], SENDS_SUCCEED), neverLost, shownOnce],
    },
    {
      title: 'A sends a message while B is online.',
      shared: ['conversation'],
      clients: [
        ['A', 'send'],
        ['B', { operation: 'sync', afterCall: 'alert' }],
      ],
      withinSeconds: 10,
      rules: [alertedInTime],
    },
    {
      title: 'A sends a message, and then another with the same text from a second device.',
      shared: ['conversation'],
      clients: [['A', 'send', { operation: 'send', as: 'second send', fields: secondMessage }]],
      later: [['C', readAll]],
      rules: [succeeds(['A'], ['second send'], SENDS_SUCCEED), neverLost, shownOnce, inSendingOrder],
    },
    {
      title: 'B has read the first of two messages, and comes back for the rest.',
      shared: ['conversation'],
      before: [['C', 'send', 'sync']],
      clients: [['A', 'send']],
      withinSeconds: 10,
      later: [['B', 'sync', syncAfter(Math.min)]],
      rules: [catchesUp],
    },
    {
      title: 'A sends a message, and B answers when the conversation has been quiet.',
      shared: ['conversation'],
      clients: [['A', 'send']],
      later: [
        ['B', 'send'],
        ['C', readAll],
      ],
      rules: [neverLost],
    },
    {
      title: 'A and B write in different conversations.',
      clients: [
        ['A', 'send'],
        ['B', 'send'],
      ],
      later: [
        ['A', readAll],
        ['B', readAll],
      ],
      rules: [keptApart],
    },
    {
      title: 'A and B write at the same time, and B syncs twice.',
      shared: ['conversation'],
      clients: [
        ['A', 'send'],
        ['B', 'send', 'sync', syncAfter(Math.max)],
      ],
      later: [['C', readAll]],
      rules: [succeeds(['A', 'B'], ['send'], SENDS_SUCCEED), neverLost, shownOnce, sameOrder],
    },
    {
      title: `A new device opens a conversation that has ${longConversation.length} messages.`,
      shared: ['conversation'],
      // Time passes between later scripts, so no design is left with a hundred delayed messages to put in every order.
      clients: [],
      later: [...longConversation, ['C', readAll], ['B', 'sync', syncAfter(Math.max)]],
      rules: [replyIsOnePage, pagesSkipNothing],
    },
    createLateRetry('send', ['message_id'], {
      shared: ['conversation'],
      later: [['C', readAll]],
      rules: [shownOnce],
    }),
    // The first gives a short counterexample, and the second spans over ten years.
    ...[3, 14].map(createSlowConversation),
  ],
  traffic: [
    { name: 'messages', perSecond: 50_000, clients: [['A', 'send']], deadlineSeconds: 10 },
    { name: 'syncs', perSecond: 100_000, before: [['A', 'send']], clients: [['A', 'sync']] },
  ],
  peakToAverage: 2.2,
  faults: [{ kind: 'lose a server' }, { kind: 'outage', party: 'push', seconds: 60, operations: ['send'] }],
  monthlyBudget: 540_000,
  notJudged: ['connections and reconnects', 'fan-out to devices', 'membership', 'presence', 'read receipts'],
  deepDives: [
    {
      question:
        'Several people write in one conversation at the same moment. How does everyone see the same order?',
      coverage: 'judged',
    },
    {
      question:
        'Phones lose their connections all the time. How do you make sure that a message is never lost and never shown twice?',
      coverage: 'judged',
    },
    {
      question: 'How do you deliver to a group of 500?',
      coverage: 'partly judged',
      followUp: 'connections',
      note: 'That covers the devices that are online. The follow-up `chat-list` has the choice between fan-out on write and on read. Sockets and receipts are left out.',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'A device remembers only one number per conversation. What goes wrong if position 2 becomes visible before position 1?',
    },
    {
      tests: ['Races'],
      text: 'A send can arrive twice, and a server can crash between any two lines. Which field identifies the repeat?',
    },
    {
      tests: ['Races'],
      text: 'Choose the position and store the message in one atomic step, or let one consumer per conversation do both in order.',
    },
  ],
} satisfies Specification;

/** The follow-ups about delivery need to know who is in each conversation. */
const groups = {
  simplifications: [
    'Members never join or leave. A conversation has 3 on average and up to 500, and a user is in 60 conversations.',
    'We assume that 200 messages per second go to groups of 500, on top of the others.',
  ],
  fields: {
    ...chat.fields,
    user: { description: 'A member.', distinct: 50e6, has: { conversation: 60 } },
    conversation: { distinct: 1e9, has: { user: 3 } },
  },
  data: { members: { description: 'Who is in each conversation.', fields: ['conversation', 'user'] } },
  // These scenarios are not about fan-out, and each further member would multiply their orders of events.
  scenarios: chat.scenarios.map(
    (scenario): Scenario =>
      scenario.shared?.includes('conversation') ? { ...scenario, data: listMembers(['user-C']) } : scenario,
  ),
  traffic: [
    ...chat.traffic,
    {
      name: 'messages to groups of 500',
      perSecond: 200,
      has: { conversation: { user: 500 } },
      clients: [['A', 'send']],
      deadlineSeconds: 10,
    },
  ],
} satisfies Partial<Specification>;

/** Takes the members of `conversation-1`, then those of `conversation-2`, and so on. */
function listMembers(...conversations: string[][]): { members: Fields[] } {
  return {
    members: conversations.flatMap((users, index) =>
      users.map((user) => ({ conversation: `conversation-${index + 1}`, user })),
    ),
  };
}

const HEARTBEAT_SECONDS = 30;

const PHONE = { device: 'phone-B', connection: 'connection-1', gateway: 'gateway-1' };
const RECONNECTED_PHONE = { ...PHONE, connection: 'connection-2', gateway: 'gateway-2' };
const LAPTOP = { ...PHONE, device: 'laptop-B', connection: 'connection-3' };
const TABLET = { ...PHONE, device: 'tablet-B', connection: 'connection-4' };
const OTHER_MEMBER = { device: 'phone-C', connection: 'connection-5', gateway: 'gateway-2' };
const STRANGER = { user: 'user-9', device: 'phone-9', connection: 'connection-9', gateway: 'gateway-1' };

const report = (operation: 'connect' | 'disconnect', fields: Fields): Exclude<Request, string> => ({
  operation,
  fields,
  as: `${operation} ${fields.connection}`,
});

const formatConnection = ({ connection, gateway }: Fields) => `${connection} on ${gateway}`;

const listDeliveries = (history: History, message: string): string[] =>
  history.listCalls('deliver', message).map(({ fields }) => formatConnection(fields));

/** A delivery is best effort, because a device that misses one gets the message on its next sync. */
const reachesConnections = (connections: readonly Fields[], messages = ['message-A']): Rule => ({
  requirement: '`deliver` is called within 10 seconds for each open connection of each member.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    messages
      .flatMap((message) =>
        connections
          .map(formatConnection)
          .filter((connection) => !listDeliveries(history, message).includes(connection))
          .map((connection) => `\`deliver\` was not called for ${message} and ${connection}.`),
      )
      .at(0),
});

const reachesNoOthers = (connections: readonly Fields[]): Rule => ({
  requirement:
    '`deliver` is not called for a user outside the conversation, or for a connection that was reported closed before the message was sent.',
  holds: 'normally',
  checked: 'at the end',
  findViolation(history) {
    const other = listDeliveries(history, 'message-A').find(
      (one) => !connections.map(formatConnection).includes(one),
    );
    return other && `\`deliver\` was called for ${other}.`;
  },
});

const deliveredOnceStored: Rule = {
  requirement: '`deliver` is called only once `sync` can return the message.',
  holds: 'without faults',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('B', 'sync') &&
    !listShown(history).includes('message-A') &&
    "B synced when it was told to, and did not get A's message.",
};

/** A message just before each heartbeat shows a session that expires although its heartbeats go on. */
function createLongConnection(): Scenario {
  const intervalSeconds = HEARTBEAT_SECONDS - 1;
  const beats = range(12);
  return {
    title: 'B stays connected, and A writes every half minute.',
    shared: ['conversation'],
    data: listMembers(['user-B']),
    before: beats.flatMap((beat): Script[] => [
      ['B', { ...report('connect', PHONE), as: `heartbeat ${beat}`, atSeconds: beat * intervalSeconds }],
      [
        'A',
        {
          operation: 'send',
          as: `send ${beat}`,
          fields: { message_id: `message-${beat}` },
          atSeconds: (beat + 1) * intervalSeconds - 1,
        },
      ],
    ]),
    clients: [],
    later: [['B', { ...report('connect', PHONE), as: 'last heartbeat' }]],
    withinSeconds: beats.length * intervalSeconds + 10,
    rules: [
      reachesConnections(
        [PHONE],
        beats.slice(0, -1).map((beat) => `message-${beat}`),
      ),
    ],
  };
}

const connections = {
  change:
    'You now deliver to the devices that are online. Each has a connection to one of 160 gateways, which report to you.',
  simplifications: [
    'Every request comes from a member of the conversation. `call alert` stands for the push provider, and the gateways hold the sockets.',
    ...chat.simplifications.slice(1),
    ...groups.simplifications,
    'Ten million connections are open, and we assume that 10,000 open and close each second. A user has up to five devices, and a recipient has one online on average.',
  ],
  fields: {
    ...groups.fields,
    user: { ...groups.fields.user, has: { ...groups.fields.user.has, device: 1, connection: 1, gateway: 1 } },
    device: { distinct: 100e6 },
    connection: { description: 'A device gets a new one each time that it connects.', distinct: 10e6 },
    gateway: { distinct: 160 },
  },
  data: groups.data,
  operations: {
    ...chat.operations,
    connect: {
      description: `A gateway reports an open connection. It repeats this as a heartbeat, at least every ${HEARTBEAT_SECONDS} seconds for as long as the device answers.`,
      fields: ['user', 'device', 'connection', 'gateway'],
    },
    disconnect: {
      description:
        'A gateway reports that a connection has closed. It may notice only after the device has connected again.',
      fields: ['user', 'device', 'connection', 'gateway'],
    },
  },
  calls: {
    ...chat.calls,
    deliver: {
      party: 'gateways',
      description:
        'Has a gateway tell the device on one connection to sync. It does nothing if the connection has closed.',
      fields: ['message_id', 'conversation', 'connection', 'gateway'],
      deduplicates: 'always',
      isRequired: true,
      medianMs: 1,
      p99Ms: 10,
    },
  },
  scenarios: [
    {
      title: 'A sends a message while B is connected.',
      shared: ['conversation'],
      data: listMembers(['user-B']),
      before: [['B', report('connect', PHONE)]],
      clients: [
        ['A', 'send'],
        ['B', { operation: 'sync', afterCall: 'deliver' }],
      ],
      withinSeconds: 10,
      rules: [reachesConnections([PHONE]), deliveredOnceStored],
    },
    {
      title:
        'B’s phone reconnects to another gateway, and the first reports the old connection closed. Then A writes.',
      shared: ['conversation'],
      data: listMembers(['user-B']),
      before: [['B', report('connect', PHONE)]],
      clients: [
        ['B', report('connect', RECONNECTED_PHONE)],
        ['B', report('disconnect', PHONE)],
      ],
      later: [['A', 'send']],
      withinSeconds: 10,
      rules: [reachesConnections([RECONNECTED_PHONE]), reachesNoOthers([RECONNECTED_PHONE])],
    },
    {
      title:
        'A writes to a group. B has two devices online and has closed a third, C has one, and a stranger is online too.',
      shared: ['conversation'],
      data: listMembers(['user-8', 'user-B', 'user-C'], [STRANGER.user]),
      before: [
        [
          'B',
          ...[PHONE, LAPTOP, TABLET].map((device) => report('connect', device)),
          report('disconnect', TABLET),
        ],
        ['C', report('connect', OTHER_MEMBER), report('connect', STRANGER)],
      ],
      clients: [['A', 'send']],
      withinSeconds: 10,
      rules: [reachesConnections, reachesNoOthers].map((createRule) =>
        createRule([PHONE, LAPTOP, OTHER_MEMBER]),
      ),
    },
    createLongConnection(),
    ...groups.scenarios,
  ],
  traffic: [
    ...groups.traffic.map(
      (traffic: Traffic): Traffic => ({
        ...traffic,
        before: [['A', 'connect'], ...(traffic.before ?? [])],
      }),
    ),
    { name: 'heartbeats', perSecond: 330_000, before: [['A', 'connect']], clients: [['A', 'connect']] },
    { name: 'connections', perSecond: 10_000, clients: [['A', 'connect', 'disconnect']] },
  ],
  notJudged: ['the sockets themselves', 'a gateway that dies', 'presence', 'read receipts'],
  hints: [
    {
      tests: ['Races'],
      text: 'Keep a registry of who is connected where. After a reconnect, which row should the late `disconnect` remove?',
    },
    {
      tests: ['Races'],
      text: 'A flow has one `for each row`. Go through the members in one flow, and `send` to another that goes through a member’s connections.',
    },
  ],
} satisfies Partial<Specification> & { change: string };

/** @param listNewest Returns the newest message of each of the readers' conversations. */
const listsNewest = (
  readers: readonly Client[],
  listNewest: (history: History) => readonly Value[],
): Rule => ({
  requirement:
    '`chats` comes to return the newest message of each of the user’s conversations, and no others.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const format = (messages: readonly Value[]) => messages.toSorted().join(', ') || 'nothing';
    const expected = format(listNewest(history));
    const reader = readers.find((one) => format(listMessages(history, one, 'chats')) !== expected);
    return (
      reader &&
      `${reader}'s list has ${format(listMessages(history, reader, 'chats'))}, but should have ${expected}.`
    );
  },
});

const findLastInHistory = (history: History) => listMessages(history, 'C', 'history').slice(-1);

const sendTo = (conversation: number, message: number): Request => ({
  operation: 'send',
  as: `send ${message}`,
  fields: { conversation: `conversation-${conversation}`, message_id: `message-${message}` },
});

const chatList = {
  change:
    'The app now opens on a list of the user’s conversations, from which a device that was offline learns what to sync.',
  simplifications: [
    ...chat.simplifications,
    ...groups.simplifications,
    'We assume that the list is loaded 10,000 times per second.',
  ],
  fields: groups.fields,
  data: groups.data,
  operations: {
    ...chat.operations,
    chats: {
      description:
        'Returns the `message_id` of the newest message in each of the user’s conversations, in any order.',
      fields: ['user'],
      returns: ['message_id'],
    },
  },
  scenarios: [
    {
      title: 'A writes to a group, whose members look later.',
      shared: ['conversation'],
      data: listMembers(['user-B', 'user-C']),
      clients: [['A', 'send']],
      later: [
        ['C', readAll, 'chats'],
        ['B', 'chats'],
      ],
      rules: [listsNewest(['B', 'C'], findLastInHistory)],
    },
    {
      title: 'A and B write at the same time, and C looks later.',
      shared: ['conversation'],
      data: listMembers(['user-C']),
      clients: [
        ['A', 'send'],
        ['B', 'send'],
      ],
      later: [['C', readAll, 'chats']],
      rules: [listsNewest(['C'], findLastInHistory)],
    },
    {
      title: 'Three conversations have messages, and B is in two of them. A writes in the first.',
      shared: ['conversation'],
      data: listMembers(['user-B'], ['user-B'], ['user-C']),
      before: [['C', sendTo(1, 1), sendTo(2, 2), sendTo(3, 3)]],
      clients: [['A', 'send']],
      later: [['B', 'chats']],
      withinSeconds: 10,
      rules: [
        {
          ...listsNewest(['B'], () => ['message-2', 'message-A']),
          requirement: 'A message is in its members’ lists within 10 seconds.',
          holds: 'normally',
        },
      ],
    },
    ...groups.scenarios,
  ],
  traffic: [
    ...groups.traffic,
    { name: 'lists', perSecond: 10_000, before: [['A', 'send']], clients: [['A', 'chats']] },
  ],
  notJudged: ['connections and reconnects', 'unread counts', 'presence', 'read receipts'],
  hints: [
    {
      tests: ['Races', 'Capacity', 'Load'],
      text: 'Either write a row for each member when a message arrives, or read each conversation when the list is loaded.',
    },
    {
      tests: ['Races'],
      text: 'The rows of a fan-out are written in any order, and some of them twice. What keeps an older message from replacing a newer one?',
    },
  ],
} satisfies Partial<Specification> & { change: string };

export default {
  ...chat,
  followUps: [
    {
      name: 'busy-channel',
      change:
        'There are now public channels for live events. The busiest one gets 2,000 messages per second.',
      traffic: [
        ...chat.traffic,
        {
          name: 'messages in the busiest channel',
          perSecond: 2000,
          hottest: { conversation: 1 },
          clients: [['A', 'send']],
          deadlineSeconds: 10,
        },
      ],
      hints: [
        {
          tests: ['Capacity', 'Load'],
          text: 'More shards do not help one conversation. How could many of its messages share one commit?',
        },
      ],
    },
    { name: 'connections', ...connections },
    { name: 'chat-list', ...chatList },
  ],
} satisfies Specification;
