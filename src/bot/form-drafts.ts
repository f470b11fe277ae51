/**
 * Connects chat's forms to the account's drafts (see `src/lib/drafts.ts`). The text that a form opens with is kept in
 * memory, because a form must open with no time for a database query.
 */
import { hash, randomBytes } from 'node:crypto';
import { HOUR_MS, InvalidInputError } from '@quorum/util';
import { maxBy } from 'es-toolkit/array';
import { LRUCache } from 'lru-cache';
import type { ClusterCoordination } from '../chat/cluster.ts';
import { type ChatUser, code, type MessageBlock, text } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import {
  type DraftRepository,
  type LearnerRepository,
  type PlatformIdentity,
  toPlatformIdentity,
} from '../infra/db/index.ts';
import type { RequestContext } from './command.ts';

interface CachedText {
  readonly text: string;
  /** In epoch milliseconds. It is absent for a text that is not a draft. */
  readonly savedAt?: number;
}

const cache = new LRUCache<string, CachedText>({ max: 1000, ttl: HOUR_MS });
const TOPIC = 'form draft';
const CLEARED_TOPIC = 'form drafts cleared';
/** Any design fits. Longer code is not kept in memory, and has to be uploaded. */
const MAX_CACHED_LENGTH = 20_000;
const CHAT_VERSION_PREFIX = 'chat-';

/** Identifies a text in a form's action id, whatever a platform does to its line endings and outer whitespace. */
export const hashDraftText = (text: string): string =>
  hash('sha256', text.replaceAll('\r\n', '\n').trim()).slice(0, 12);

/**
 * Returns the text that a form opens with, if it is in memory. Pass its hash on to `saveChatDraft`. There is none if
 * the text is too long for the platform, because the form then opens empty and must not replace the draft.
 *
 * @param names The names of drafts, of which the newest is chosen, or a name that was given to `cacheFormText`.
 */
export function getFormDraft(
  user: ChatUser,
  ...names: readonly string[]
): { readonly text: string; readonly hash?: string } | undefined {
  const cached = names.flatMap((name) => cache.get(getFormCacheKey(toPlatformIdentity(user), name)) ?? []);
  const text = maxBy(cached, ({ savedAt = 0 }) => savedAt)?.text;
  if (text === undefined) return undefined;
  return text.length <= PLATFORM_TRAITS[user.platform].maxFieldLength
    ? { text, hash: hashDraftText(text) }
    : { text };
}

function setCached(
  key: string,
  entry: CachedText | undefined,
  cluster: ClusterCoordination | undefined,
): void {
  cache.set(key, entry);
  void cluster?.publish(TOPIC, { key, entry });
}

interface FormDraftContext {
  readonly store: { readonly drafts: DraftRepository; readonly learners: LearnerRepository };
  readonly cluster?: ClusterCoordination;
}

/** Lets a form open with a text that is not a draft, such as a starter. */
export function cacheFormText(
  name: string,
  text: string,
  { user, cluster }: Pick<FormDraftContext, 'cluster'> & Pick<RequestContext, 'user'>,
): void {
  setCached(getFormCacheKey(toPlatformIdentity(user), name), { text }, cluster);
}

/** Works like `cacheFormText`, for every account of a learner who need not be the requester. */
export async function cacheLearnerFormText(
  learner: number,
  name: string,
  text: string,
  { store, cluster }: FormDraftContext,
): Promise<void> {
  for (const identity of await store.learners.listIdentities(learner))
    setCached(getFormCacheKey(identity, name), { text }, cluster);
}

/** Lets a form open with the newest text of one of a learner's drafts, on every platform that they have linked. */
export async function refreshFormDraft(
  learner: number,
  name: string,
  { store, cluster }: FormDraftContext,
): Promise<void> {
  const [{ text, savedAt } = {}] = await store.drafts.listVersions(learner, name);
  const entry = text && text.length <= MAX_CACHED_LENGTH ? { text, savedAt } : undefined;
  for (const identity of await store.learners.listIdentities(learner)) {
    const key = getFormCacheKey(identity, name);
    // Saving only a drawing must not take away the empty form for a sketch's notes.
    if (!text && cache.get(key)?.text === '') continue;
    if (entry || cache.has(key)) setCached(key, entry, cluster);
  }
}

/** Forgets every text that a form of these accounts would open with, in every process. Call it after deleting their data. */
export async function clearFormDrafts(
  identities: readonly PlatformIdentity[],
  {
    cluster,
    clearRejectedForms,
  }: Pick<FormDraftContext, 'cluster'> & Partial<Pick<RequestContext, 'clearRejectedForms'>>,
): Promise<void> {
  deleteAccountEntries(cache, identities);
  await Promise.all([cluster?.publish(CLEARED_TOPIC, identities), clearRejectedForms?.(identities)]);
}

/**
 * Makes a text that was sent in chat the newest version of a draft. It replaces what was sent in chat before, and the
 * text that its form opened with. Any other edit from a browser stays as another version.
 *
 * @param openedHash The hash from `getFormDraft`, if the text came from a form that showed the draft.
 * @throws InvalidInputError if there is no room for it. The reply to a rejected form gives its text back.
 */
export async function saveChatDraft(
  name: string,
  text: string,
  openedHash: string | undefined,
  context: FormDraftContext & Pick<RequestContext, 'learner'> & { now(): number },
): Promise<void> {
  const { store, learner, now } = context;
  const versions = await store.drafts.listVersions(learner.id, name);
  const [newest] = versions;
  // A browser's version must stay one if a form merely trims it, or the next text from chat would replace it.
  if (newest?.text !== undefined && hashDraftText(newest.text) === hashDraftText(text))
    return refreshFormDraft(learner.id, name, context);
  const replaces = versions
    .filter(
      (one) =>
        one.version.startsWith(CHAT_VERSION_PREFIX) ||
        (one.text === undefined ? one === newest : hashDraftText(one.text) === openedHash),
    )
    .map(({ version }) => version);
  const version = CHAT_VERSION_PREFIX + randomBytes(12).toString('hex');
  const savedAt = Math.max(now(), (newest?.savedAt ?? 0) + 1);
  await store.drafts.save(
    learner.id,
    { name, version, replaces, text, whiteboard: newest?.whiteboard },
    savedAt,
  );
  await refreshFormDraft(learner.id, name, context);
}

/**
 * Works like `saveChatDraft`, for a text that must be judged even if there is no room for it.
 *
 * @returns Nothing if it was saved, and otherwise the reason and the text, to pass to `appendBlocks`.
 */
export async function saveChatDraftOrWarn(
  ...[name, source, openedHash, context]: Parameters<typeof saveChatDraft>
): Promise<MessageBlock[]> {
  try {
    await saveChatDraft(name, source, openedHash, context);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    return [
      text(`**Your draft wasn’t saved.** ${error.message} You wrote:`),
      echoLongText(source, 'Your draft'),
    ];
  }
}

/** Mirrors the cache of other processes, because the click that opens a form can reach any of them. */
export function subscribeToFormDrafts(cluster: ClusterCoordination): void {
  cluster.subscribe<{ key: string; entry?: CachedText }>(TOPIC, ({ key, entry }) => cache.set(key, entry));
  cluster.subscribe<PlatformIdentity[]>(CLEARED_TOPIC, (identities) =>
    deleteAccountEntries(cache, identities),
  );
}

/** The account is part of the key, so a forged button cannot open another user's text. */
export const getFormCacheKey = ({ platform, userIdScope, userId }: PlatformIdentity, name: string): string =>
  `${platform}:${userIdScope}:${userId} ${name}`;

export function deleteAccountEntries<Value extends object>(
  cache: LRUCache<string, Value>,
  identities: readonly PlatformIdentity[],
): void {
  const prefixes = identities.map((identity) => getFormCacheKey(identity, ''));
  for (const key of [...cache.keys()])
    if (prefixes.some((prefix) => key.startsWith(prefix))) cache.delete(key);
}

const MAX_CODE_ECHO_LENGTH = 20_000;

export const echoLongText = (value: string, title: string): MessageBlock =>
  value.length <= MAX_CODE_ECHO_LENGTH
    ? code(value)
    : { kind: 'file', name: 'your-text.txt', title, bytes: new TextEncoder().encode(value) };
