/** Puts a drawing that the candidate sends in chat on their whiteboard, and keeps a link to any other file. */

import { formatCountWithNoun, InvalidInputError, joinWithAnd } from '@quorum/util';
import { compact, uniqBy } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { NotTextError, readTextAttachment } from '../../../chat/attachments.ts';
import { buttons, footnote, type MessageBlock, markChatOnly, text } from '../../../chat/index.ts';
import { CHAT_DRAWING_FILES } from '../../../drawings/formats.ts';
import { hasDrawing } from '../../../drawings/recognize.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { getDrawing } from '../../../lib/drawing.ts';
import { buildJudgeText } from '../../design/index.ts';
import { readDrawingJob } from '../jobs.ts';
import { recordActivity } from '../rules/clock.ts';
import { isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { assertCanMove } from '../rules/design-machine.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { createButtonFactory } from '../views/design.ts';
import { buildDrawingBlocks } from '../views/drawing.ts';
import { importIntoDraft } from '../whiteboard/drawing.ts';

/** Later ones get no link, so that the links fit in the debrief. */
const MAX_ATTACHMENTS = 8;
/** Each is downloaded to see whether it has a drawing. */
const MAX_FILES_SEARCHED = 3;
/** A phone may add to such a name, as in `shop.excalidraw (1).txt`. */
const DRAWING_FILE_NAME = /\.(excalidraw|drawio|mmd|mermaid)\b/i;
/** These are not worth downloading. Any other file may hold a drawing, such as a long paste that the platform has named. */
const MEDIA_FILE_NAME =
  /\.(png|jpe?g|gif|webp|hei[cf]|svg|pdf|mp[34]|m4a|mov|webm|ogg|wav|zip|docx|pptx|xlsx)$/i;
/** Whoever sends one of these means it to be read, so they are told why it can't be. */
const TEXT_FILE_NAME = /\.(txt|md|json|xml)$/i;
/** Both platforms show these pictures in the conversation. */
const PICTURE_FILE_NAME = /\.(png|jpe?g|gif|webp|heic)$/i;
/** Naming the extensions helps someone whose draw.io or Excalidraw file is an export, such as `design.drawio.svg`. */
const DRAWABLE_FILES = 'a `.drawio`, `.excalidraw` or Mermaid file';

const isReadableFile = ({ name }: { readonly name: string }): boolean => !MEDIA_FILE_NAME.test(name);
const isDrawingFile = (file: { readonly name: string }): boolean =>
  isReadableFile(file) && DRAWING_FILE_NAME.test(file.name);

/**
 * Takes one drawing from the request's files or else from the candidate's message, and notes any other file. Repeating
 * it adds nothing. It reports a bad drawing instead of throwing, so that the caller can go on to save the message.
 *
 * @returns What to tell the sender, which is nothing if they sent only words.
 */
export async function receiveDrawing(
  record: InterviewRecord,
  message: string,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  if (isInterviewOver(record.state)) return [];
  const files = context.files.file ?? [];
  if (record.learner !== context.learner.id)
    return files.some(isDrawingFile) ? [footnote('Only the candidate’s drawings go on the whiteboard.')] : [];
  const blocks: MessageBlock[] = [];
  let unreadCount = files.length;
  try {
    const attached = await readDrawingFile(context);
    const source = attached ?? (hasDrawing(message) ? message : undefined);
    if (source) blocks.push(...(await addToWhiteboard(record, source, context)));
    if (attached) unreadCount--;
  } catch (error) {
    if (!(error instanceof UserError || error instanceof InvalidInputError)) throw error;
    blocks.push(buildJudgeText(`I couldn’t put that on the whiteboard. ${error.message}`));
  }
  if (unreadCount === 0) return blocks;
  const { url, isFull } = await saveAttachmentLink(record, context);
  const outcome = url
    ? 'Your debrief will link to this message.'
    : `It won’t be in your debrief${isFull ? `, which holds ${MAX_ATTACHMENTS} attachments` : ''}.`;
  if (unreadCount < files.length)
    return [...blocks, footnote(`I read one file per message, so I skipped the rest. ${outcome}`)];
  if (blocks.length > 0) return url || isFull ? [...blocks, footnote(outcome)] : blocks;
  if (!isTeamInterview(record.state))
    return [
      text(`I can’t read that attachment. ${outcome} Describe it in words, or send ${DRAWABLE_FILES}.`),
    ];
  // A team can see a picture for itself.
  return files.every(({ name }) => PICTURE_FILE_NAME.test(name))
    ? [footnote(`I got your attachment. ${outcome}`)]
    : [text(`I can’t draw that file. ${outcome} Try ${DRAWABLE_FILES}, or a PNG.`)];
}

async function readDrawingFile({ files }: InterviewContext): Promise<string | undefined> {
  const readable = (files.file ?? []).filter(isReadableFile);
  const drawingFile = readable.find(isDrawingFile);
  if (drawingFile) return (await readTextAttachment([drawingFile], CHAT_DRAWING_FILES))?.text;
  for (const file of readable.slice(0, MAX_FILES_SEARCHED)) {
    const read = await readTextAttachment([file], CHAT_DRAWING_FILES).catch((error: unknown) => {
      if (!(error instanceof NotTextError) || TEXT_FILE_NAME.test(file.name)) throw error;
    });
    if (read && hasDrawing(read.text)) return read.text;
  }
  return undefined;
}

/** A drawing always replaces the one that was sent before it, because a file's name doesn't tell whether it is a revision. */
async function addToWhiteboard(
  record: InterviewRecord,
  source: string,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { store, workers, now } = context;
  const { id } = record;
  const { drawing: received, notice, hasOtherPages } = await workers.run(readDrawingJob, source);
  const whole = await store.transaction(async () => {
    // This locks the interview, which may have ended while the file was being read.
    await store.interviews.applyUpdate(id, 'drawing', ({ state }) => {
      assertCanMove(state, 'message');
      return { state: { ...state, clock: recordActivity(state.clock, now()) } };
    });
    const previous = getDrawing((await store.interviews.getDrawingRecord(id)).imported);
    const { drawing, imported } = await importIntoDraft(
      getInterviewDraftName(id),
      previous,
      received,
      context,
    );
    await store.interviews.updateDrawingRecord(record, { imported });
    return drawing;
  });
  const { boxes, arrows, notes } = received;
  const hasHandmadeParts = (['boxes', 'arrows', 'notes'] as const).some(
    (part) => whole[part].length > received[part].length,
  );
  const picture = isTeamInterview(record.state)
    ? await buildDrawingBlocks('The whiteboard so far', whole, context)
    : [];
  const counts = compact([
    boxes.length > 0 && formatCountWithNoun(boxes.length, 'box', 'boxes'),
    arrows.length > 0 && formatCountWithNoun(arrows.length, 'arrow'),
    notes.length > 0 && formatCountWithNoun(notes.length, 'note'),
  ]);
  return [
    buildJudgeText(`Your drawing is on the whiteboard, with ${joinWithAnd(counts)}. ${notice ?? ''}`.trim()),
    ...picture.map(markChatOnly),
    footnote(
      `${hasOtherPages ? 'To use another diagram, send it by itself. ' : ''}Each drawing that you send replaces the last one.${hasHandmadeParts ? ' What you drew on the whiteboard itself stays.' : ''}`,
    ),
    buttons(createButtonFactory(id)('whiteboard', 'Whiteboard')),
  ];
}

/** Links to the message, because the address of a file can expire or bypass the channel's permissions. */
async function saveAttachmentLink(
  record: InterviewRecord,
  { store, messenger, channelRef, chatEvent, eventKey }: InterviewContext,
): Promise<{ url?: string; isFull?: boolean }> {
  // The candidate is told that there is no link, and the words in their message still count.
  const url = await messenger(channelRef.platform)
    ?.getMessageUrl?.(channelRef, chatEvent.id)
    .catch(() => undefined);
  const { attachments: earlier = [] } = await store.interviews.getDrawingRecord(record.id);
  const attachments = uniqBy([...earlier, { event: eventKey, url }], ({ event }) => event);
  if (attachments.length > MAX_ATTACHMENTS) return { isFull: true };
  await store.interviews.updateDrawingRecord(record, { attachments });
  return { url };
}
