/** Decides what a message to the bot is, and answers it from the glossary, the search or the language model. */

import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { formatUnknownCommandMessage } from '../../../bot/fallback-reply.ts';
import { privateReply, type Reply, reply, text } from '../../../chat/index.ts';
import { isOneEditAway } from '../../../content/questions/index.ts';
import { getGlossary, getLessonSearch } from '../rules/curriculum.ts';
import { MAX_QUESTION_LENGTH, recognizeRequest } from '../rules/requests.ts';
import type { Answer } from '../rules/search/answers.ts';
import type { CourseContext } from '../services.ts';
import {
  admitUnclearQuestion,
  buildCaveat,
  buildGeneratedReply,
  buildNoAnswerReply,
  getAnswerPicture,
  listGuesses,
  listOtherAnswers,
  type PageOpenAction,
  quoteAnswer,
  showDefinition,
  USAGE_LIMIT_FOOTNOTE,
} from '../views/answer.ts';
import { searchForLearner } from '../views/search.ts';
import { generateAnswer } from './generated-answer.ts';
import { drawAndSaveRun } from './lesson.ts';
import { handleRequest } from './request.ts';

export async function answerQuestion(
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): Promise<Reply> {
  if (question.length > MAX_QUESTION_LENGTH)
    throw new UserError(
      `Questions are limited to ${MAX_QUESTION_LENGTH} characters, and yours has ${question.length}. Try asking one thing at a time.`,
    );
  const entry = getGlossary(context).findEntry(question);
  if (entry) return showDefinition(entry, question, openAction, context);
  const request = await recognizeRequest(question, context);
  if (request) return handleRequest(request, context);
  const named = context.commands.find(({ name }) =>
    new RegExp(`\\b(?:use|does|is) \\W?/${name}\\b(?!/)|\\b${name} command\\b`, 'i').test(question),
  );
  if (named) return handleRequest({ kind: 'feature', command: named.name }, context);
  const search = await getLessonSearch(context);
  const [firstWord = ''] = question.toLowerCase().split(/\s/);
  const names = context.commands.map(({ name }) => name);
  if (
    firstWord.length > 3 &&
    !search.hasWord(firstWord) &&
    names.some((name) => isOneEditAway(firstWord, name) && name !== firstWord)
  )
    return privateReply(text(formatUnknownCommandMessage(firstWord, context.commands)));
  const { answers, isClear, isOnTopic, unknownWords } = await searchForLearner(question, context);
  const [best, ...others] = answers;
  // Whoever uses `/ask` means to search the lessons, but a message may be about anything.
  const { chatEvent, channelRef } = context;
  const isMessage = chatEvent.kind === 'message' && !chatEvent.text.includes('/ask');
  const doubt = admitUnclearQuestion(best);
  if (isMessage && !isOnTopic) return doubt;
  if (!best) return buildNoAnswerReply(unknownWords);
  const model = canSender('use-language-model', context) ? context.model : undefined;
  const written = model && (await generateAnswer(model, question, answers, context.learner.id));
  if (model && written && written !== 'over-budget')
    return buildGeneratedReply(written, model.name, answers, openAction);
  const limitNotice =
    written === 'over-budget' && (await model?.claimLimitNotice(context.learner.id, context.eventKey))
      ? [USAGE_LIMIT_FOOTNOTE]
      : [];
  // A list of guesses helps whoever asked, but a whole channel shouldn't have to read it.
  if (!isClear && isMessage && !channelRef.isDirect) return doubt;
  if (!isClear) return reply(...listGuesses(answers), ...limitNotice);
  const { blocks, summary } = await saveRunAndQuote(best, question, openAction, context);
  return {
    blocks: [...blocks, ...buildCaveat(unknownWords), ...limitNotice, ...listOtherAnswers(others)],
    summary: summary && [...summary, ...limitNotice],
  };
}

/** @param question The learner's words, which choose the event to highlight in a run. */
export async function saveRunAndQuote(
  answer: Answer,
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): ReturnType<typeof quoteAnswer> {
  const { diagram, figure } = getAnswerPicture(answer);
  const run =
    !figure && answer.runCommand
      ? await drawAndSaveRun(answer.runCommand, diagram ?? question, context)
      : undefined;
  return quoteAnswer(answer, run, openAction, context);
}
