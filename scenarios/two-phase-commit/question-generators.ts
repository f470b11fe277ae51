import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getEventsOfKind, getFaultEvents, getTimeBeforeArrival } from '@quorum/sim';
import { formatUsAsMs, getElementOrThrow } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { TwoPhaseCommitMetrics } from './metrics.ts';
import type { TwoPhaseCommitParams } from './params.ts';
import { listStateEvents } from './presentation.ts';
import { COORDINATOR_NODE_ID } from './protocol.ts';

/** Asks when a transaction commits. The commit point is a disk write, not a message. */
const commitPoint: QuestionGenerator<TwoPhaseCommitParams> = {
  id: '2pc-commit-point',
  topic: 'consensus',
  level: 3,
  preset: 'commit',
  generate(run) {
    const decided = listStateEvents(run).find(
      (e) => e.node === COORDINATOR_NODE_ID && e.state === 'committed',
    );
    const votes = findEvents(run, 'vote').filter((v) => v.yes);
    const participantCommits = listStateEvents(run).filter(
      (e) => e.node !== COORDINATOR_NODE_ID && e.state === 'committed',
    );
    const voting = listStateEvents(run).find((e) => e.node === COORDINATOR_NODE_ID && e.state === 'voting');
    const [ended] = findEvents(run, 'forget');
    if (!decided || !voting || !ended || votes.length < 2 || participantCommits.length < votes.length)
      return undefined;
    const choices = [
      {
        text: `${formatUsAsMs(decided.at)}, when the coordinator’s decision is on disk`,
        isCorrect: true,
        explanation: 'From then on, no crash can turn it into an abort, even if no participant knows yet.',
      },
      {
        text: `${formatUsAsMs(getElementOrThrow(votes, -1).at)}, when the last participant votes yes`,
        isCorrect: false,
        explanation:
          'If the coordinator had crashed before logging its decision, it would have aborted on recovery.',
      },
      {
        text: `${formatUsAsMs(getElementOrThrow(participantCommits, -1).at)}, when the last participant commits on disk`,
        isCorrect: false,
        explanation: 'The outcome was already final by then, and the participants were only applying it.',
      },
      {
        text: `${formatUsAsMs(ended.at)}, when the last acknowledgment arrives`,
        isCorrect: false,
        explanation: 'Acknowledgments only let the coordinator discard its record.',
      },
    ];
    if (new Set(choices.map((c) => c.text)).size < choices.length) return undefined;
    return {
      until: ended.at + 1000,
      prompt: `In this run, when does ${ended.tx} reach its commit point, after which the outcome can no longer change?`,
      choices,
      explanation:
        'The commit point is a single forced write on the coordinator. A coordinator crash before it leads to an abort, and a crash after it leads to a commit. The coordinator learns the outcome before anyone else, which is why participants can be blocked.',
    };
  },
};

/** Asks what a participant can do when it has voted yes and the coordinator is down. */
const inDoubt: QuestionGenerator<TwoPhaseCommitParams> = {
  id: '2pc-blocked',
  topic: 'consensus',
  level: 3,
  preset: 'coordinator-crash',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    const inquiry = crash && findEvents(run, 'inquire').find((n) => n.at > crash.at);
    if (!inquiry) return undefined;
    const { node, tx } = inquiry;
    return {
      until: getTimeBeforeArrival(run, node, inquiry.at),
      prompt: `The coordinator is down. ${node} voted yes on ${tx}, asks for the decision at ${formatUsAsMs(inquiry.at)} and gets no response. What can ${node} safely do with its locked row?`,
      choices: [
        {
          text: 'Hold the lock and keep asking, for as long as it takes',
          isCorrect: true,
          explanation:
            'A yes vote is a commitment to accept either outcome, and only the coordinator’s log has that outcome.',
        },
        {
          text: `Abort ${tx} and release the lock after a timeout`,
          isCorrect: false,
          explanation:
            'The coordinator may have committed and notified another participant just before crashing.',
        },
        {
          text: `Commit ${tx} and release the lock, to match its own vote`,
          isCorrect: false,
          explanation: 'Another participant may have voted no, or a vote may have been lost.',
        },
        {
          text: 'Release the lock but keep the transaction open',
          isCorrect: false,
          explanation: 'Other transactions could read or overwrite data that may have to be rolled back.',
        },
      ],
      explanation:
        'Between voting yes and learning the decision, a participant is in doubt and cannot commit or abort on its own. This makes two-phase commit a blocking protocol. The usual fix is to make the coordinator highly available by replicating its log with consensus.',
    };
  },
};

/** Asks who may abort when one participant has not voted yet. */
const mayAbort: QuestionGenerator<TwoPhaseCommitParams> = {
  id: '2pc-who-may-abort',
  topic: 'consensus',
  level: 2,
  preset: 'participant-timeout',
  generate(run) {
    const [unilateralAbort] = findEvents(run, 'abort alone');
    const votes = findEvents(run, 'vote').filter(
      (v) => v.yes && unilateralAbort !== undefined && v.at < unilateralAbort.at,
    );
    if (!unilateralAbort || votes.length < 2) return undefined;
    const [first, second] = votes.map((v) => v.node);
    const { tx } = getElementOrThrow(votes, 0);
    return {
      until: unilateralAbort.at - 1,
      prompt: `${first} and ${second} have voted yes on ${tx}, and ${unilateralAbort.node} has not voted. No participant has received a decision. Which of them can safely abort on its own?`,
      choices: [
        {
          text: `Only ${unilateralAbort.node}`,
          isCorrect: true,
          explanation: 'It has not voted, and the coordinator cannot commit without its yes vote.',
        },
        {
          text: `Only ${first}`,
          isCorrect: false,
          explanation: `${first} gave up that right when it voted yes.`,
        },
        {
          text: `${first} and ${second}`,
          isCorrect: false,
          explanation: 'Both voted yes, so as far as they know, the transaction may have committed.',
        },
        {
          text: 'All of them',
          isCorrect: false,
          explanation: 'A timeout does not reveal what the coordinator decided.',
        },
      ],
      explanation:
        'A participant can abort unilaterally at any time before it votes. Once it votes yes, the decision belongs to the coordinator.',
    };
  },
};

export const questionGenerators = [commitPoint, inDoubt, mayAbort];

const messageCount: NumericQuestionGenerator<TwoPhaseCommitParams> = {
  id: '2pc-message-count',
  topic: 'consensus',
  level: 2,
  preset: 'commit',
  chooseSettings: (pick) => ({ participants: pick(2, 3, 4, 5, 6, 7), readers: 0 }),
  generate(run) {
    const { participants } = run.params;
    const sent = getEventsOfKind(run, 'send');
    const first = sent.findIndex((e) => e.type === 'Prepare');
    if (first < 0) return undefined;
    const databases = new Set(sent.filter((e) => e.type === 'Prepare').map((e) => e.to));
    return {
      prompt: `${participants} databases have finished their work for a transaction, and a separate coordinator starts two-phase commit. All of them vote yes, and no messages are lost. How many messages does the protocol send, including acknowledgments?`,
      answer: 4 * participants,
      measured: sent.slice(first).filter((e) => databases.has(e.to) || databases.has(e.from)).length,
      explanation: `Each database needs a prepare, a vote, a decision and an acknowledgment: 4 × ${participants}. It holds its locks until the decision arrives.`,
    };
  },
};

const forcedWrites: NumericQuestionGenerator<TwoPhaseCommitParams, TwoPhaseCommitMetrics> = {
  id: '2pc-forced-writes',
  topic: 'consensus',
  level: 4,
  preset: 'commit',
  chooseSettings: (pick) => ({
    participants: pick(2, 3, 4, 5, 6),
    transactions: pick(2, 3, 4),
    readers: 0,
    duration: 700,
  }),
  generate(run) {
    const { participants, transactions } = run.params;
    return {
      prompt: `${transactions} transactions commit one after another using two-phase commit with presumed abort. Each one writes to ${participants} databases, and the coordinator is a separate node. How many log records must be forced to disk in total?`,
      answer: transactions * (2 * participants + 1),
      measured: run.metrics.forced_writes,
      explanation: `Each database forces a prepare record before voting and a commit record before acknowledging. The coordinator forces only its decision, because a missing record means abort: ${transactions} × (2 × ${participants} + 1).`,
    };
  },
};

export const calculations = [messageCount, forcedWrites];
