/** Words the notices that go to one person. */

import { joinWithAnd } from '@quorum/util';
import { compact } from 'es-toolkit/array';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  type ChatUser,
  footnote,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { createSheetButton } from '../preparation/sheet.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyNotice } from '../store/lobbies.ts';
import { lobbyActions } from './actions.ts';
import { createCalendarFile } from './calendar.ts';
import { loadPeople } from './card.ts';
import { isOpenStage } from './lifecycle.ts';

/** Returns no blocks if the notice is no longer true. */
export async function buildNotice(
  { kind, learner }: LobbyNotice,
  lobby: Lobby,
  recipient: ChatUser,
  services: InterviewServices,
): Promise<MessageBlock[]> {
  if (kind === 'matching-ended')
    return [
      text(
        'You were waiting for a practice partner, but matching by availability has ended. Use `/mock start` in a channel, and press *Propose a time*. I’ll tell you when someone joins.',
      ),
    ];
  const { id: lobbyId, startsAt, channelRef, stage } = lobby;
  const people = await loadPeople(lobby, services);
  const others = people
    .filter((one) => one.learner !== learner)
    .map(({ name }) => `**${escapeDisplayName(name)}**`);
  const isAttending = stage !== 'closed' && others.length < people.length;
  const subject = compact([
    'mock interview',
    others.length > 0 && `with ${joinWithAnd(others)}`,
    !channelRef.isDirect && `in ${formatChannelTag(channelRef.channel)}`,
  ]).join(' ');
  const cancellation =
    stage === 'closed' ? `Your ${subject} is canceled.` : `You no longer have a seat in the ${subject}.`;
  if (startsAt === null) return kind === 'canceled' && !isAttending ? [text(cancellation)] : [];

  const time = formatTimeTag(startsAt);
  if (kind === 'missed')
    return [
      text(
        `Your ${subject} was booked for ${time}, but it didn’t start. Use \`/mock start\` to arrange another.`,
      ),
    ];
  const buildFile = () =>
    createCalendarFile(
      lobby,
      recipient,
      {
        title: `Mock interview: ${joinWithAnd(people.map(({ name }) => name))}`,
        startsAt,
        isCancellation: !isAttending,
        channelUrl: services.outbox(channelRef.platform)?.getChannelUrl?.(channelRef),
      },
      services.now(),
    );
  if (kind === 'canceled')
    return isAttending
      ? []
      : [
          text(`${cancellation} It was booked for ${time}.`),
          buildFile(),
          footnote(
            'Open the file to remove the event from your calendar. If that doesn’t work, delete it manually.',
          ),
        ];
  if (!isAttending || !isOpenStage(lobby)) return [];
  const controls = buttons(...(learner === lobby.learner ? [] : [createSheetButton({ lobbyId })]), {
    action: lobbyActions['lobby-withdraw'].id({ lobbyId }),
    label: 'I can’t attend',
  });
  return kind === 'reminder'
    ? [text(`Reminder: your ${subject} starts ${time}.`), controls]
    : [text(`Your ${subject} is booked for ${time}.`), buildFile(), controls];
}
