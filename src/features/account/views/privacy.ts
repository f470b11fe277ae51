/** The messages of `/privacy`. */

import { assertFullAccountAccess } from '../../../bot/access.ts';
import { getConfirmationToken } from '../../../bot/confirmation.ts';
import { type Button, buttons, footnote, privateReply, type Reply, text } from '../../../chat/index.ts';
import { privacyActions } from '../actions.ts';
import type { AccountViewContext } from '../services.ts';
import { buildDataExport } from './data-export.ts';

export async function buildExportReply(context: AccountViewContext): Promise<Reply> {
  // An export can contain a link code or an unsent sign-in link, with which a guest could keep the account.
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const { summary, dataFile, ankiFile } = await buildDataExport(learner, store, learning.bank, now());
  if (!ankiFile) return privateReply(text(summary), dataFile);
  const ankiNote = footnote(
    'In Anki, select File > Import and choose the `.txt` file. Text files can’t include a review schedule, so each card’s due date is stored as a tag (`quorum::due::…`). Importing again updates the existing notes.',
  );
  return privateReply(text(summary), dataFile, ankiFile, ankiNote);
}

export const ERASE_BUTTON: Button = { action: privacyActions.erased.id(), label: 'Erase everything' };

export function buildErasureQuestion(confirmButton: Button): Reply {
  const confirmationToken = getConfirmationToken(confirmButton.action);
  return privateReply(
    text(
      'This erases **all** of your data: answers, submitted code, designs, drafts, the problems and stories that you wrote, puzzle results, exams, ratings, flashcards, streak, points, settings, personal schedules, interview bookings, linked accounts, your assistant’s token and your messages in the web app. You will also be removed from all leaderboards and past daily results. Anything that is still running is canceled. **This can’t be undone.**',
    ),
    footnote(
      'I delete the answers that I posted for you in threads. Your own messages and images in Discord or Slack are not erased, so you will need to delete them there. Other messages that I posted to a channel remain, including in the web app, even if they mention you. Questions that you added for your team stay with it, without your name. Any certificate you downloaded stays valid because its code and dates are kept without your name. I keep a hash of your account ID, so that neither a restored backup brings your data back nor an exam’s waiting period ends early.',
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

export function buildErasedReply(warning: string | undefined): Reply {
  return privateReply(
    text('Your data has been erased. If you use Quorum again, you will start as a new user.'),
    ...(warning ? [{ ...text(warning), role: 'erasure-warning' as const }] : []),
  );
}
