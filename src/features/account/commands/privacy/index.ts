import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import * as z from 'zod';
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand } from '../../../../bot/command.ts';
import { closeConfirmation, getConfirmationToken, offerConfirmation } from '../../../../bot/confirmation.ts';
import { getLearnerTimezone } from '../../../../bot/learner-days.ts';
import {
  buttons,
  footnote,
  formatUtcDateTime,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../../chat/index.ts';
import type { InterviewServices } from '../../../interview/index.ts';
import { formatAnkiExport } from '../../../practice/index.ts';
import { privacyActions } from '../../actions.ts';
import { eraseAccount } from '../../erasure.ts';
import type { AccountContext, AccountServices } from '../../services.ts';
import { listWebUserIds } from '../../web-users.ts';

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

const gzipAsync = promisify(gzip);
const encodeUtf8 = (content: string) => new TextEncoder().encode(content);

/** The number of rows to serialize (a few milliseconds of work) before yielding to the event loop. */
const ROWS_PER_CHUNK = 500;
/** The largest file that every platform accepts. Discord's limit is 10 MiB. */
const MAX_FILE_BYTES = 8 * 2 ** 20;

/** Serializes a value as JSON in chunks, with one row per line. */
async function* streamJsonChunks(value: object): AsyncGenerator<string> {
  if (Array.isArray(value)) {
    yield '[';
    for (let i = 0; i < value.length; i += ROWS_PER_CHUNK) {
      const rows = value.slice(i, i + ROWS_PER_CHUNK).map((row) => JSON.stringify(row));
      yield `${i === 0 ? '' : ','}\n${rows.join(',\n')}`;
      await setImmediate();
    }
    yield '\n]';
    return;
  }
  let separator = '{';
  for (const [key, part] of Object.entries(value)) {
    yield `${separator}\n${JSON.stringify(key)}: `;
    if (typeof part === 'object') yield* streamJsonChunks(part);
    else yield JSON.stringify(part);
    separator = ',';
  }
  yield '\n}';
}

/** Builds a JSON file attachment, compressed with gzip if it would be too large to upload. */
export async function createDataExportFileBlock(name: string, data: object): Promise<MessageBlock> {
  const parts: Uint8Array[] = [];
  for await (const chunk of streamJsonChunks(data)) parts.push(encodeUtf8(chunk));
  const json = Buffer.concat(parts);
  const title = 'Your data (JSON)';
  return json.length <= MAX_FILE_BYTES
    ? { kind: 'file', name, bytes: json, title }
    : {
        kind: 'file',
        name: `${name}.gz`,
        bytes: await gzipAsync(json),
        title: `${title}, compressed with gzip`,
      };
}

async function exportPersonalData(context: AccountContext): Promise<Reply> {
  // An export can contain a link code or an unsent sign-in link, with which a guest could keep the account.
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const [tables, cards, webUserIds] = await Promise.all([
    store.learners.exportData(learner.id),
    store.cards.listByLearner(learner.id),
    listWebUserIds(learner.id, store),
  ]);
  const webRecords = await Promise.all(
    webUserIds.map(async (id) =>
      [(await store.webChat.getMember(id)) ?? [], await store.webChat.exportUserMessages(id)].flat(),
    ),
  );
  const conversation = webRecords.flat();
  const data = {
    about:
      'This file contains all the data that Quorum stores about you, except what an exam or interview has yet to show you. Timestamps are Unix time in milliseconds.',
    written: formatUtcDateTime(now()),
    tables,
    ...(conversation.length > 0 && { page: conversation }),
  };
  const ankiCards = cards.flatMap((card) => {
    const question = learning.bank.get(card.question);
    return question === undefined || question.retired ? [] : [{ card, question }];
  });
  const day = formatUtcDateTime(now()).slice(0, 10);
  const rows = sumBy(Object.values(tables), (list) => list.length);
  const blocks: MessageBlock[] = [
    text(
      `Here is all of your data: **${rows}** records${conversation.length > 0 ? `, plus **${conversation.length}** from the web app (your name and messages)` : ''}.`,
    ),
    await createDataExportFileBlock(`quorum-${day}.json`, data),
  ];
  if (ankiCards.length > 0)
    blocks.push(
      {
        kind: 'file',
        name: `quorum-anki-${day}.txt`,
        bytes: encodeUtf8(formatAnkiExport(ankiCards, getLearnerTimezone(learner))),
        title: `${formatCountWithNoun(ankiCards.length, 'card')} for Anki`,
      },
      footnote(
        'In Anki, select File > Import and choose the `.txt` file. Text files can’t include a review schedule, so each card’s due date is stored as a tag (`quorum::due::…`). Importing again updates the existing notes.',
      ),
    );
  return privateReply(...blocks);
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
      'This erases **all** of your data: answers, submitted code, designs, the problems and stories that you wrote, puzzle results, exams, ratings, flashcards, streak, points, settings, personal schedules, interview bookings, linked accounts, your assistant’s token and your messages in the web app. You will also be removed from all leaderboards and past daily results. Anything that is still running is canceled. **This can’t be undone.**',
    ),
    footnote(
      'I delete the answers that I posted for you in threads. Your own messages and images in Discord or Slack are not erased, so you will need to delete them there. Other messages that I posted to a channel remain, including in the web app, even if they mention you. Any certificate you downloaded stays valid because its code and dates are kept without your name. If you are waiting to retake the exam, a hash of your account ID is kept until the waiting period ends.',
    ),
    footnote(
      'Erased data stays in my automatic backups for up to 7 days, or longer while I’m offline or can’t make a new backup. Copies that the operator made, and the last backup of a lost database, stay until they delete them.',
    ),
    buttons(
      confirmButton,
      { action: privacyActions.export.id(), label: 'Export my data' },
      { action: privacyActions.keep.id({ confirmationToken }), label: 'Cancel' },
    ),
  );
}

const BROWSER_DRAFTS_NOTICE =
  'Your browser still has your drafts. To remove them, clear the web app’s site data in the browser’s settings.';

async function erasePersonalData(context: AccountContext & InterviewServices): Promise<Reply> {
  assertFullAccountAccess(context);
  const webUserIds = await listWebUserIds(context.learner.id, context.store);
  const warning = await eraseAccount(context);
  return privateReply(
    text('Your data has been erased. If you use Quorum again, you will start as a new user.'),
    ...(warning ? [text(warning)] : []),
    ...(webUserIds.length > 0 ? [footnote(BROWSER_DRAFTS_NOTICE)] : []),
  );
}
