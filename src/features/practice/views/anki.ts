/**
 * Exports questions as a text file for Anki's File > Import (docs.ankiweb.net/importing/text-files.html,
 * "File headers"). It is tab-separated and allows HTML. The first column is a stable id, so a second import
 * updates notes rather than duplicating them. A text import cannot carry a schedule, so due dates go in tags
 * for use with Anki's `Set Due Date`.
 */

import { stripMarkdown } from '@quorum/util';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { getQuestionKindHandler, type Question } from '../../../content/questions/index.ts';
import type { ReviewCard } from '../rules/answer-log.ts';

/**
 * Anki names its Basic note type in the language in which it was first opened. It ignores unknown names and
 * uses the last one that it recognizes.
 */
const BASIC_NOTE_TYPE_NAMES = [
  ...['Einfach', 'Basique', 'Básico', 'Básica', 'Basilare', 'Basis', 'Podstawowy', 'Základní', 'Základný'],
  ...['Alap', 'De bază', 'Grundläggande', 'Grundlæggende', 'Grunnleggende', 'Perusmalli', 'Temel', 'Dasar'],
  ...['Cơ bản', 'Βασικό', 'Простая', 'Базовий', 'Основен', 'בסיסי', 'أساسي', 'پایه', 'พื้นฐาน'],
  ...['基本', '基本型', '问答题', 'Basic'],
];

// There is no `#columns` header because the field names are translated too. Without it, the columns other
// than the guid and the tags fill the fields in order.
const FILE_HEADERS = [
  '#separator:tab',
  '#html:true',
  ...BASIC_NOTE_TYPE_NAMES.map((name) => `#notetype:${name}`),
  '#deck:Quorum',
  '#guid column:1',
  '#tags column:4',
];
const CARD_STATE_NAMES = ['new', 'learning', 'review', 'relearning'] as const;

export function formatAnkiExport(
  cards: readonly { readonly card: ReviewCard; readonly question: Question }[],
  timezone: string,
): string {
  const rows = cards.map(({ card, question }) =>
    [
      `quorum-${question.id}`,
      toHtmlField(formatCardFront(question)),
      toHtmlField(formatCardBack(question)),
      [
        'quorum',
        `quorum::topic::${toTag(question.topic)}`,
        `quorum::level::${question.level}`,
        `quorum::state::${CARD_STATE_NAMES[card.state]}`,
        `quorum::due::${getLocalDate(timezone, card.due)}`,
        `quorum::interval-days::${Math.round(card.scheduledDays)}`,
      ].join(' '),
    ].join('\t'),
  );
  return `${[...FILE_HEADERS, ...rows].join('\n')}\n`;
}

function formatCardFront(question: Question): string {
  const { getParts, hasLetters, isOrdering } = getQuestionKindHandler(question);
  const options = hasLetters ? [...getParts(question)] : [];
  if (isOrdering) options.sort();
  return [question.prompt, ...options.map((part) => `• ${part}`)].join('\n');
}

const formatCardBack = (question: Question): string =>
  [
    ...getQuestionKindHandler(question).formatFlashcardBack(question),
    '',
    question.explanation,
    '',
    ...question.sources,
  ]
    .join('\n')
    .trim();

/** Escapes tabs, line breaks and quotes, which have a special meaning in the file format. */
const toHtmlField = (markdown: string): string =>
  stripMarkdown(markdown)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replace(/\t/g, ' ')
    .replace(/\r?\n/g, '<br>');

const toTag = (value: string): string => value.replace(/\s+/g, '-');
