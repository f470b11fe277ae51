/** Shows a drawing in chat. The web app's room has the whiteboard itself, so it leaves out the picture and its buttons. */

import { InvalidInputError } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import {
  type Button,
  buttons,
  type ChannelRef,
  code,
  footnote,
  type MessageBlock,
  markChatOnly,
  splitCodeBlocks,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { adaptMarkdownForChat } from '../../../content/markdown.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { drawingRenderJob } from '../../../infra/render/jobs.ts';
import { type Drawing, describeDrawing, isDrawingEmpty } from '../../../lib/drawing.ts';
import { buildFigureBlock } from '../../course/index.ts';
import { hasDesignTask } from '../rules/design-transitions.ts';
import type { InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterviewDrawing } from '../whiteboard/drawing.ts';
import { listDesignFigures } from '../whiteboard/model-figures.ts';
import { createButtonFactory } from './design.ts';

/** Discord's limit. */
const MAX_ALT_LENGTH = 1024;
/** In the whiteboard's pixels. Chat would show a wider drawing with much smaller text than the model answer's. */
const MAX_COMPARED_WIDTH = 720;

/** Builds a drawing's picture below a title, or nothing if it is empty. */
export async function buildDrawingBlocks(
  title: string,
  drawing: Drawing,
  { workers, channelRef }: InterviewViewContext,
  maxWidth?: number,
): Promise<MessageBlock[]> {
  if (isDrawingEmpty(drawing)) return [];
  const caption = text(`**${title}**`);
  const alt = describeDrawing(
    drawing,
    PLATFORM_TRAITS[channelRef.platform].isReadByModel ? undefined : MAX_ALT_LENGTH,
  );
  try {
    const { bytes, mime } = await workers.run(drawingRenderJob, { drawing, maxWidth });
    return [caption, { kind: 'image', name: 'drawing.png', bytes, mime, alt }];
  } catch (error) {
    // A busy pool or a drawing that takes too long must not keep a debrief from opening.
    if (!(error instanceof UserError || error instanceof InvalidInputError)) throw error;
    return [caption, code(alt), footnote('I couldn’t draw the picture this time.')];
  }
}

export const buildAttachmentLinks = (urls: readonly string[]): MessageBlock[] =>
  urls.length > 0
    ? [text(`**Pictures and files:** ${urls.map((url, i) => `[Attachment ${i + 1}](${url})`).join(', ')}`)]
    : [];

export const createTestButtons = (action: string, { boxes }: Drawing, problem: Problem): Button[] =>
  hasDesignTask(problem) && boxes.length > 0 ? [{ action, label: 'Write it in the notation' }] : [];

/** The model answer's diagram takes another press, because it and its legend would crowd the debrief. */
export async function buildDebriefDrawingBlocks(
  record: InterviewRecord,
  problem: Problem,
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  const { drawing, attachmentUrls } = await loadInterviewDrawing(record, context);
  const blocks = await buildDrawingBlocks('Your drawing', drawing, context);
  if (!problem.general)
    blocks.push(
      ...(blocks.length === 0 ? [text('If you drew a diagram, compare it with the model answer’s.')] : []),
      buttons(createButtonFactory(record.id)('compare', 'Compare with the answer')),
    );
  return [...blocks.map(markChatOnly), ...buildAttachmentLinks(attachmentUrls)];
}

/** Builds the learner's drawing, unless it was on paper, and the model answer's diagram. Call `revealModelAnswer` first. */
export async function buildDrawingComparison(
  drawing: Drawing,
  problem: Problem,
  testAction: string,
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  const blocks = [
    ...(await buildDrawingBlocks('Your drawing', drawing, context, MAX_COMPARED_WIDTH)),
    text('**The model answer**'),
  ];
  const pages = Object.values(problem.modelAnswer).flat();
  for (const figure of listDesignFigures(pages)) {
    // The text below a figure explains its numbered arrows.
    const legend = pages.find((page) => page.figure === figure)?.below ?? '';
    blocks.push(
      await buildFigureBlock(figure, context.workers),
      ...splitCodeBlocks(adaptMarkdownForChat(legend)),
    );
  }
  blocks.push(
    footnote('Follow a request through both. Yours can differ, as long as something does each job.'),
  );
  return [...blocks, ...createTestButtons(testAction, drawing, problem).map((button) => buttons(button))];
}

export interface DrawingPlace {
  readonly channelRef: ChannelRef;
  /** Whether More leads to Open in browser. */
  readonly hasBrowserLink: boolean;
}

interface DrawingOptions {
  readonly isTeam: boolean;
  readonly limit: ListeningLimit | undefined;
}

/** Promises only the ways to draw that work where the candidate is. The room shows the whiteboard, so it leaves this out. */
export const buildDrawingAdvice = (options: DrawingOptions, place: DrawingPlace): MessageBlock =>
  markChatOnly(footnote(describeWays(options, place)));

function describeWays(options: DrawingOptions, { channelRef, hasBrowserLink }: DrawingPlace): string {
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel)
    return 'To share a drawing, put Mermaid in an answer.';
  if (channelRef.platform === 'page')
    return 'To draw, open this interview from the Interview page and use its whiteboard, or paste Mermaid here.';
  const whiteboard = hasBrowserLink ? ' For a whiteboard, press More and then Open in browser.' : '';
  return describeChatWays(options) + whiteboard;
}

/** People can see a photo or a screen, whereas the bot can read only a file, and only if it gets the message. */
function describeChatWays({ isTeam, limit }: DrawingOptions): string {
  const file = 'an Excalidraw, draw.io or Mermaid file';
  if (isTeam) return `To draw, share your screen on a call, or post a photo${limit ? '' : ` or ${file}`}.`;
  return `Draw on paper and describe it in words${limit ? '' : `, or post ${file}`}.`;
}
