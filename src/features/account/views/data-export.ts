/** Builds the files of a learner's export, for `/privacy export` and `quorum export`. */
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { getLearnerTimezone } from '../../../bot/learner-days.ts';
import { formatUtcDateTime, type MessageBlock } from '../../../chat/index.ts';
import type { QuestionBank } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatAnkiExport } from '../../practice/index.ts';
import type { AccountViewStore } from '../services.ts';
import { listWebUserIds } from '../store/privacy.ts';

type FileBlock = Extract<MessageBlock, { kind: 'file' }>;

interface DataExport {
  /** A sentence for the learner, in Markdown. */
  readonly summary: string;
  readonly dataFile: FileBlock;
  /** It is absent if the learner has no review cards. */
  readonly ankiFile?: FileBlock;
}

const gzipAsync = promisify(gzip);
const encodeUtf8 = (content: string) => new TextEncoder().encode(content);

/** The number of rows to serialize (a few milliseconds of work) before yielding to the event loop. */
const ROWS_PER_CHUNK = 500;
/** A larger export is compressed, which keeps it well under Discord's limit of 20 MiB. */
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
export async function createDataExportFileBlock(name: string, data: object): Promise<FileBlock> {
  const parts: Uint8Array[] = [];
  for await (const chunk of streamJsonChunks(data)) parts.push(encodeUtf8(chunk));
  const json = Buffer.concat(parts);
  const title = 'Your data (JSON)';
  if (json.length <= MAX_FILE_BYTES) return { kind: 'file', name, bytes: json, title };
  const bytes = await gzipAsync(json);
  return { kind: 'file', name: `${name}.gz`, bytes, title: `${title}, compressed with gzip` };
}

export async function buildDataExport(
  learner: Learner,
  store: AccountViewStore,
  bank: QuestionBank,
  now: number,
): Promise<DataExport> {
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
    written: formatUtcDateTime(now),
    tables,
    ...(conversation.length > 0 && { page: conversation }),
  };
  const ankiCards = cards.flatMap((card) => {
    const question = bank.get(card.question);
    return question === undefined || question.retired ? [] : [{ card, question }];
  });
  const day = formatUtcDateTime(now).slice(0, 10);
  const rows = sumBy(Object.values(tables), (list) => list.length);
  return {
    summary: `Here is all of your data: **${rows}** records${conversation.length > 0 ? `, plus **${conversation.length}** from the web app (your name and messages)` : ''}.`,
    dataFile: await createDataExportFileBlock(`quorum-${day}.json`, data),
    ...(ankiCards.length > 0 && {
      ankiFile: {
        kind: 'file',
        name: `quorum-anki-${day}.txt`,
        bytes: encodeUtf8(formatAnkiExport(ankiCards, getLearnerTimezone(learner))),
        title: `${formatCountWithNoun(ankiCards.length, 'card')} for Anki`,
      },
    }),
  };
}
