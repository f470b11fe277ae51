import type { QuestionGenerator } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { SwimParams } from './params.ts';

/** Asks what a member does after a probe fails. */
const failedProbeQuestion: QuestionGenerator<SwimParams> = {
  id: 'gossip-failed-probe',
  topic: 'state',
  level: 2,
  preset: 'failure-suspicion',
  generate(run) {
    const suspicion = findEvents(run, 'update status').find(
      (event) => event.status === 'suspect' && event.from === null,
    );
    if (!suspicion) return undefined;
    const target = suspicion.member;
    return {
      until: suspicion.at - 1,
      prompt: `${suspicion.node} probes ${target} directly and indirectly but gets no ack. The protocol period ends at ${formatUsAsMs(suspicion.at)}. In SWIM, what does ${suspicion.node} do next?`,
      choices: [
        {
          text: `It gossips a suspicion, which ${target} has time to refute`,
          isCorrect: true,
          explanation:
            'A slow node looks the same as a dead one, so suspicion trades detection time for fewer false positives.',
        },
        {
          text: `It declares ${target} dead and gossips its removal`,
          isCorrect: false,
          explanation: 'That is SWIM without suspicion, where every pause counts as a failure.',
        },
        {
          text: 'It calls a vote and lets a majority quorum decide',
          isCorrect: false,
          explanation:
            'That would be consensus, but gossip-based membership is weakly consistent and needs no quorum.',
        },
        {
          text: 'It waits for its next round of probes to confirm the failure',
          isCorrect: false,
          explanation:
            'It starts gossiping right away, so other members do not have to detect the failure themselves.',
        },
      ],
      explanation:
        'The load on each node is constant: one probe per period, plus a few indirect probes if that one fails. The suspicion is piggybacked on regular probe messages. The member is declared dead only if it does not refute before the suspicion timeout.',
    };
  },
};

/** Asks how a suspected member clears the suspicion. */
const refutationQuestion: QuestionGenerator<SwimParams> = {
  id: 'gossip-refutation',
  topic: 'state',
  level: 3,
  preset: 'no-flapping',
  generate(run) {
    const [refute] = findEvents(run, 'refute');
    const resume = getFaultEvents(run, 'resume').findLast(
      (event) => refute !== undefined && event.at <= refute.at,
    );
    if (!refute || !resume) return undefined;
    const { incarnation } = refute;
    const previousIncarnation = incarnation - 1;
    return {
      until: resume.at,
      prompt: `${refute.node} resumes at ${formatUsAsMs(resume.at)} and learns that it is suspected in incarnation ${previousIncarnation}. What clears the suspicion on every other member?`,
      choices: [
        {
          text: `It gossips that it is alive in incarnation ${incarnation}`,
          isCorrect: true,
          explanation:
            'A higher incarnation number overrides the suspicion, no matter which message arrives first.',
        },
        {
          text: `It gossips that it is alive in incarnation ${previousIncarnation}`,
          isCorrect: false,
          explanation:
            'Within an incarnation, suspect overrides alive, so that a stale message cannot revive a dead member.',
        },
        {
          text: 'It sends an ack for the next probe it receives',
          isCorrect: false,
          explanation:
            'That only convinces the node that sent the probe, while the suspicion keeps spreading.',
        },
        {
          text: `The accuser gossips that it is alive in incarnation ${incarnation}`,
          isCorrect: false,
          explanation: 'Only the member itself can increment its incarnation number.',
        },
      ],
      explanation:
        'Updates are ordered by incarnation number, then by alive < suspect < dead, and the highest one wins. They can arrive in any order and any number of times, and all members still converge, just like a CRDT.',
    };
  },
};

export const swimQuestionGenerators: readonly QuestionGenerator<SwimParams>[] = [
  failedProbeQuestion,
  refutationQuestion,
];
