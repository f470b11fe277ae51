import { NOTATION_HELP } from '@quorum/judge/notation';
import { getElementOrThrow } from '@quorum/util';
import { heading, privateReply, type Reply, splitCodeBlocks } from '../../chat/index.ts';
import { judgeActions } from './actions.ts';

/** Explains one topic of the notation, which is the first if `title` names none. */
export function buildNotationReply(title?: string): Reply {
  const shown = NOTATION_HELP.find((topic) => topic.title === title) ?? getElementOrThrow(NOTATION_HELP, 0);
  return privateReply(heading(`Design notation: ${shown.title}`), ...splitCodeBlocks(shown.markdown), {
    kind: 'select',
    action: judgeActions.notation.id(),
    placeholder: 'Choose a topic',
    options: NOTATION_HELP.map((topic) => ({ value: topic.title, label: topic.title })),
  });
}
