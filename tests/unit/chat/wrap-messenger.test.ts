import { expect, it } from 'vitest';
import type { Messenger } from '../../../src/chat/adapter.ts';
import { type ChannelRef, reply, text } from '../../../src/chat/index.ts';
import { getCallWorkspaceId, wrapMessenger } from '../../../src/chat/wrap-messenger.ts';
import { createRateLimitedMessenger } from '../../../src/features/daily/flows/scheduler/pacing.ts';

const channelRef: ChannelRef = { platform: 'discord', workspaceId: 'T1', channel: 'general' };
const posted = { channelRef, messageId: '1' };

class BaseMessenger implements Messenger {
  readonly platform = 'discord';
  readonly #url = 'https://chat.example';
  get maxPostsPerSecond() {
    return 1000;
  }
  async post(place: ChannelRef) {
    return { channelRef: place, messageId: '1' };
  }
  async edit() {}
  async delete() {}
  sendDirect = async () => undefined;
  findByDedupeKey = async () => undefined;
  checkCanPost = async () => undefined;
  getChannelUrl() {
    return this.#url;
  }
}

class ListingMessenger extends BaseMessenger {
  readonly #actions = ['join'];
  async listActions() {
    return this.#actions;
  }
}

it.each([
  ['a wrapper without transformers', (messenger: Messenger) => wrapMessenger(messenger, {})],
  ['a rate limit', createRateLimitedMessenger],
])('keeps every method and property of a class instance behind %s', async (_, wrap) => {
  const { listActions, getChannelUrl, ...rest } = wrap(new ListingMessenger());
  expect(await listActions?.(posted)).toEqual(['join']);
  expect(getChannelUrl?.(channelRef)).toBe('https://chat.example');
  expect(rest).toMatchObject({ platform: 'discord', maxPostsPerSecond: 1000, post: expect.any(Function) });
});

it('leaves an absent method absent, even if it has a transformer', () => {
  const original = Object.assign(new BaseMessenger(), { findMember: undefined });
  const wrapped = wrapMessenger(original, { listActions: async () => [], findMember: async () => undefined });
  expect([wrapped.listActions, wrapped.findMember]).toEqual([undefined, undefined]);
});

it('gives a call to its method’s transformer, or else to the default one', async () => {
  const calls: string[] = [];
  const wrapped = wrapMessenger(new ListingMessenger(), {
    post: (next, place, message) => next({ ...place, channel: 'other' }, message),
    default(next, method, args) {
      calls.push(`${method} ${getCallWorkspaceId(method, args)}`);
      return next(...args);
    },
  });
  expect((await wrapped.post(channelRef, reply(text('Hello')))).channelRef.channel).toBe('other');
  expect(await wrapped.listActions?.(posted)).toEqual(['join']);
  wrapped.getChannelUrl?.(channelRef);
  expect(calls).toEqual(['listActions T1']);
});
