import * as z from 'zod';
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommandGroup, defineSubcommand } from '../../../../bot/command.ts';
import { closeConfirmation, offerConfirmation } from '../../../../bot/confirmation.ts';
import { reply, text } from '../../../../chat/index.ts';
import type { InterviewServices } from '../../../interview/index.ts';
import { privacyActions } from '../../actions.ts';
import { deleteExpiredWorkspaces, eraseAccount } from '../../flows/erasure.ts';
import type { AccountServices } from '../../services.ts';
import {
  buildErasedReply,
  buildErasureQuestion,
  buildExportReply,
  ERASE_BUTTON,
} from '../../views/privacy.ts';

/** The `/privacy` command, which exports or erases all of a learner's data. */
const privacyCommand: Command<AccountServices & InterviewServices> = defineCommandGroup({
  name: 'privacy',
  summary: 'Export or erase your data.',
  private: true,
  examples: ['/privacy export', '/privacy erase'],
  subcommands: {
    export: defineSubcommand({
      summary: 'Download your data as JSON and your flashcards as an Anki file',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => buildExportReply(context),
    }),
    erase: defineSubcommand({
      summary: 'Erase all of your data (asks for confirmation first)',
      private: true,
      policy: allowAll,
      input: z.object({}),
      async run(_input, context) {
        assertFullAccountAccess(context);
        return buildErasureQuestion(await offerConfirmation(ERASE_BUTTON, context));
      },
    }),
  },
  onTick: deleteExpiredWorkspaces,
  actions: bindActionHandlers(privacyActions, {
    export: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => buildExportReply(context),
    },
    erased: {
      policy: allowAll,
      ackMode: 'update',
      requiresConfirmation: true,
      run: async (_interaction, context) => buildErasedReply(await eraseAccount(context)),
    },
    keep: {
      policy: allowAll,
      ackMode: 'update',
      async run({ args }, context) {
        await closeConfirmation(args.confirmationToken, context);
        return reply(text('Nothing was erased.'));
      },
    },
  }),
});

export default privacyCommand;
