/** Tests a design without a model of the operator's: the member takes a prompt to any chatbot, and pastes its reply. */
import * as z from 'zod';
import { UserError } from '../../../../bot/command.ts';
import { findJsonObjects } from '../../../../infra/llm/response-parser.ts';
import { createQuoteFinder } from '../../../../lib/quotes.ts';
import { nameByPath, validateInput } from '../../../../lib/validation.ts';
import type { PastedReplyResult, TestStage } from '../../api.ts';
import { checkOpinion } from '../../rules/design-test/opinion.ts';
import { CHATBOT_REPLY_HEADING, formatChatbotPrompt } from '../../rules/design-test/prompts.ts';
import {
  opinionSchema,
  type SourcedTranslation,
  sourcedTranslationSchema,
} from '../../rules/design-test/replies.ts';
import { type DesignWords, listSentences } from '../../rules/design-test/words.ts';
import { needsAccount } from '../../rules/untested.ts';
import type { DesignTestContext } from '../../services.ts';
import { runTranslation } from './run.ts';
import { openTest, presentTest, saveRun } from './tests.ts';

const RESEND = 'Reply with the whole JSON object again, in one code block.';

/** @throws UserError like `openTest`. */
export async function prepareChatbotPrompt(id: number, context: DesignTestContext): Promise<string> {
  const { stored, subject } = await openTest(id, context);
  return formatChatbotPrompt(subject, stored.words, stored.previousDesign ?? undefined);
}

const outlineSchema = z.union([
  z.looseObject({ lines: z.array(z.unknown()) }),
  z.looseObject({ points: z.array(z.unknown()) }),
]);

/** A chatbot may misquote a few words, but a reply that misquotes most was written for another prompt. */
function assertQuotesWords(
  quoting: readonly { readonly quote?: string | null | undefined }[],
  words: DesignWords,
): void {
  const find = createQuoteFinder(listSentences(words).map(({ text }) => text));
  const quotes = quoting.flatMap(({ quote }) => quote?.trim() || []);
  if (2 * quotes.filter((quote) => find(quote).length > 0).length < quotes.length)
    throw new UserError(
      'Most of that reply’s quotes aren’t in your notes, so it seems to be about another design. Copy the prompt into a new chat, and paste that reply.',
    );
}

/** After an answer, the chatbot's earlier reply is still at hand, and would pass every other check. */
function assertCoversLatestAnswer(
  { lines, untested, remarks }: SourcedTranslation,
  words: DesignWords,
): void {
  const latest = listSentences(words).flatMap(({ text, source }, i) =>
    source === words.answers.length - 1 && needsAccount(text, false) ? { text, number: i + 1 } : [],
  );
  const find = createQuoteFinder(latest.map(({ text }) => text));
  const isQuoted = [...lines, ...untested].some(({ quote }) => quote && find(quote).length > 0);
  if (latest.length > 0 && !isQuoted && !latest.some(({ number }) => remarks.includes(number)))
    throw new UserError(
      'That reply has nothing about your latest answer, so it seems to be an earlier one. Send the chatbot the new prompt, and paste its reply.',
    );
}

function describeMissingJson(reply: string): string {
  if (/\{\s*[“”„«]/.test(reply))
    return 'The reply’s quotation marks have become curly ones, which JSON can’t have. Copy it with the button on its code block.';
  return reply.includes('{')
    ? 'The reply is cut off, or isn’t valid JSON. Check that you copied all of it.'
    : 'The reply has no JSON in it. Copy it with the button on its code block.';
}

/**
 * Gives a pasted reply the checks that the operator's model gets. If the chatbot could fix it, nothing is kept, and the
 * result has a message to send it.
 *
 * @throws UserError if it is the prompt or about other words, or like `openTest`.
 */
export async function receiveChatbotReply(
  id: number,
  reply: string,
  context: DesignTestContext,
  onStage: (stage: TestStage) => void,
): Promise<PastedReplyResult> {
  const { stored, target } = await openTest(id, context);
  if (reply.includes(CHATBOT_REPLY_HEADING))
    throw new UserError('That is the prompt. Send it to a chatbot, and paste only the chatbot’s reply here.');
  const json = [...findJsonObjects(reply)].find((one) => outlineSchema.safeParse(one).success);
  if (json === undefined)
    return {
      cause: describeMissingJson(reply),
      correction: `Your reply wasn’t a complete, valid JSON object. ${RESEND}`,
    };
  const opinion = validateInput(opinionSchema, json, nameByPath);
  const translation = target && validateInput(sourcedTranslationSchema, json, nameByPath);
  const problem = translation?.problem ?? opinion.problem;
  if (problem !== undefined || !opinion.data)
    return {
      cause: 'The reply doesn’t have the shape that the prompt asked for.',
      correction: `${problem}\n${RESEND}`,
    };
  assertQuotesWords([...(translation?.data?.lines ?? []), ...opinion.data.points], stored.words);
  let failure: string | undefined;
  if (target && translation?.data && !stored.run) {
    assertCoversLatestAnswer(translation.data, stored.words);
    const { result, correction } = await runTranslation(
      translation.data,
      { target, words: stored.words, onStage },
      context,
    );
    if (!result)
      return {
        cause:
          'The chatbot made mistakes in the notation. They are its own, and say nothing about your design.',
        correction: `${correction}\n${RESEND}`,
      };
    failure = await saveRun(stored, result, context);
  }
  await context.store.designTests.saveOpinion(stored, { points: checkOpinion(opinion.data, stored.words) });
  return { test: await presentTest(id, context, failure) };
}
