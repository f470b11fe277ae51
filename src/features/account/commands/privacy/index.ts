import * as z from 'zod';
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand } from '../../../../bot/command.ts';
import { closeConfirmation, getConfirmationToken, offerConfirmation } from '../../../../bot/confirmation.ts';
import { buttons, footnote, privateReply, type Reply, reply, text } from '../../../../chat/index.ts';
import type { InterviewServices } from '../../../interview/index.ts';
import { privacyActions } from '../../actions.ts';
import { buildDataExport } from '../../data-export.ts';
import { eraseAccount } from '../../erasure.ts';
import type { AccountContext, AccountServices } from '../../services.ts';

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
      run: (_input, context) => exportPersonalData(context),
    }),
    erase: defineSubcommand({
      summary: 'Erase all of your data (asks for confirmation first)',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => askToConfirmErasure(context),
    }),
  },
  onTick: deleteExpiredWorkspaces,
  actions: bindActionHandlers(privacyActions, {
    export: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => exportPersonalData(context),
    },
    erased: {
      policy: allowAll,
      ackMode: 'update',
      requiresConfirmation: true,
      run: (_interaction, context) => erasePersonalData(context),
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

/** Thirty days leave time to notice an accidental removal, even over a vacation. */
const REMOVED_WORKSPACE_RETENTION_MS = 30 * 86_400_000;

/** It waits until the platform is connected, because the bot may have been added again while it was offline. */
async function deleteExpiredWorkspaces({ store, messenger, now }: AccountServices): Promise<void> {
  const cutoff = now() - REMOVED_WORKSPACE_RETENTION_MS;
  for (const workspace of await store.workspaces.listExpired(cutoff, now()))
    if (messenger(workspace.platform)) await store.workspaces.deleteExpired(workspace, cutoff, now());
}

async function exportPersonalData(context: AccountContext): Promise<Reply> {
  // An export can contain a link code or an unsent sign-in link, with which a guest could keep the account.
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const { summary, dataFile, ankiFile } = await buildDataExport(learner, store, learning.bank, now());
  return privateReply(
    text(summary),
    dataFile,
    ...(ankiFile
      ? [
          ankiFile,
          footnote(
            'In Anki, select File > Import and choose the `.txt` file. Text files can’t include a review schedule, so each card’s due date is stored as a tag (`quorum::due::…`). Importing again updates the existing notes.',
          ),
        ]
      : []),
  );
}

async function askToConfirmErasure(context: AccountContext): Promise<Reply> {
  assertFullAccountAccess(context);
  const confirmButton = await offerConfirmation(
    { action: privacyActions.erased.id(), label: 'Erase everything' },
    context,
  );
  const confirmationToken = getConfirmationToken(confirmButton.action);
  return privateReply(
    text(
      'This erases **all** of your data: answers, submitted code, designs, drafts, the problems and stories that you wrote, puzzle results, exams, ratings, flashcards, streak, points, settings, personal schedules, interview bookings, linked accounts, your assistant’s token and your messages in the web app. You will also be removed from all leaderboards and past daily results. Anything that is still running is canceled. **This can’t be undone.**',
    ),
    footnote(
      'I delete the answers that I posted for you in threads. Your own messages and images in Discord or Slack are not erased, so you will need to delete them there. Other messages that I posted to a channel remain, including in the web app, even if they mention you. Any certificate you downloaded stays valid because its code and dates are kept without your name. I keep a hash of your account ID, so that neither a restored backup brings your data back nor an exam’s waiting period ends early.',
    ),
    footnote(
      'Erased data stays in my automatic backups for up to 7 days, or longer while I’m offline or can’t make a new backup. Copies that the operator made stay until they delete them.',
    ),
    buttons(
      confirmButton,
      { action: privacyActions.export.id(), label: 'Export my data' },
      { action: privacyActions.keep.id({ confirmationToken }), label: 'Cancel' },
    ),
  );
}

async function erasePersonalData(context: AccountContext & InterviewServices): Promise<Reply> {
  assertFullAccountAccess(context);
  const warning = await eraseAccount(context);
  return privateReply(
    text('Your data has been erased. If you use Quorum again, you will start as a new user.'),
    ...(warning ? [{ ...text(warning), role: 'erasure-warning' as const }] : []),
  );
}
