/** The agenda in chat: a checklist in which choosing a topic goes there. */

import { stripMarkdown, truncateAtWord } from '@quorum/util';
import type { MessageBlock } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { listChecklist } from '../running/checklist.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** Slack allows an option's label 75 characters. */
const MAX_TITLE_LENGTH = 70;
const MARKS = { current: '→', done: '✓', open: '○' };

/**
 * @param options.isForInterviewer For the guide, where a choice sends a fresh one. See `listChecklist`.
 * @param options.isFirstChoice Lists only the deep dives.
 */
export function buildAgendaSelect(
  { id: interviewId, state }: Pick<InterviewRecord, 'id' | 'state'>,
  problem: Problem,
  { isForInterviewer = false, isFirstChoice = false } = {},
): MessageBlock {
  return {
    kind: 'select',
    role: 'turn',
    action: mockInterviewActions[isForInterviewer ? 'guide-go-to' : 'go-to'].id({ interviewId }),
    placeholder: isFirstChoice ? 'Choose a deep dive' : 'Go to a topic',
    options: listChecklist(state, problem, { isForInterviewer })
      .filter(({ id }) => !isFirstChoice || state.deepDives.includes(id))
      .map(({ id, title, status }) => ({
        value: id,
        label: `${MARKS[status]} ${truncateAtWord(stripMarkdown(title), MAX_TITLE_LENGTH)}`,
      })),
  };
}
