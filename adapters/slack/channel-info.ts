/**
 * Looks up a channel once for all the checks that a request makes in a row. Slack guarantees a workspace only 50 such
 * calls per minute, and starting an interview checks its channel several times.
 */

import type { webApi } from '@slack/bolt';
import { LRUCache } from 'lru-cache';
import { getChatEventKey } from '../../src/chat/index.ts';
import { getCurrentChatEvent } from '../../src/chat/request-context.ts';
import { shareLookup } from '../../src/chat/shared-lookups.ts';
import type { SlackWebClient } from './api.ts';

export type SlackChannel = webApi.ConversationsInfoResponse['channel'];

/** A request that has waited longer than this, as for the judge, asks again before it posts. */
const MAX_AGE_MS = 3000;

/** Requests don't share an answer, so that someone who has just invited the bot isn't told to invite it. */
const responses = new LRUCache<
  string,
  webApi.ConversationsInfoResponse,
  { client: SlackWebClient; channel: string }
>({
  max: 1000,
  ttl: MAX_AGE_MS,
  ignoreFetchAbort: true,
  fetchMethod: (_key, _stale, { context: { client, channel } }) => client.conversations.info({ channel }),
});

export async function fetchChannel(channel: string, client: SlackWebClient): Promise<SlackChannel> {
  const event = getCurrentChatEvent();
  const response = event
    ? responses.forceFetch(`${getChatEventKey(event)} ${channel}`, { context: { client, channel } })
    : shareLookup(client, `info ${channel}`, () => client.conversations.info({ channel }));
  return (await response).channel;
}
