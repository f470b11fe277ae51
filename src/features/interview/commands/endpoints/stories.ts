/** The web app's endpoints for My stories. `api.ts` documents them. */

import { pick } from 'es-toolkit/object';
import * as z from 'zod';
import { type AuthorizationPolicy, allowAll, defineEndpoints } from '../../../../bot/command.ts';
import type { SavedStory, StoryApi, TellingRef } from '../../api.ts';
import {
  deleteStory,
  editStory,
  findSavedStory,
  loadOwnStory,
  loadOwnTelling,
  loadStoryInventory,
  saveTelling,
  writeStory,
} from '../../flows/saved-stories.ts';
import { formatBehavioralRoomId } from '../../rules/behavioral.ts';
import type { InterviewServices } from '../../services.ts';
import { practiceStory } from '../saved-stories.ts';

const counter = z.int32().nonnegative();
const storyInput = z.object({ id: counter });
const tellingInput = z.object({ roundId: counter, page: counter });
/** The library checks the lengths, so that chat and the browser give the same errors. */
const contentInput = z.object({ title: z.string(), text: z.string(), principles: z.array(z.string()) });

const authorPolicy: AuthorizationPolicy<InterviewServices, { readonly id: number }> = {
  audienceDescription: 'the story’s author',
  check: ({ id }, context) => loadOwnStory(id, context),
};
const tellerPolicy: AuthorizationPolicy<InterviewServices, TellingRef> = {
  audienceDescription: 'the person who told the story',
  check: loadOwnTelling,
};

const toOutput = (story: SavedStory) => pick(story, ['id', 'revision', 'title', 'text', 'principles']);

export const storyEndpoints = defineEndpoints<StoryApi, InterviewServices>({
  'mock/stories': {
    input: z.strictObject({}),
    policy: allowAll,
    run: (_input, context) => loadStoryInventory(context),
  },
  'mock/story': {
    input: storyInput,
    policy: authorPolicy,
    run: ({ id }, context) => loadOwnStory(id, context).then(toOutput),
  },
  'mock/write-story': {
    input: contentInput,
    policy: allowAll,
    run: (input, context) => writeStory(input, context).then(toOutput),
  },
  'mock/edit-story': {
    input: contentInput.extend({ id: counter, revision: z.string().max(40) }),
    policy: authorPolicy,
    run: (input, context) => editStory(input, context).then(toOutput),
  },
  'mock/delete-story': {
    input: storyInput,
    policy: authorPolicy,
    async run({ id }, context) {
      await deleteStory(id, context);
      return {};
    },
  },
  'mock/find-saved-story': {
    input: tellingInput,
    policy: tellerPolicy,
    async run(input, context) {
      const saved = await findSavedStory(await loadOwnTelling(input, context), context);
      return { id: saved?.id };
    },
  },
  'mock/save-told-story': {
    input: tellingInput,
    policy: tellerPolicy,
    run: (input, context) => saveTelling(input, context).then(toOutput),
  },
  'mock/practice-story': {
    input: storyInput,
    policy: authorPolicy,
    run: async ({ id }, context) => ({
      roomId: formatBehavioralRoomId((await practiceStory(id, context)).id),
    }),
  },
});
