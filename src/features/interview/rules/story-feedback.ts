/** What a language model says that a story shows and lacks. Only the candidate sees it, and it counts toward nothing. */

import { escapeMarkdown, InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { sanitizeTurnText } from '../../../infra/llm/turn-text.ts';
import { containsQuote } from '../../../lib/quotes.ts';

export const FEEDBACK_INSTRUCTIONS =
  'Write at most four notes: what the story lacks for this principle and level, the most important first, and one on what works, if anything does. Each quotes the clause of the candidate’s that it is about. Its comment addresses them in one or two sentences, and for a gap, says what to add or change. Read all of their answers first, and never advise what they already did. Invent no gaps or details, and give no score.';

const noteSchema = z.object({
  kind: z.enum(['gap', 'strength']),
  quote: z.string().min(5).max(300).describe('Consecutive words from one of their messages, copied exactly'),
  comment: z.string().trim().min(1).max(400),
});
export const notesSchema = z.array(noteSchema).min(1).max(4).describe('What the story lacks, and what works');

export interface StoryFeedback {
  /** The model's name, or "your assistant". */
  readonly author: string;
  readonly notes: z.infer<typeof notesSchema>;
}

/** @throws InvalidInputError, worded for the model, if a quote is in none of the story's messages. */
export function createFeedback(
  story: { readonly messages: readonly { readonly text: string }[] },
  notes: StoryFeedback['notes'],
  author: string,
): StoryFeedback {
  const messages = story.messages.map(({ text }) => text);
  const unsaid = notes.flatMap(({ quote }) => (containsQuote(messages, quote) ? [] : `“${quote}”`));
  if (unsaid.length === 0) return { author, notes };
  throw new InvalidInputError(
    `The candidate didn’t say ${unsaid.join(' or ')} in this story. Nothing was saved, so repeat the whole call with their exact words.`,
  );
}

export const toSafeLine = (text: string) => escapeMarkdown(sanitizeTurnText(text).replace(/\s+/g, ' '));

/** Returns Markdown that starts by saying whose opinion this is. */
export function formatFeedback({ author, notes }: StoryFeedback): string {
  const sections = Object.entries({ gap: 'What it lacks', strength: 'What works' }).flatMap(
    ([kind, title]) => {
      const lines = notes
        .filter((note) => note.kind === kind)
        .map(
          ({ quote, comment }) => `- “${escapeMarkdown(quote.replace(/\s+/g, ' '))}”: ${toSafeLine(comment)}`,
        );
      return lines.length > 0 ? [`**${title}**`, ...lines].join('\n') : [];
    },
  );
  const label = `This is the opinion of a language model (${escapeMarkdown(author)}). Quorum checked only the quotes.`;
  return [label, ...sections].join('\n\n');
}
