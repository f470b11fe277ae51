/** `/settings browser` and the Open in browser button, which sign a Discord or Slack user in to the web app. */
import { canOpenInBrowser } from '../../../../bot/links.ts';
import { type Button, buttons, footnote, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { settingsActions } from '../../actions.ts';
import { LINK_LIFETIME_MINUTES, SESSION_LIFETIME_DAYS } from '../../guest-sessions.ts';
import type { AccountContext } from '../../services.ts';

const SIGN_OUT_BUTTON: Button = { action: settingsActions.signout.id(), label: 'Sign out of all browsers' };

/** @param path The page to open, relative to the web app's root. */
export async function issueSignInLink(path: string, context: AccountContext): Promise<Reply> {
  const { guestSessions, learner, user, channelRef } = context;
  if (!guestSessions)
    return privateReply(
      text(
        'Sign-in links aren’t set up here. The person who runs Quorum can turn them on by setting `PUBLIC_URL` and `WEB_TOKEN`. If you can already reach the web app, **Link account** in `/settings` connects it to this account.',
      ),
    );
  if (!canOpenInBrowser(context))
    return privateReply(
      text('You can get a sign-in link only in Discord or Slack.'),
      buttons(SIGN_OUT_BUTTON),
    );
  const url = await guestSessions.createLink(learner.id, user, channelRef, path);
  return privateReply(
    text(`**[Open Quorum in your browser](${url})**`),
    footnote(
      `This link signs you in for ${SESSION_LIFETIME_DAYS} days, so don’t share it. It works once, within ${LINK_LIFETIME_MINUTES} minutes, and replaces any earlier link.`,
    ),
    buttons(SIGN_OUT_BUTTON),
  );
}

export async function signOutOfAllBrowsers({ store, learner }: AccountContext): Promise<Reply> {
  await store.guestSessions.deleteByLearner(learner.id);
  return privateReply(
    text('Every browser that you signed in with a link is signed out, and your unused link no longer works.'),
  );
}
