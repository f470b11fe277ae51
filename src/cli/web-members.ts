/** Finds and lists the web app's members, for `quorum admin` and `quorum sign-in`. */
import type { WebChatMember, WebChatStore } from '../chat/web-store.ts';
import { redactDatabaseUrl } from '../infra/db/index.ts';
import { sanitizeForTerminal, UsageError } from './command-line.ts';
import { readDatabaseUrl } from './configured-store.ts';

export const NAME_DESCRIPTION = "the member's display name, or the ID that the list shows";

/** Makes capitals and spacing irrelevant to a comparison of names. */
export const foldName = (name: string): string => name.normalize('NFC').toLowerCase().replace(/\s+/g, '');

export async function findWebMember(
  store: WebChatStore,
  nameOrId: string,
): Promise<WebChatMember | undefined> {
  const members = await store.listMembers();
  // IDs take precedence, because anyone can choose another member's ID as a display name.
  return (
    members.find(({ id }) => id === nameOrId.trim()) ??
    members.find(({ name }) => foldName(name) === foldName(nameOrId))
  );
}

/**
 * @param listCommand The subcommand that lists the members.
 * @throws UsageError if there is no such member.
 */
export async function requireWebMember(
  store: WebChatStore,
  nameOrId: string,
  listCommand: string,
): Promise<WebChatMember> {
  const member = await findWebMember(store, nameOrId);
  if (member) return member;
  // A name that only looks like the wanted one may be an impostor's.
  const similar = await store.findMemberByName(nameOrId);
  const advice = similar
    ? `A similar name, “${similar.name}”, has the ID ${similar.id}.`
    : `Nobody has joined the web app under that name in ${redactDatabaseUrl(readDatabaseUrl())}.`;
  throw new UsageError(
    `No member is named “${sanitizeForTerminal(nameOrId)}”. ${advice} Run \`quorum ${listCommand}\` to see the members.`,
  );
}

export const formatWebMember = ({ id, isAdministrator, name }: WebChatMember): string =>
  `${id}  ${isAdministrator ? 'administrator' : 'member       '}  ${name}`;

export const formatWebMembers = (members: readonly WebChatMember[]): string =>
  members.map(formatWebMember).join('\n') || 'No one has joined the web app yet.';
