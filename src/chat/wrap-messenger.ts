/** Intercepts a messenger's outgoing calls, as grammY's API transformers do. */
import type { Messenger } from './adapter.ts';

type Members = Required<Messenger>;

/** The methods that call a platform, which are the asynchronous ones. */
export type MessengerMethod = {
  [Name in keyof Members]: Members[Name] extends (...args: never) => Promise<unknown> ? Name : never;
}[keyof Members];

export type MessengerArgs = { [M in MessengerMethod]: Parameters<Members[M]> };
type Results = { [M in MessengerMethod]: Awaited<ReturnType<Members[M]>> };
type Call<M extends MessengerMethod> = (...args: MessengerArgs[M]) => Promise<Results[M]>;

/** A messenger's methods, typed so that a generic method name selects its own arguments and result. */
export type MessengerCalls = { readonly [M in MessengerMethod]?: Call<M> };

/** Each transformer takes the place of a method, and can pass the call on to `next`. */
export type MessengerTransformers = {
  readonly [M in MessengerMethod]?: (next: Call<M>, ...args: MessengerArgs[M]) => Promise<Results[M]>;
} & {
  /** Handles every method that has no transformer of its own. */
  default?<M extends MessengerMethod>(next: Call<M>, method: M, args: MessengerArgs[M]): Promise<Results[M]>;
};

const WORKSPACE_GETTERS: { readonly [M in MessengerMethod]: (...args: MessengerArgs[M]) => string } = {
  post: (channelRef) => channelRef.workspaceId,
  edit: (posted) => posted.channelRef.workspaceId,
  delete: (posted) => posted.channelRef.workspaceId,
  sendDirect: (user) => user.workspaceId,
  findByDedupeKey: (channelRef) => channelRef.workspaceId,
  listActions: (posted) => posted.channelRef.workspaceId,
  checkCanPost: (channelRef) => channelRef.workspaceId,
  checkCanNotify: (_roleId, channelRef) => channelRef.workspaceId,
  checkCanListen: (channelRef) => channelRef.workspaceId,
  checkMembersCanWrite: (channelRef) => channelRef.workspaceId,
  findWriteRefusal: (_userId, channelRef) => channelRef.workspaceId,
  isChannelMember: (_user, channelRef) => channelRef.workspaceId,
  getChannelAccess: (_user, channelRef) => channelRef.workspaceId,
  isWorkspaceMember: (user) => user.workspaceId,
  isMemberOfAny: (user) => user.workspaceId,
  findMember: (_idOrName, channelRef) => channelRef.workspaceId,
  hasSeveralMembers: () => '',
  getMessageUrl: (channelRef) => channelRef.workspaceId,
};

/** Returns the ID of the workspace that a call is for, which is empty if the call names none. */
export const getCallWorkspaceId = <M extends MessengerMethod>(method: M, args: MessengerArgs[M]): string =>
  WORKSPACE_GETTERS[method](...args);

const isMessengerMethod = (name: string): name is MessengerMethod => Object.hasOwn(WORKSPACE_GETTERS, name);

/** A class keeps its methods on its prototypes, where a spread would miss them. */
const listMemberNames = (object: object | null): string[] =>
  object === null || object === Object.prototype
    ? []
    : [...Object.getOwnPropertyNames(object), ...listMemberNames(Object.getPrototypeOf(object))];

/**
 * Returns a messenger with every method and property of the original, and no others, so an absent method stays absent.
 * It is a plain object with bound methods, which makes it safe to spread or destructure.
 *
 * @example
 * wrapMessenger(messenger, { post: (next, channelRef, reply) => next(channelRef, translate(reply)) });
 */
export function wrapMessenger(messenger: Messenger, transformers: MessengerTransformers): Messenger {
  const wrapMember = (name: string) => {
    const member = Reflect.get(messenger, name);
    if (typeof member !== 'function') return member;
    const next = (...args: unknown[]) => Reflect.get(messenger, name).apply(messenger, args);
    if (!isMessengerMethod(name)) return next;
    const transformer = transformers[name];
    return (...args: MessengerArgs[MessengerMethod]) =>
      transformer
        ? Reflect.apply(transformer, transformers, [next, ...args])
        : (transformers.default?.(next, name, args) ?? next(...args));
  };
  const names = listMemberNames(messenger).filter((name) => name !== 'constructor');
  return { ...messenger, ...Object.fromEntries(names.map((name) => [name, wrapMember(name)])) };
}
