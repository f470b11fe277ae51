import {
  findStoryEvents,
  type SimulationRun,
  type Stories,
  type StoryBar,
  type StoryLane,
} from '@quorum/sim';
import { getPbftQuorumSize, type PbftParams } from './params.ts';

/** Replies before this time come from the faulty primary's view. `holdsIn` checks that for other seeds. */
const FIRST_VIEW_END_US = 150_000;

const VIEW_CHANGE_BARS: readonly StoryBar[] = [
  { event: '{node} is changing to view', tone: 'accent' },
  { event: '{node} becomes the primary', label: 'new primary', tone: 'good' },
  { event: '{node} is now backup, view 1', label: 'agreed order', tone: 'good' },
];

const LYING_PRIMARY_LANE: StoryLane = {
  node: 'r0',
  bars: [
    { event: '{node} becomes Byzantine', label: 'sends conflicting orderings', tone: 'bad' },
    { event: 'r1 becomes the primary', label: 'replaced', tone: 'faded' },
  ],
};

/** An equivocating primary rotates the sequence numbers differently for each backup. A letter names each order. */
const createBackupLane = (number: number, order: string): StoryLane => ({
  node: `r${number}`,
  bars: [
    { event: '{node} receives pre-prepare (#1) from r0', label: `told order ${order}`, tone: 'warning' },
    {
      event: '{node} sends reply',
      where: (_, atUs) => atUs < FIRST_VIEW_END_US,
      label: `executes order ${order}`,
      tone: 'bad',
    },
    ...VIEW_CHANGE_BARS,
  ],
});

const BACKUP_LANES = ['A', 'B', 'C'].map((order, i) => createBackupLane(i + 1, order));

export const stories: Stories<SimulationRun<PbftParams>> = {
  'equivocating-primary': {
    outcome: 'r0 equivocates, but no conflicting request is executed',
    headline: 'PBFT replaces a primary that lies',
    situation: 'A Byzantine primary gives each backup a different sequence number for the same request.',
    why: 'Backups compare what they were told, and execute only when {quorum} of {params.replicas} replicas agree. No order gets that quorum, so they time out and replace the primary in a view change.',
    takeaway:
      'With 3f + 1 replicas and quorums of 2f + 1, f liars can delay requests, but can’t make honest replicas disagree.',
    moments: [
      {
        event: 'r0 assigns sequence number 1',
        text: 'The primary tells each backup a different order',
        reason: 'This is equivocation. Every message is validly signed, so no backup can detect it alone.',
        isAnomaly: true,
      },
      {
        event: 'suspects r0',
        text: 'No order gets a quorum, so the backups time out',
        reason: 'Their prepare messages don’t match, so nothing can execute.',
      },
      {
        event: 'r1 becomes the primary',
        text: 'Backup 1 becomes the primary',
        reason: 'A quorum has asked for a view change, and it is next in line.',
      },
      {
        event: '{client}: … →',
        text: 'Requests complete in one agreed order',
        reason: 'Everyone now hears the same order, so the votes match.',
        lane: 'Backup 2',
      },
    ],
    computeFigures: ({ params }) => ({ quorum: getPbftQuorumSize(params) }),
    picture: { lanes: [LYING_PRIMARY_LANE, ...BACKUP_LANES], windowMs: [25, 240] },
    contrast: {
      label: 'With smaller quorums',
      settings: { variant: 'small-quorums' },
      outcome: 'Two honest replicas execute different requests',
      headline: 'With smaller quorums, honest backups diverge',
      tradeOff:
        'A quorum of f + 1 waits for fewer replicas, but the liars can form one with any honest replica. Quorums of 2f + 1 always share an honest member.',
    },
    otherContrasts: [
      {
        label: 'With 3 replicas',
        settings: { replicas: '3', unsafe: 'on' },
        outcome: 'Two honest replicas execute different requests',
        headline: 'With 3 replicas, one liar makes the backups diverge',
        tradeOff:
          'To keep working with one replica silent, three replicas must settle for quorums of two. A lying primary can then form a separate quorum with each backup. With four replicas, any two quorums of three share an honest member.',
      },
      {
        label: 'With a 200 ms timeout',
        settings: { timeout: '200' },
        outcome: 'no conflicting request is executed',
        headline: 'With a {params.timeout} ms timeout, the liar stalls requests for longer',
        tradeOff:
          'Backups replace a primary only after a timeout, so a longer one lets a liar delay requests for longer. A shorter one can replace a primary that is merely slow. Quorums keep honest replicas in agreement either way.',
        picture: { windowMs: [25, 330] },
      },
    ],
    holdsIn(run, { timesUs: [, , replacedUs = 0] }) {
      const [reply] = findStoryEvents(run, { event: 'sends reply' }, {});
      return reply !== undefined && reply.atUs > Math.max(replacedUs, FIRST_VIEW_END_US);
    },
  },
  'too-few-replicas': {
    outcome: 'Two honest replicas execute different requests',
    headline: 'With only {params.replicas} replicas, one liar splits PBFT',
    situation: 'The primary lies, and {quorum} votes make a quorum.',
    why: 'The primary gives each backup a different order, and votes for both. Each backup sees a quorum, made of itself and the liar, so they execute the same writes in opposite orders.',
    takeaway:
      'Any two quorums must share an honest replica. That takes 3f + 1 replicas for f liars, where crashes need only 2f + 1.',
    moments: [
      {
        event: 'r0 assigns sequence number 1',
        text: 'The primary tells each backup a different order',
        reason: 'A Byzantine replica can sign conflicting messages.',
      },
      {
        event: 'r1 sends reply (ok) to c2',
        text: 'Backup 1 executes one write first',
        reason: 'Its own vote and the primary’s make a quorum.',
      },
      {
        event: 'r2 sends reply (ok) to c1',
        text: 'Backup 2 executes the other write first',
        reason: 'It has a quorum too, because the primary voted both ways.',
        isAnomaly: true,
      },
    ],
    computeFigures: ({ params }) => ({ quorum: getPbftQuorumSize(params) }),
    picture: { lanes: [LYING_PRIMARY_LANE, ...BACKUP_LANES.slice(0, 2)], windowMs: [40, 112] },
    contrast: {
      label: 'With 4 replicas',
      settings: { replicas: '4' },
      outcome: 'no conflicting request is executed',
      headline: 'With {params.replicas} replicas, the liar is replaced instead',
      tradeOff:
        'A fourth replica adds a server and more messages in every phase. In return, any two quorums share an honest replica, which won’t vote both ways.',
      picture: { windowMs: [35, 240] },
    },
  },
  'silent-primary': {
    outcome: 'r0 stops responding; a view change makes r1 primary',
    headline: 'A PBFT view change replaces a silent primary',
    situation: 'The primary receives requests, but stops passing them on.',
    why: 'The client gets no reply, so it sends its request to every replica. Each backup starts a timer, and when the request still hasn’t executed, they move to the next primary.',
    takeaway:
      'PBFT needs timeouts for progress, but never for safety. A mistaken view change only costs time.',
    moments: [
      {
        event: 'r0 receives request (put) from {client}',
        text: 'The primary sits on a request',
        reason: 'Only the primary has received it, so no backup knows that anything is wrong.',
        isAnomaly: true,
      },
      {
        event: '{client} sends request (put) to r1',
        text: 'The client resends it to every replica',
        reason: 'Once the backups know about the request, they can hold the primary to a deadline.',
      },
      {
        event: 'r1 becomes the primary',
        text: 'The backups time out, and one takes over',
        reason: 'A view change needs a quorum, so a faulty backup can’t force one alone.',
      },
      {
        event: '{client}: put … → ok',
        text: 'The request completes',
        reason: 'The honest replicas make a quorum without the old primary.',
      },
    ],
    picture: {
      lanes: [
        {
          node: 'r0',
          bars: [
            { event: '{node} becomes Byzantine', label: 'silent', tone: 'bad' },
            { event: 'r1 becomes the primary', label: 'replaced', tone: 'faded' },
          ],
        },
        {
          node: 'r1',
          bars: [
            { label: 'unaware', tone: 'faded' },
            {
              event: '{node} receives request (put) from {client}',
              label: 'sees no progress',
              tone: 'warning',
            },
            ...VIEW_CHANGE_BARS,
          ],
        },
        {
          name: 'Client',
          isRole: true,
          node: 'c2',
          bars: [
            { event: '{node} requests', label: 'waiting', tone: 'warning' },
            { event: '{node}: … →', label: 'served', tone: 'good' },
          ],
        },
      ],
      windowMs: [85, 385],
    },
    contrast: {
      label: 'Without view changes',
      settings: { variant: 'never-suspects' },
      outcome: 'A request is stalled',
      headline: 'Without a view change, the client keeps waiting',
      tradeOff:
        'View changes are expensive, and a short timeout can remove a primary that is only slow. Without them, one faulty primary stops the whole service.',
    },
  },
};
