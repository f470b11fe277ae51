import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { beforeEach, expect, it, vi } from 'vitest';
import { deliverDueMessages, type MessageKind } from '../../../src/bot/outbox.ts';
import { text } from '../../../src/chat/index.ts';
import { ONLY_MESSAGE } from '../../../src/infra/db/index.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../support/group/index.ts';

let group: TestGroup;
let ana: Member;
/** The subject. An empty one asks for the message's deletion, and `undefined` has nothing left to say. */
let words: string | undefined;

const onUndeliverable = vi.fn();
const note: MessageKind<unknown> = {
  name: 'note',
  render: async () => (words === undefined ? undefined : { blocks: words ? [text(words)] : [] }),
  onUndeliverable,
};

beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  ana = group.join('Ana');
  onUndeliverable.mockClear();
});

const deliver = () => deliverDueMessages([note], group.services);

async function change(newWords: string | undefined): Promise<void> {
  words = newWords;
  await group.store.outbox.enqueue({
    kind: note.name,
    subject: 1,
    occasion: ONLY_MESSAGE,
    place: ana.channelRef,
  });
}

/** Lets the next post arrive, and runs `afterward` before the platform has confirmed it. */
function interceptPost(afterward: () => Promise<unknown>): void {
  const post = group.chat.post.bind(group.chat);
  vi.spyOn(group.chat, 'post').mockImplementationOnce(async (...args) => {
    const posted = await post(...args);
    await afterward();
    return posted;
  });
}

it('posts a message, edits it only if it has changed, and deletes it', async () => {
  const edit = vi.spyOn(group.chat, 'edit');
  const seen = [];
  for (const step of ['One', 'One', 'Two', '']) {
    edit.mockClear();
    await change(step).then(deliver);
    seen.push([...ana.read(), edit.mock.calls.length]);
  }
  // The first edit removes the deduplication key.
  expect(seen).toEqual([['One', 1], ['One', 0], ['Two', 1], [0]]);
});

it('gives up at once on a message whose thread was deleted', async () => {
  words = 'One';
  await group.store.outbox.enqueue({
    kind: note.name,
    subject: 1,
    place: { ...ana.channelRef, thread: 't1' },
  });
  group.chat.deleteThread('t1');
  await deliverDueMessages([{ ...note, onUndeliverable: undefined }], group.services);
  expect(await group.store.outbox.listDue([note.name], group.now + DAY_MS)).toEqual([]);
});

it('removes the deduplication key even if the first edit never happens', async () => {
  const edit = vi.spyOn(group.chat, 'edit').mockRejectedValueOnce(new Error('Bad Gateway'));
  await change('One').then(deliver);
  await deliver();
  expect([...ana.read(), edit.mock.calls.length]).toEqual(['One', 2]);
});

it.each([
  ['discord', 1],
  ['slack', 0],
] as const)(
  'edits a new direct message on %s %i times, since only Discord shows its key',
  async (platform, count) => {
    const { user: to, channelRef: place } = group.join('Ben', {}, { platform });
    const edit = vi.spyOn(group.chat, 'edit');
    const direct = {
      name: 'direct',
      render: async () => ({ to, blocks: [text('Canceled.')], isFinal: true }),
    };
    await group.store.outbox.enqueue({ kind: direct.name, subject: 1, place });
    await deliverDueMessages([direct], group.services);
    expect(edit).toHaveBeenCalledTimes(count);
  },
);

it('sends nothing for a change that was rolled back, or that is no longer true', async () => {
  await expect(
    group.store.transaction(() => change('One').then(() => Promise.reject(new Error('no')))),
  ).rejects.toThrow();
  await deliver();
  await change(undefined).then(deliver);
  expect(group.chat.posts).toEqual([]);
});

it('keeps a change that arrives during a post, and lets no second attempt in', async () => {
  interceptPost(() => change('Two').then(deliver));
  await change('One').then(deliver);
  expect(ana.read()).toEqual(['Two']);
});

it.each([
  ['Two', ['Two']],
  ['', []],
])('finds a post that was never confirmed when its subject becomes %j', async (newWords, expected) => {
  interceptPost(() => Promise.reject(new Error('Gateway Timeout')));
  await expect(change('One').then(deliver)).rejects.toThrow('Timeout');
  await change(newWords).then(deliver);
  expect(ana.read()).toEqual(expected);
});

it('retries a deletion across a restart and its author’s erasure', async () => {
  await change('One').then(deliver);
  vi.spyOn(group.chat, 'delete').mockRejectedValueOnce(new Error('Bad Gateway'));
  await expect(change('').then(deliver)).rejects.toThrow('Bad Gateway');
  await group.store.learners.erase(await ana.getLearnerId());
  await group.restart();
  group.now += MINUTE_MS;
  await deliver();
  expect(ana.read()).toEqual([]);
});

it('gives up after about a day', async () => {
  const post = vi.spyOn(group.chat, 'post').mockRejectedValue(new Error('Bad Gateway'));
  await change('One');
  const startedAt = group.now;
  for (; group.now < startedAt + 2 * DAY_MS; group.now += 30 * MINUTE_MS)
    await deliver().catch(() => undefined);
  expect([post.mock.calls.length, onUndeliverable.mock.calls.length]).toEqual([54, 1]);
});
