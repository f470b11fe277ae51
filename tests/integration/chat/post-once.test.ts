import { expect, it } from 'vitest';
import { text, toPlainText } from '../../../src/chat/index.ts';
import { postOnce } from '../../../src/chat/post-once.ts';
import { FakePlatform } from '../../support/group/chat.ts';

it.each(['before', 'after'])(
  'starts a thread once if posting is interrupted %s its first message',
  async (when) => {
    const platform = new FakePlatform(() => 0, 'slack');
    const channel = { platform: 'slack', workspaceId: 'T1', channel: 'general' } as const;
    const message = {
      blocks: [text('Post')],
      dedupeKey: 'key',
      thread: { title: 'Discuss', firstMessage: [text('First')] },
    };
    const post = platform.post.bind(platform);
    platform.post = async (channelRef, reply) => {
      if (channelRef.thread === undefined) return post(channelRef, reply);
      if (when === 'after') await post(channelRef, reply);
      throw new Error('timeout');
    };
    await expect(postOnce(platform, channel, message, false)).rejects.toThrow('timeout');
    platform.post = post;
    await postOnce(platform, channel, message, true);
    expect(platform.posts.map(({ reply }) => toPlainText(reply.blocks))).toEqual(['Post', 'First']);
  },
);
