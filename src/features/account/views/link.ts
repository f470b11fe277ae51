/** The form and the messages with which a learner links two accounts. */

import { escapeMarkdown } from '@quorum/util';
import {
  type Button,
  buttons,
  type Form,
  footnote,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { formatCommandForAllPlatforms } from '../../../chat/platforms.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import { settingsActions } from '../actions.ts';
import type { LinkPreview } from '../api.ts';
import type { AccountViewContext } from '../services.ts';

export const ACCOUNT_LINK_CODE_FORM: Form = {
  action: settingsActions.linked.id(),
  title: 'Link account',
  submit: 'Link',
  fields: [
    { kind: 'line', name: 'code', label: 'Code from your other account', required: true, maxLength: 20 },
  ],
};

export const buildLinkCodeReply = (code: string): Reply =>
  privateReply(
    text(
      `Your code is **${code}**. It can be used once and expires in 10 minutes. From your other account, run ${formatCommandForAllPlatforms('/settings')}, and press **Link account** and then **Enter a code**.`,
    ),
    footnote(
      'Linking permanently merges the answers, flashcards, points and streaks of both accounts. Don’t share this code with anyone.',
    ),
    buttons({ action: settingsActions.code.id(), label: 'Enter a code' }),
  );

export const createMergeButton = ({ code }: LinkPreview): Button => ({
  action: settingsActions.merge.id({ code }),
  label: 'Link accounts',
});

export const buildLinkQuestion = ({ name, platformNames }: LinkPreview, confirmButton: Button): Reply =>
  privateReply(
    text(
      `Link this account with **${escapeMarkdown(name)}** (${platformNames.join(', ')})? Their histories will be merged, and either account will be able to read, export and erase all of it. **This can’t be undone.**`,
    ),
    footnote(
      'Continue only if you created this code yourself. Where both accounts have a setting, or a result for the same sketch, the older account’s is kept.',
    ),
    buttons(confirmButton),
  );

export async function buildLinkedReply(
  { mergedId, warning }: { readonly mergedId: number; readonly warning?: string },
  { store, learner, now }: AccountViewContext,
): Promise<Reply> {
  const mergedLearner = (await store.learners.get(mergedId)) ?? learner;
  const answerCount = (await store.answers.listByLearner(mergedId)).filter(
    (r) => r.undoneAt === undefined,
  ).length;
  const { lengthDays } = await loadCurrentStreak(store, mergedLearner, now());
  return privateReply(
    text(
      `Your accounts are linked. You now have **${answerCount}** ${answerCount === 1 ? 'answer' : 'answers'} and ${lengthDays === 0 ? 'no active streak' : `a **${lengthDays}-day** streak`}.`,
    ),
    ...(warning ? [text(warning)] : []),
    footnote('Questions that you answered on both accounts earn points only once.'),
    buttons({ action: settingsActions.show.id(), label: 'Settings' }),
  );
}
