/** Says how a candidate can draw, and promises only what will work where they are. */

import type { ListeningLimit } from '../../../chat/adapter.ts';
import { footnote, type MessageBlock, markChatOnly } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { InterviewContext } from '../services.ts';

export type DrawingPlace = Pick<InterviewContext, 'channelRef' | 'guestSessions'>;

interface DrawingOptions {
  readonly isTeam: boolean;
  readonly limit: ListeningLimit | undefined;
}

/** The room shows the whiteboard itself, so it leaves this out. */
export const buildDrawingAdvice = (options: DrawingOptions, place: DrawingPlace): MessageBlock =>
  markChatOnly(footnote(describeWays(options, place)));

function describeWays(options: DrawingOptions, { channelRef, guestSessions }: DrawingPlace): string {
  if (PLATFORM_TRAITS[channelRef.platform].isReadByModel)
    return 'To share a drawing, put Mermaid in an answer.';
  if (channelRef.platform === 'page')
    return 'To draw, open this interview from the Interview page and use its whiteboard, or paste Mermaid here.';
  const whiteboard = guestSessions ? ' For a whiteboard, press More and then Open in browser.' : '';
  return describeChatWays(options) + whiteboard;
}

/** People can see a photo or a screen, whereas the bot can read only a file, and only if it gets the message. */
function describeChatWays({ isTeam, limit }: DrawingOptions): string {
  const file = 'an Excalidraw, draw.io or Mermaid file';
  if (isTeam) return `To draw, share your screen on a call, or post a photo${limit ? '' : ` or ${file}`}.`;
  return `Draw on paper and describe it in words${limit ? '' : `, or post ${file}`}.`;
}
