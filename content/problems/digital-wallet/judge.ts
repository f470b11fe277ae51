import type { Client, History, Request, Rule, Scenario, Specification } from '@quorum/judge/problem';
import { createLateRetry, LATE_RETRY_REQUESTS, succeeds } from '@quorum/judge/problem';
import { isEqual, sum } from 'es-toolkit';

const OPENING_BALANCE = 100;
const ARRIVAL_SECONDS = 5;
const ACCOUNTS = ['account-1', 'account-2', 'account-3'];

const readBalance = (account: string, as = `balance of ${account}`): Request => ({
  operation: 'balance',
  as,
  fields: { account },
});
const listBalances = (history: History) =>
  ACCOUNTS.map((account) => history.getTotal('C', `balance of ${account}`));

/** Returns the balances that result if each of these clients' transfers takes effect once. */
const computeBalances = (history: History, senders: readonly Client[]) =>
  ACCOUNTS.map((name) =>
    senders.reduce((balance, client) => {
      const { account, recipient, amount } = history.getFields(client);
      return balance + (recipient === name ? Number(amount) : 0) - (account === name ? Number(amount) : 0);
    }, OPENING_BALANCE),
  );

const listAcknowledged = (history: History) =>
  (['A', 'B'] as const).filter((client) => history.isOk(client, 'transfer'));

const matchesBalances = (history: History, senders: readonly Client[]) =>
  isEqual(computeBalances(history, senders), listBalances(history));

function describeMismatch(history: History): string {
  const balances = listBalances(history);
  const total = OPENING_BALANCE * ACCOUNTS.length;
  return sum(balances) === total
    ? `The balances are ${balances.join(', ')}, but the acknowledged transfers should leave ${computeBalances(history, listAcknowledged(history)).join(', ')}.`
    : `The balances are ${balances.join(', ')}, which add up to ${sum(balances)} instead of ${total}.`;
}

const movesOnce: Rule = {
  requirement:
    'In the end, an acknowledged transfer has moved its amount exactly once, and any other has moved all of it or nothing.',
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const possibleSenders: Client[][] = [[], ['A'], ['B'], ['A', 'B']];
    const isExplained = possibleSenders.some(
      (senders) =>
        listAcknowledged(history).every((client) => senders.includes(client)) &&
        senders.every((client) => history.getStatus(client, 'transfer') !== undefined) &&
        matchesBalances(history, senders),
    );
    return !isExplained && describeMismatch(history);
  },
};

const matchesReplies = (requirement: string): Rule => ({
  requirement,
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    !matchesBalances(history, listAcknowledged(history)) && describeMismatch(history),
});

const noOverdraft: Rule = {
  requirement: 'Nobody sends more than they have.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    Math.min(...listBalances(history), ...computeBalances(history, listAcknowledged(history))) < 0 &&
    `More was sent from an account than the ${OPENING_BALANCE} that it had.`,
};

const SUCCEEDS = 'A transfer that the balance covers succeeds.';
const ARRIVES = `The recipient can see and spend the money within ${ARRIVAL_SECONDS} seconds.`;

const oneSucceeds: Rule = {
  requirement: SUCCEEDS,
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    history.countReplies('transfer') === 0 && 'Neither transfer succeeded, although one of them could have.',
};

const senderSeesDebit: Rule = {
  requirement: "Once a transfer is acknowledged, the sender's `balance` shows it.",
  holds: 'normally',
  checked: 'at the end',
  findViolation(history) {
    const balance = history.getTotal('A', 'balance');
    const [expected] = computeBalances(history, ['A']);
    return balance !== expected && `A's balance is ${balance} after the transfer, and should be ${expected}.`;
  },
};

/** Each of the different transfers moves 1 from the first account to the second. */
const retryMovesNothing: Rule = {
  ...movesOnce,
  findViolation(history) {
    const [sender = 0, recipient = 0] = listBalances(history);
    const moved = Math.max(OPENING_BALANCE - sender, recipient - OPENING_BALANCE);
    return (
      moved > LATE_RETRY_REQUESTS && `${LATE_RETRY_REQUESTS} transfers of 1 changed a balance by ${moved}.`
    );
  },
};

const send = (amount: number, from: number, to: number) => ({
  amount,
  account: `account-${from}`,
  recipient: `account-${to}`,
});

const safety = [noOverdraft, movesOnce, matchesReplies('A refused transfer moves no money.')];
const data = { accounts: ACCOUNTS.map((account) => ({ account, opening_balance: OPENING_BALANCE })) };
const oneTransfer = {
  data,
  clientFields: { A: send(30, 1, 2) },
  clients: [['A', 'transfer']],
  later: [['C', ...ACCOUNTS.map((account) => readBalance(account))]],
} satisfies Partial<Scenario>;
const twoTransfers = {
  ...oneTransfer,
  clients: [
    ['A', 'transfer'],
    ['B', 'transfer'],
  ],
  rules: [succeeds(['A', 'B'], ['transfer'], SUCCEEDS), ...safety],
} satisfies Partial<Scenario>;
/** These reads fill any cache before the money moves. */
const earlierReads = [
  ['C', ...ACCOUNTS.map((account) => readBalance(account, `earlier balance of ${account}`))],
] as const;

const digitalWallet = {
  simplifications: [
    'Every account exists and can receive money, and nobody sends money to themselves.',
    'The database keeps 90 days of transfers. Older ones are archived.',
    'Transfers are spread evenly over the accounts.',
  ],
  fields: {
    transfer_id: {
      description: 'The app creates it, and sends the same one when it retries.',
      distinct: 18e9,
    },
    account: { description: "The caller's own account.", distinct: 100e6 },
    recipient: { description: 'The account that gets the money.', distinct: 100e6 },
    amount: { description: 'A positive whole number.', distinct: 10_000, bytes: 8, value: 30 },
    opening_balance: { distinct: 10_000, bytes: 8, value: OPENING_BALANCE },
    details: {
      description: "The sender's note and the audit details. They take 700 bytes.",
      distinct: 18e9,
      bytes: 700,
    },
  },
  data: {
    accounts: {
      description: 'The 100 million accounts, with the money that is in each.',
      fields: ['account', 'opening_balance'],
    },
  },
  operations: {
    transfer: {
      description:
        'Sends `:amount` from `:account` to `:recipient`. The reply `ok` promises that the money will arrive, and `insufficient` means that the balance is too low.',
      fields: ['transfer_id', 'account', 'recipient', 'amount', 'details'],
      refusals: ['insufficient'],
      p99Ms: 300,
    },
    balance: {
      description: "Returns the account's balance. If the reply has several numbers, they are added up.",
      fields: ['account'],
      p99Ms: 300,
    },
  },
  retentionDays: { details: 90 },
  // Transfers are archived, but the money that they moved stays.
  promiseDays: Infinity,
  scenarios: [
    {
      title: 'Three accounts have 100 each. A sends 30 from the first to the second.',
      ...oneTransfer,
      rules: [succeeds(['A'], ['transfer'], SUCCEEDS), ...safety],
    },
    {
      title: 'Three accounts have 100 each. A tries to send 101 from the first to the second.',
      ...oneTransfer,
      clientFields: { A: send(101, 1, 2) },
      rules: safety,
    },
    {
      title: 'Three accounts have 100 each. A sends 30 from the first to the second, and checks the balance.',
      ...oneTransfer,
      before: earlierReads,
      clients: [['A', 'transfer', 'balance']],
      withinSeconds: ARRIVAL_SECONDS,
      rules: [senderSeesDebit, matchesReplies(ARRIVES)],
    },
    {
      title:
        'Three accounts have 100 each. A sends 30 from the first to the second, and B then sends all 130 on.',
      ...oneTransfer,
      clientFields: { A: send(30, 1, 2), B: send(130, 2, 3) },
      withinSeconds: ARRIVAL_SECONDS,
      later: [['B', 'transfer']],
      rules: [succeeds(['B'], ['transfer'], ARRIVES)],
    },
    {
      title:
        'Three accounts have 100 each. From the first, A sends 60 to the second and B sends 70 to the third.',
      ...twoTransfers,
      clientFields: { A: send(60, 1, 2), B: send(70, 1, 3) },
      rules: [oneSucceeds, ...safety],
    },
    {
      title: 'Three accounts have 100 each. A and B each send 30 from the first to the second.',
      ...twoTransfers,
      clientFields: { A: send(30, 1, 2), B: send(30, 1, 2) },
    },
    {
      title:
        'Three accounts have 100 each. A sends 30 from the first to the third, and B sends it 40 from the second.',
      ...twoTransfers,
      clientFields: { A: send(30, 1, 3), B: send(40, 2, 3) },
    },
    {
      title:
        'Three accounts have 100 each. A sends 30 from the first to the second, and B sends 40 from the second to the third.',
      ...twoTransfers,
      clientFields: { A: send(30, 1, 2), B: send(40, 2, 3) },
    },
    {
      title:
        'Three accounts have 100 each. A sends 30 from the first to the second, and B sends 40 from the second to the first.',
      ...twoTransfers,
      clientFields: { A: send(30, 1, 2), B: send(40, 2, 1) },
    },
    createLateRetry('transfer', ['transfer_id'], {
      data,
      clientFields: { A: send(1, 1, 2) },
      later: oneTransfer.later,
      rules: [retryMovesNothing],
    }),
  ],
  traffic: [
    {
      name: 'transfers',
      perSecond: 12_000,
      data,
      clientFields: oneTransfer.clientFields,
      clients: oneTransfer.clients,
      deadlineSeconds: ARRIVAL_SECONDS,
    },
    {
      name: 'balance checks',
      perSecond: 60_000,
      data,
      clientFields: oneTransfer.clientFields,
      before: oneTransfer.clients,
      clients: [['A', 'balance']],
    },
  ],
  peakToAverage: 5,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 330_000,
  notJudged: [
    'double-entry accounting',
    'history',
    'top-ups and withdrawals',
    'closed accounts',
    'hot accounts',
    'reconciliation',
  ],
  deepDives: [
    { question: 'Two devices spend the same money at once. What happens?', coverage: 'judged' },
    {
      question:
        "The sender's and the recipient's accounts are on different database servers. How do you move the money without losing or creating any?",
      coverage: 'partly judged',
      note: 'Transfers between shards are judged, but the notation has no distributed transactions.',
    },
    {
      question:
        "A transfer doesn't reach its recipient, whose account may be frozen or just unreachable. When does the sender get the money back?",
      coverage: 'judged',
      followUp: 'closed-account',
    },
    {
      question: 'A charity receives 2,000 transfers per second. What breaks?',
      coverage: 'not judged',
      note: 'Transfers are spread evenly.',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Two transfers can read the same balance. Which single statement both checks it and changes it?',
    },
    {
      tests: ['Races'],
      text: 'If the debit and the credit are separate commits, a server can crash between them. What makes the credit happen anyway?',
    },
    {
      tests: ['Races'],
      text: 'Requests and messages can both arrive twice. Record the transfer in the same transaction as each change to a balance.',
    },
  ],
} satisfies Specification;

const MAX_BALANCE = 250;

const onlyOneFits: Rule = {
  requirement: `In the end, a transfer that would lift the recipient above ${MAX_BALANCE} has moved nothing.`,
  holds: 'always',
  checked: 'at the end',
  findViolation(history) {
    const possibleSenders: Client[][] =
      listAcknowledged(history).length > 0 ? [['A'], ['B']] : [[], ['A'], ['B']];
    return (
      !possibleSenders.some((senders) => matchesBalances(history, senders)) &&
      `The balances are ${listBalances(history).join(', ')}, but one transfer should have arrived, and the other sender should have all their money.`
    );
  },
};

const bothAreReturned: Rule = {
  ...onlyOneFits,
  holds: 'normally',
  findViolation(history) {
    const [balance] = listBalances(history);
    return (
      balance !== OPENING_BALANCE &&
      `Neither transfer fits, but the sender is left with ${balance} instead of ${OPENING_BALANCE}.`
    );
  },
};

export default {
  ...digitalWallet,
  followUps: [
    {
      name: 'closed-account',
      change: `No transfer may lift a balance above ${MAX_BALANCE}. Refuse such a transfer with \`over_limit\`, or acknowledge it and then return the money to the sender.`,
      operations: {
        ...digitalWallet.operations,
        transfer: { ...digitalWallet.operations.transfer, refusals: ['insufficient', 'over_limit'] },
      },
      limits: [{ value: MAX_BALANCE, field: 'amount' }],
      scenarios: [
        ...digitalWallet.scenarios,
        {
          title:
            'Three accounts have 100 each. A sends 80 from the first to the third, and B sends it 90 from the second.',
          ...twoTransfers,
          clientFields: { A: send(80, 1, 3), B: send(90, 2, 3) },
          rules: [oneSucceeds, onlyOneFits],
        },
        {
          title: `The second account already has ${MAX_BALANCE}. A and B each send it 30 from the first, which has 100.`,
          ...twoTransfers,
          data: { accounts: data.accounts.with(1, { account: 'account-2', opening_balance: MAX_BALANCE }) },
          clientFields: { A: send(30, 1, 2), B: send(30, 1, 2) },
          rules: [bothAreReturned],
        },
      ],
      hints: [
        {
          tests: ['Races'],
          text: 'A credit can now be refused after the debit. Where do you record that decision, so that a repeated message cannot make the opposite one?',
        },
      ],
    },
  ],
} satisfies Specification;
