import * as z from 'zod';
import { allowAll, type Command, defineCommand } from '../../../../bot/command.ts';
import { privateReply, reply } from '../../../../chat/index.ts';
import { updateStudyState } from '../../flows/plan.ts';
import type { PlanServices } from '../../services.ts';
import { buildCardBlocks, buildPublicCardBlocks } from '../../views/card.ts';

const seasonCommand: Command<PlanServices> = defineCommand({
  name: 'season',
  synonyms: ['unit', 'units', 'syllabus'],
  summary: 'See the current unit, your five marks in it and what comes next.',
  private: true,
  readOnly: true,
  policy: allowAll,
  input: z.object({}),
  examples: ['/season'],
  async run(_input, context) {
    const { chatEvent, channelRef } = context;
    const state = await updateStudyState(context);
    return chatEvent.kind === 'message' && !channelRef.isDirect
      ? reply(...buildPublicCardBlocks(state, context))
      : privateReply(...buildCardBlocks(state, undefined, context));
  },
});

export default seasonCommand;
