/** Words the weekly pairs: the channel's message, a member's own pair, and what is said about the pool. */

import { escapeMarkdown } from '@quorum/util';
import { compact, uniq } from 'es-toolkit';
import {
  createInterviewEachOtherButton,
  crossFeatureActions,
  PAIR_ME_BUTTON,
  STOP_PAIRING_BUTTON,
} from '../../../bot/links.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import { shortenDisplayName } from '../../../chat/display-names.ts';
import { buttons, footnote, formatChannelTag, type MessageBlock, text } from '../../../chat/index.ts';
import { findUnit } from '../../../content/syllabus.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { formatDay, formatTimeOfDay } from '../../../lib/time/format.ts';
import { formatIsoDate, getLocalMinuteOfDay, toLocalTimeMs } from '../../../lib/time/index.ts';
import { formatTimezoneCity } from '../../../lib/time/zones.ts';
import { pairActions } from '../actions.ts';
import { isLobbyOpen, listPeople } from '../rules/lobby-rules.ts';
import { getPairKey } from '../rules/pairing.ts';
import type { InterviewViewContext, InterviewViewServices } from '../services.ts';
import type { Pairing } from '../store/pairs.ts';
import { createLobbyButton } from './lobby-card.ts';
import { buildMentionBlocks, formatBoldName, loadLearnerNames } from './names.ts';

/** Returns nothing if the workspace has no season to be paired in, or the member is already in its pool. */
export async function offerPairing({
  store,
  channelRef,
  learner,
}: InterviewViewContext): Promise<MessageBlock[]> {
  const scope = getWorkspaceScope(channelRef);
  const { season } = await store.seasons.getGroup(scope);
  if (!season || season.isStopped) return [];
  return (await store.pairs.listPools(learner.id)).includes(scope)
    ? [text('You’re in the weekly pool, so I’ll pair you when the next unit opens.')]
    : [
        text('I can also find you a partner whenever a unit opens.'),
        buttons({ ...PAIR_ME_BUTTON, style: 'primary' }),
      ];
}

/** The pairs that one message names, of which `to` is the first that it doesn't. */
export interface PairRange {
  readonly from: number;
  readonly to: number;
}

/** Leaves out each pair that has lost a member to hiding or erasure. */
export async function buildPairsMessage(
  { id, channelRef }: Pairing,
  { from, to }: PairRange,
  services: InterviewViewServices,
): Promise<MessageBlock[]> {
  const seats = (await services.store.pairs.listSeats(id)).filter(
    ({ pair, isHidden }) => pair >= from && pair < to && !isHidden,
  );
  const pairs = [...Map.groupBy(seats, ({ pair }) => pair).values()].filter(({ length }) => length === 2);
  const people = await loadLearnerNames(
    uniq(pairs.flat().map(({ learner }) => learner)),
    channelRef,
    services,
  );
  const names = new Map(
    people.map(({ learner, name }) => [learner, escapeMarkdown(shortenDisplayName(name))]),
  );
  const lines = pairs.map((pair) => `- ${pair.map(({ learner }) => names.get(learner)).join(' and ')}`);
  return [
    ...(await buildMentionBlocks(people, channelRef, services)),
    text(`**This week’s interview pairs**\n${lines.join('\n') || 'Nobody is on this list anymore.'}`),
    buttons(
      { action: pairActions['pair-mine'].id({ pairingId: id }), label: 'My pair', style: 'primary' },
      PAIR_ME_BUTTON,
    ),
  ];
}

export type PairingNotice = 'alone' | 'removed';

export function buildPairingNotice(notice: PairingNotice, { id, channelRef }: Pairing): MessageBlock[] {
  const place = formatChannelTag(channelRef.channel);
  if (notice === 'alone')
    return [
      text(
        `I had nobody to pair you with in ${place} this week. I’ll try again when the next unit opens. Until then, **Interview each other** there asks the others for a partner.`,
      ),
      buttons({
        ...STOP_PAIRING_BUTTON,
        action: crossFeatureActions.mock.pool.id({ state: 'off', pairingId: id }),
      }),
    ];
  return [
    text(
      `I’ve stopped pairing you in ${place}, because I didn’t hear from you about your last two pairs. You can come back at any time.`,
    ),
    buttons({ ...PAIR_ME_BUTTON, action: crossFeatureActions.mock.pool.id({ state: 'on', pairingId: id }) }),
  ];
}

/** Returns a member's partner in one pair, unless that partner has since hidden or erased their data. */
export async function findPairPartner(
  pairingId: number,
  pair: number,
  { store, learner }: InterviewViewContext,
): Promise<Learner | undefined> {
  const seats = (await store.pairs.listSeats(pairingId)).filter((seat) => seat.pair === pair);
  const other = seats.find((seat) => seat.learner !== learner.id && !seat.isHidden);
  return other && seats.some((seat) => seat.learner === learner.id)
    ? store.learners.get(other.learner)
    : undefined;
}

function describeLocalTime({ timezone }: Learner, now: number): string {
  if (timezone === undefined) return 'They haven’t told me their time zone.';
  const day = formatDay(formatIsoDate(toLocalTimeMs(timezone, now)));
  return `It’s ${formatTimeOfDay(getLocalMinuteOfDay(timezone, now))} on ${day} for them (${formatTimezoneCity(timezone)} time).`;
}

async function buildPairBlocks(
  pairing: Pairing,
  pair: number,
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const { id: pairingId, channelRef } = pairing;
  const partner = await findPairPartner(pairingId, pair, context);
  const [name] = (await loadLearnerNames(compact([partner?.id]), channelRef, context)).map(formatBoldName);
  if (!partner) return [text('Your partner is no longer taking part.')];
  const introduction = `Your partner is ${name}. ${describeLocalTime(partner, now())}`;
  const lobby = (await store.lobbies.listByKey(getPairKey({ pairing: pairingId, pair }))).find(
    ({ stage }) => stage !== 'closed',
  );
  if (lobby?.stage === 'ended') return [text(`You and ${name} have held this week’s interview.`)];
  if (lobby && !listPeople(lobby).includes(learner.id)) return [text(`You’ve left your card with ${name}.`)];
  if (lobby && (lobby.stage === 'started' || isLobbyOpen(lobby, now())))
    return [text(introduction), buttons({ ...createLobbyButton(lobby, 'show'), style: 'primary' })];
  const { timezone } = learner;
  return [
    text(timezone ? introduction : `${introduction} To propose a time, first choose yours below.`),
    buttons(
      ...compact([
        timezone && {
          action: pairActions['pair-propose'].id({ pairingId, pair, timezone }),
          label: 'Propose a time',
          style: 'primary' as const,
        },
        { action: pairActions['pair-start'].id({ pairingId, pair }), label: 'Start now' },
      ]),
    ),
  ];
}

/** @param pairs The member's pairs in this pairing, of which there are at most two. */
export async function buildOwnPairs(
  pairing: Pairing,
  pairs: readonly number[],
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const isInPool = (await store.pairs.listPools(learner.id)).includes(pairing.scope);
  const poolButton = isInPool ? STOP_PAIRING_BUTTON : PAIR_ME_BUTTON;
  const interviewButton = createInterviewEachOtherButton(findUnit(pairing.unitId)?.secondProblem);
  if (pairs.length === 0)
    return [
      text(`You have no pair this week.${isInPool ? ' I’ll pair you when the next unit opens.' : ''}`),
      buttons(interviewButton, poolButton),
    ];
  const blocks = await Promise.all(pairs.map((pair) => buildPairBlocks(pairing, pair, context)));
  const hasNothingToDo = !blocks.flat().some(({ kind }) => kind === 'buttons');
  const zoneAction = pairActions['pair-mine'].id({ pairingId: pairing.id });
  return compact([
    pairs.length > 1 && footnote('The number is odd, and it’s your turn to have two partners.'),
    ...blocks.flat(),
    ...(learner.timezone === undefined && !hasNothingToDo
      ? buildTimezonePrompt(learner, now(), zoneAction)
      : []),
    buttons(...compact([hasNothingToDo && interviewButton, poolButton])),
  ]);
}
