import type { Client, Rule, Scenario, Script, Specification } from '@quorum/judge/problem';
import {
  CLIENTS,
  createOverlappingRetry,
  findForAnyClient,
  type History,
  succeeds,
} from '@quorum/judge/problem';

const SMALL = 1;
const LARGE = 2;

/** Returns the existing data of sites that all have doors of these sizes, numbered from 1. */
const createSites = (sizes: readonly number[], sites = ['site-1']) => ({
  compartments: sites.flatMap((site) => sizes.map((size, index) => ({ site, door: index + 1, size }))),
  sites: sites.map((site) => ({ site, doors: sizes.length })),
});

/** Returns the situation at one site, whose number of doors the rules read from the field `doors`. */
const atOneSite = (...sizes: number[]) => ({
  shared: ['site'],
  fields: { doors: sizes.length },
  data: createSites(sizes),
});

const getDoor = (history: History, client: Client) => history.listValues(client, 'deposit')[0];

/** A package is in its compartment from the reply to `deposit` until the kiosk sends `collected`. */
const isInside = (history: History, client: Client) =>
  history.isOk(client, 'deposit') && !history.getStatus(client, 'collected');

/** Finds another client whose package is behind this door of the client's site. */
const findOccupant = (history: History, client: Client, door: unknown) =>
  CLIENTS.find(
    (other) =>
      other !== client &&
      isInside(history, other) &&
      getDoor(history, other) === door &&
      history.getFields(other).site === history.getFields(client).site,
  );

const createRule = (
  requirement: string,
  check: (history: History, client: Client) => string | false | undefined,
): Rule => ({
  requirement,
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) => findForAnyClient((client) => check(history, client)),
});

const onePackagePerDoor = createRule('Two packages are never in one compartment.', (history, client) => {
  const other = isInside(history, client) && findOccupant(history, client, getDoor(history, client));
  return other && `The packages of ${client} and ${other} were given the same compartment.`;
});

const reservationIsHonored = createRule(
  'When a package with a reservation is deposited, it gets exactly one of the doors of its site.',
  (history, client) => {
    const status = history.getStatus(client, 'deposit');
    if (status === 'full') return `${client}'s package had a reservation, but the driver found no room.`;
    const [door, ...others] = history.listValues(client, 'deposit');
    const isDoor = Number(door) >= 1 && Number(door) <= Number(history.getFields(client).doors);
    return (
      status === 'ok' && (!isDoor || others.length > 0) && `${client}'s \`deposit\` did not return one door.`
    );
  },
);

const pickupOpensOwnDoor = createRule(
  "`pickup` returns the door of a package that is in the locker, and never the door of someone else's.",
  (history, client) => {
    const status = history.getStatus(client, 'pickup');
    if (status !== 'ok' && status !== 'unknown') return undefined;
    const doors = history.listValues(client, 'pickup');
    if (isInside(history, client) && (doors.length !== 1 || doors[0] !== getDoor(history, client)))
      return `${client}'s \`pickup\` did not return the one door that the package is behind.`;
    const other = doors.map((door) => findOccupant(history, client, door)).find(Boolean);
    return other && `${client}'s \`pickup\` opened the compartment that holds ${other}'s package.`;
  },
);

const isNotified = (history: History, client: Client) =>
  history.countCalls('notify', history.getFields(client).package_id) > 0;

const customerIsNotified = createRule(
  'A customer is notified of a package that is waiting in the locker, and not before it is deposited.',
  (history, client) =>
    isNotified(history, client)
      ? !history.getStatus(client, 'deposit') && `${client} was notified of a package that has not arrived.`
      : isInside(history, client) && `${client}'s package is in the locker, but ${client} was never told.`,
);

const notifiedInTime: Rule = {
  requirement: 'The customer is notified within a minute of the deposit.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => !isNotified(history, 'A') && 'A minute later, A has not been notified.',
};

const neverOverbooked = createRule(
  'A site never has more reservations than compartments.',
  (history) => history.countReplies('reserve') > 1 && 'Two packages have a reservation for one compartment.',
);

const repeatGetsSameAnswer: Rule = {
  requirement: 'A `reserve` or `deposit` that is repeated gets the same answer.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('A', 'second reserve')
      ? history.listValues('A', 'second deposit').join() !== history.listValues('A', 'deposit').join() &&
        'The second `deposit` did not return the same door.'
      : 'The second `reserve` was refused.',
};

const HAS_ROOM =
  'A reservation is refused only if other packages have reserved or still occupy every compartment that it could use.';

const doorIsFreed = createRule(
  'Once `collected` is acknowledged, the compartment can be reserved again.',
  (history) =>
    history.isOk('A', 'collected') &&
    history.getStatus('C', 'reserve') === 'full' &&
    "A's compartment is empty, but the site stays full.",
);

const safety = [onePackagePerDoor, reservationIsHonored, pickupOpensOwnDoor, customerIsNotified];
const deliver = (client: Client): Script => [client, 'reserve', 'deposit'];
const bothPickUp: Script[] = [
  ['A', 'pickup'],
  ['B', 'pickup'],
];

/** Each site has one compartment of this size. What happens at the second site must not change the first. */
const createTwoSiteScenario = (size: number): Scenario => ({
  title: `A and B want the last ${size === LARGE ? 'large ' : ''}compartment of one site, and C uses another site.`,
  ...atOneSite(size),
  data: createSites([size], ['site-1', 'site-2']),
  clientFields: { C: { site: 'site-2' } },
  before: [['A', 'reserve']],
  clients: [deliver('B')],
  later: [
    ['A', 'deposit'],
    deliver('C'),
    ['C', 'collected'],
    ['B', { operation: 'reserve', as: 'second reserve' }, 'deposit'],
    ['A', 'pickup'],
  ],
  rules: [...safety, succeeds(['A', 'C'], ['reserve'], HAS_ROOM)],
});

const scenarios: Scenario[] = [
  {
    title: 'A package is delivered.',
    ...atOneSite(SMALL),
    clients: [deliver('A')],
    withinSeconds: 60,
    rules: [succeeds(['A'], ['reserve'], HAS_ROOM), notifiedInTime],
  },
  {
    title: 'A reserves the last compartment, and the package is still on its way.',
    ...atOneSite(SMALL),
    clients: [['A', 'reserve']],
    later: [deliver('C')],
    rules: [customerIsNotified, neverOverbooked],
  },
  {
    title: 'Two packages want the last compartment.',
    ...atOneSite(SMALL),
    clients: [deliver('A'), deliver('B')],
    later: bothPickUp,
    rules: safety,
  },
  {
    title: 'Two packages want the last two compartments.',
    ...atOneSite(SMALL, SMALL),
    clients: [deliver('A'), deliver('B')],
    later: [deliver('C'), ...bothPickUp],
    rules: [...safety, succeeds(['A', 'B'], ['reserve'], HAS_ROOM)],
  },
  {
    title: 'A package is reserved and deposited twice, at a site with two compartments.',
    ...atOneSite(SMALL, SMALL),
    clients: [
      [
        'A',
        'reserve',
        { operation: 'reserve', as: 'second reserve' },
        'deposit',
        { operation: 'deposit', as: 'second deposit' },
      ],
    ],
    later: [deliver('C'), ['A', 'pickup']],
    rules: [...safety, succeeds(['C'], ['reserve'], HAS_ROOM), repeatGetsSameAnswer],
  },
  ...[atOneSite(SMALL), atOneSite(SMALL, SMALL)].flatMap((site) => {
    const onePackage = { ...site, shared: ['site', 'package_id'] };
    return [
      createOverlappingRetry('reserve', onePackage),
      createOverlappingRetry('deposit', { ...onePackage, before: [['C', 'reserve']] }),
    ];
  }),
  {
    title: 'A customer opens the only compartment, but leaves the package in it.',
    ...atOneSite(SMALL),
    clients: [['A', 'reserve', 'deposit', 'pickup']],
    later: [deliver('C')],
    rules: safety,
  },
  {
    title: 'A customer collects a package from the only compartment.',
    ...atOneSite(SMALL),
    clients: [['A', 'reserve', 'deposit', 'collected']],
    later: [deliver('C'), ['A', 'pickup'], ['C', 'pickup']],
    rules: [...safety, succeeds(['C'], ['reserve'], HAS_ROOM)],
  },
  {
    title: 'A customer collects a package from the only compartment, and two more packages want it.',
    ...atOneSite(SMALL),
    before: [deliver('A')],
    clients: [['A', 'collected'], deliver('B')],
    later: [deliver('C'), ...bothPickUp],
    rules: safety,
  },
  {
    title: "A's package is collected, and B's stays in the other compartment.",
    ...atOneSite(SMALL, SMALL),
    before: [deliver('B'), deliver('A')],
    clients: [['A', 'collected']],
    later: [deliver('C'), ['B', 'pickup']],
    rules: [...safety, doorIsFreed],
  },
  createTwoSiteScenario(SMALL),
];

const amazonLocker = {
  simplifications: [
    'All compartments have the same size.',
    'A reservation counts against the site from checkout until the package is collected, however long that takes.',
    "Kiosks are online, and turn a customer's code into the package ID.",
  ],
  fields: {
    package_id: { distinct: 220e6 },
    site: { distinct: 20_000, has: { door: 100 } },
    door: { description: 'The doors of each site are numbered from 1.', distinct: 100, bytes: 8 },
    doors: { description: 'How many compartments the site has.', distinct: 1, bytes: 8, value: 100 },
  },
  data: {
    compartments: { description: 'The 2 million compartments, all empty.', fields: ['site', 'door'] },
    sites: { description: 'The 20,000 sites.', fields: ['site', 'doors'] },
  },
  operations: {
    reserve: {
      description: 'A customer chooses a site at checkout. The reply `ok` promises room for the package.',
      fields: ['package_id', 'site'],
      refusals: ['full'],
      p99Ms: 500,
    },
    deposit: {
      description:
        'A driver scans a package that has a reservation. Returns the `:door` that it goes behind.',
      fields: ['package_id', 'site'],
      refusals: ['full'],
      p99Ms: 500,
    },
    pickup: {
      description:
        "A customer enters a package's code, perhaps again after collecting it. Returns the `:door` to open.",
      fields: ['package_id', 'site'],
      refusals: ['unknown'],
      p99Ms: 500,
    },
    collected: {
      description: 'The kiosk reports that the package has been taken out.',
      fields: ['package_id', 'site'],
      p99Ms: 500,
    },
  },
  calls: {
    notify: {
      party: 'sms',
      description: 'Sends the customer the pickup code.',
      fields: ['package_id'],
      deduplicates: 'always',
      isRequired: true,
      medianMs: 300,
      p99Ms: 2000,
    },
  },
  // A package that is not collected in three days is taken back, which is not judged.
  promiseDays: 3,
  scenarios,
  traffic: [
    {
      name: 'packages',
      perSecond: 25,
      shared: ['site'],
      data: createSites([SMALL]),
      clients: [['A', 'reserve', 'deposit']],
      deadlineSeconds: 60,
    },
    {
      name: 'pickups',
      perSecond: 25,
      shared: ['site'],
      data: createSites([SMALL]),
      before: [deliver('A')],
      clients: [['A', 'pickup', 'collected']],
    },
  ],
  peakToAverage: 3.5,
  faults: [{ kind: 'lose a server' }, { kind: 'outage', party: 'sms', seconds: 60, operations: ['deposit'] }],
  monthlyBudget: 50_000,
  notJudged: [
    'offline kiosks',
    'pickup codes',
    'the search for a site',
    'booking by date',
    'packages that nobody collects',
    'the history of each door',
  ],
  deepDives: [
    {
      question:
        'A customer picks a locker site on Monday. How do you make sure that there is room when the package arrives on Thursday?',
      coverage: 'partly judged',
      note: 'A site must never be overbooked, but there are no dates.',
    },
    {
      question: 'A driver scans a package at the kiosk. How do you decide which door opens?',
      coverage: 'judged',
    },
    {
      question:
        'A kiosk loses its connection for three hours. What happens at the site, and how do you catch up afterward?',
      coverage: 'partly judged',
      note: 'Late and repeated reports are judged, but kiosks are always online.',
    },
    {
      question:
        'Customers open a door with a six-digit code. How do you keep anyone else from getting their package?',
      coverage: 'not judged',
      note: 'The judge has no attacker.',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Two packages can be between the same two lines at once. Which single statement decides who gets a compartment?',
    },
    {
      tests: ['Races'],
      text: 'Every request can arrive twice. A second `reserve` or `deposit` must not take a second compartment.',
    },
    {
      tests: ['Races'],
      text: 'A second `collected` can arrive after the compartment has a new package. Free a door only if this package is the one behind it.',
    },
  ],
} satisfies Specification;

const packageFits = createRule(
  'A large package gets a large compartment.',
  (history, client) =>
    history.getFields(client).size === LARGE &&
    getDoor(history, client) === 2 &&
    `${client}'s large package was given a small compartment.`,
);

const { reserve, deposit } = amazonLocker.operations;
const largeAndSmall = atOneSite(LARGE, SMALL);

export default {
  ...amazonLocker,
  followUps: [
    {
      name: 'package-sizes',
      change:
        'Packages and compartments are now small or large. A small package may use a large compartment, but only if no small one is left.',
      simplifications: amazonLocker.simplifications.slice(1),
      fields: {
        ...amazonLocker.fields,
        size: { description: '1 is small, and 2 is large.', distinct: 2, bytes: 8, value: SMALL },
      },
      data: {
        ...amazonLocker.data,
        compartments: { ...amazonLocker.data.compartments, fields: ['site', 'door', 'size'] },
      },
      operations: {
        ...amazonLocker.operations,
        reserve: { ...reserve, fields: [...reserve.fields, 'size'] },
        deposit: { ...deposit, fields: [...deposit.fields, 'size'] },
      },
      scenarios: [
        ...scenarios,
        {
          title: "Door 1 is large and door 2 is small. A's package is small, and B's is large.",
          ...largeAndSmall,
          clientFields: { B: { size: LARGE } },
          clients: [deliver('A'), deliver('B')],
          rules: [...safety, packageFits, succeeds(['A', 'B'], ['reserve'], HAS_ROOM)],
        },
        {
          title: 'Door 1 is large and door 2 is small. Both packages are large.',
          ...largeAndSmall,
          fields: { doors: 2, size: LARGE },
          clients: [deliver('A'), deliver('B')],
          rules: [...safety, packageFits],
        },
        {
          title: 'Door 1 is large and door 2 is small. Both packages are small.',
          ...largeAndSmall,
          clients: [deliver('A'), deliver('B')],
          rules: [...safety, succeeds(['A', 'B'], ['reserve'], HAS_ROOM)],
        },
        createTwoSiteScenario(LARGE),
      ],
      hints: [
        {
          tests: ['Races'],
          text: 'Among the free compartments that fit, which one leaves the most room for later packages?',
        },
      ],
    },
  ],
} satisfies Specification;
