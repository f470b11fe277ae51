import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import { listButtons } from './MessageBlock.tsx';
import { isReplyToOwnEvent } from './outbox.ts';

const START = Symbol('start');
const END = Symbol('end');
/** A reader who is this close to the end, in pixels, counts as being there. */
const END_TOLERANCE_PX = 24;
const MARGIN_PX = 8;

const listMoveActions = (message: WebChatMessage): string[] =>
  listButtons(message).flatMap(({ role, action }) => (role === 'move' ? action : []));

interface ScrollOptions {
  /** True if something below the messages matters more than they do. */
  readonly prefersEnd: boolean;
  /** True if the view stays at the top until the user scrolls or acts. */
  readonly opensAtStart?: boolean;
  /** Finds the new messages that take the pin as a reply does. */
  isUrgent?(message: WebChatMessage): boolean;
}

/**
 * Keeps the right part of a message list in view while it grows and changes.
 *
 * The view is pinned to one message or to the end until the user scrolls. A pinned message is shown whole, or from its
 * top if it is too tall, even after an edit. The reply to the user's own action always takes the pin. Other new
 * messages take it only if the user is at the end. After a move in a game, the bottom of the message stays where it
 * was, and so do its buttons.
 */
export function useAutoScroll(
  messages: readonly WebChatMessage[],
  { prefersEnd, opensAtStart, isUrgent }: ScrollOptions,
) {
  const scroller = useRef<HTMLDivElement>(null);
  const view = useRef({
    pin: (opensAtStart ? START : END) as string | symbol | undefined,
    /** The last position that this hook set, which tells its own scroll events from the user's. */
    scrollTop: 0,
    isAtEnd: true,
    height: 0,
    newestSeq: 0,
    /** The message whose control the user has used, and which the reply may edit in place. */
    awaited: undefined as WebChatMessage | undefined,
    /** The game in which the user has made a move, and where in the window its message ended, in pixels. */
    game: undefined as { id: string; bottom: number } | undefined,
  }).current;
  const [hasUnseen, setHasUnseen] = useState(false);

  function recordPosition({ scrollTop, scrollHeight, clientHeight }: HTMLElement) {
    view.scrollTop = scrollTop;
    view.isAtEnd = scrollHeight - scrollTop - clientHeight < END_TOLERANCE_PX;
    if (view.isAtEnd) setHasUnseen(false);
  }

  const findMessage = (id: string) => scroller.current?.querySelector<HTMLElement>(`[data-id="${id}"]`);

  function scrollToPin() {
    const element = scroller.current;
    if (!element) return;
    const pinned = typeof view.pin === 'string' && findMessage(view.pin);
    if (pinned && view.game && view.game.id === view.pin)
      element.scrollTop += pinned.getBoundingClientRect().bottom - view.game.bottom;
    else if (pinned) {
      const bottom = pinned.nextElementSibling
        ? pinned.offsetTop + pinned.offsetHeight
        : element.scrollHeight;
      const showingBottom = Math.max(element.scrollTop, bottom - element.clientHeight);
      element.scrollTop = Math.min(pinned.offsetTop - MARGIN_PX, showingBottom);
    } else if (view.pin) element.scrollTop = view.pin === START ? 0 : element.scrollHeight;
    recordPosition(element);
  }

  const followChanges = useEffectEvent((current: readonly WebChatMessage[]) => {
    const added = current.filter(({ seq }) => seq > view.newestSeq);
    const isFirstPage = view.newestSeq === 0;
    const reply =
      (isFirstPage ? undefined : added.find((one) => isReplyToOwnEvent(one) || isUrgent?.(one))) ??
      current.find(({ id, rev }) => id === view.awaited?.id && rev > view.awaited.rev);
    view.newestSeq = current.at(-1)?.seq ?? 0;
    if (reply) {
      view.pin = reply.id;
      view.awaited = undefined;
      if (listMoveActions(reply).length === 0) view.game = undefined;
    } else if (added.length > 0 && view.pin !== START) {
      if (view.isAtEnd) view.pin = prefersEnd ? END : added.at(-1)?.id;
      else setHasUnseen(true);
    }
    scrollToPin();
  });
  useLayoutEffect(() => followChanges(messages), [messages]);

  // Images, pending messages and a phone's keyboard all change heights without changing the messages.
  const onResize = useEffectEvent(() => {
    const height = scroller.current?.clientHeight ?? 0;
    // A growing message box must not cover the question that it answers.
    if (view.isAtEnd && height > 0 && height < view.height && !view.game && view.pin !== START)
      view.pin = END;
    view.height = height;
    scrollToPin();
  });
  useEffect(() => {
    const observer = new ResizeObserver(() => onResize());
    for (const element of [scroller.current, scroller.current?.firstElementChild])
      if (element) observer.observe(element);
    return () => observer.disconnect();
  }, []);

  return {
    hasUnseen,
    /** The props of the scrolling element, which must have a single child. */
    scrollerProps: {
      ref: scroller,
      onScroll({ currentTarget }: { currentTarget: HTMLElement }) {
        if (Math.abs(currentTarget.scrollTop - view.scrollTop) < 1) return;
        recordPosition(currentTarget);
        view.pin = view.isAtEnd ? END : undefined;
      },
    },
    scrollToEnd() {
      view.pin = END;
      scrollToPin();
    },
    /** Brings the message into view when it is next edited. */
    awaitEdit(message: WebChatMessage, action: string) {
      view.awaited = message;
      const element = listMoveActions(message).includes(action) && findMessage(message.id);
      view.game = element ? { id: message.id, bottom: element.getBoundingClientRect().bottom } : undefined;
    },
    /** Keeps the visible messages in place while `load` adds earlier ones above them. */
    async keepPosition(load: () => Promise<unknown>) {
      const element = scroller.current;
      const first = element?.querySelector<HTMLElement>('[data-id]:not(.thread-root)');
      if (!element || !first) return;
      view.pin = undefined;
      const offset = first.offsetTop - element.scrollTop;
      await load();
      requestAnimationFrame(() => element.scrollTo({ top: first.offsetTop - offset }));
    },
  };
}
