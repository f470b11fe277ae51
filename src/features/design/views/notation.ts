/** Explains the notation to a person, and to an assistant that translates. */
import { formatJudgeNotationHelp, NOTATION_HELP } from '@quorum/judge/notation';
import { getElementOrThrow } from '@quorum/util';
import { heading, privateReply, type Reply, splitCodeBlocks, text } from '../../../chat/index.ts';
import { judgeActions } from '../actions.ts';
import { TRANSLATION_RULES } from '../rules/translation.ts';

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

export const buildTranslatorGuide = () => [
  heading('Translation rules'),
  text(TRANSLATION_RULES),
  heading('The design notation'),
  text(formatJudgeNotationHelp()),
];

export const listHelpTitles = (query: string): string[] =>
  NOTATION_HELP.map(({ title }) => title).filter((title) =>
    title.toLowerCase().includes(query.toLowerCase()),
  );
