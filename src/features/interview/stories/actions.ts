import * as z from 'zod';
import { defineActions, integerArg, noArgs } from '../../../bot/action-id.ts';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import type { Button } from '../../../chat/index.ts';

const storyArgs = z.object({ storyId: integerArg });
const partArgs = storyArgs.extend({ part: integerArg.default(0) });

/** These are part of the `/mock` command's actions. */
export const storyActionSchemas = {
  'story-list': z.object({ page: integerArg.default(0) }),
  'story-write': noArgs,
  /** A select supplies the story as its value instead. */
  'story-open': partArgs.partial({ storyId: true }),
  /** Only the submitted form has a `revision`, which is the one that it opened with. */
  'story-edit': partArgs.extend({ revision: z.string().default('') }),
  /** `story-delete` only asks, and `story-deleted` confirms it. */
  'story-delete': storyArgs,
  'story-deleted': storyArgs,
  /** Saves a story that was told in a round. A select supplies `<roundId>.<page>` as its value instead. */
  'story-save': z.object({ roundId: integerArg.optional(), page: integerArg.default(0) }),
  'story-practice': storyArgs,
  /** Answers a practice round's question with the saved text. */
  'story-tell': z.object({ roundId: integerArg }),
};

export const storyActions = defineActions('mock', storyActionSchemas);

export const MY_STORIES_BUTTON = createSubcommandButton('/mock stories', 'My stories');

/** @param page The story's index in `listToldStories`. */
export const createSaveStoryButton = (roundId: number, page: number): Button => ({
  action: storyActions['story-save'].id({ roundId, page }),
  label: 'Save to My stories',
});
