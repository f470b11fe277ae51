import { MINUTE_MS } from '@quorum/util';
import { Lock, MessageSquare } from 'lucide-react';
import { memo, useLayoutEffect, useRef } from 'react';
import { Link } from 'wouter';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import { useSession } from '../lib/session.ts';
import { MessageBlock } from './MessageBlock.tsx';
import { getConversationPath, isPrivateChannel } from './store.ts';

interface MessageProps {
  readonly message: WebChatMessage;
  readonly previousMessage: WebChatMessage | undefined;
  /** The id of the thread in which the message is shown, if any. */
  readonly openThreadId: string | undefined;
  /** True while the bot works on an edit of this message. */
  readonly isBusy: boolean;
}

/** Consecutive messages from one author share a header if they are this close in time. */
const GROUPING_WINDOW_MS = 5 * MINUTE_MS;
const TIME_FORMAT = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });
const DAY_FORMAT = new Intl.DateTimeFormat(undefined, { weekday: 'long', month: 'long', day: 'numeric' });

export const Message = memo(function Message({
  message,
  previousMessage,
  openThreadId,
  isBusy,
}: MessageProps) {
  const { id, from, at, to, channel, replies, typed } = message;
  const { me } = useSession();
  const day = DAY_FORMAT.format(at);
  const time = TIME_FORMAT.format(at);
  const startsDay = !previousMessage || DAY_FORMAT.format(previousMessage.at) !== day;
  const isGrouped =
    !startsDay &&
    previousMessage.from.id === from.id &&
    previousMessage.to === to &&
    previousMessage.id !== openThreadId &&
    // Without a header between them, two of a channel's posts would read as one.
    (to !== undefined || previousMessage.blocks.at(-1)?.kind !== 'buttons') &&
    at - previousMessage.at < GROUPING_WINDOW_MS;
  const isPrivate = to !== undefined && !isPrivateChannel(channel);
  const threadPath = getConversationPath({ channel, thread: id });
  const replyCount = (replies?.count ?? 0) + (replies?.own ?? 0);
  const classes = {
    message: true,
    bot: from.bot,
    own: from.id === me.id,
    grouped: isGrouped,
    private: isPrivate,
    'thread-root': id === openThreadId,
  };

  // An edit can remove or disable the focused control, which would send a keyboard user back to the top of the page.
  const article = useRef<HTMLElement>(null);
  const focused = article.current?.querySelector(':focus');
  useLayoutEffect(() => {
    if (focused && (!focused.isConnected || focused.matches(':disabled')))
      article.current?.focus({ preventScroll: true });
  });

  return (
    <>
      {startsDay && <p className="day">{day}</p>}
      <article
        ref={article}
        className={Object.entries(classes)
          .flatMap(([name, applies]) => (applies ? name : []))
          .join(' ')}
        data-id={id}
        data-thread={message.thread}
        aria-label={`${from.name}, ${time}${isPrivate ? ', only you can see this' : ''}`}
        aria-busy={isBusy || undefined}
        tabIndex={-1}
      >
        <Avatar {...from} />
        <div className="body">
          <header className={isGrouped ? 'sr-only' : undefined}>
            <b dir="auto">{from.name}</b>
            {from.bot && <span className="badge info">bot</span>}
            <time dateTime={new Date(at).toISOString()} title={new Date(at).toLocaleString()}>
              {time}
            </time>
            {message.edited && <span className="edited">edited</span>}
          </header>
          {isPrivate && (
            <p className="hint privacy-note">
              <Lock />
              Only you can see this
            </p>
          )}
          {typed?.startsWith('/') ? (
            <p className="typed-command" dir="auto">
              {typed}
            </p>
          ) : (
            message.blocks.map((block, i) => <MessageBlock key={i} block={block} message={message} />)
          )}
          {!openThreadId && replies && (
            <Link href={threadPath} className="button thread-link">
              <MessageSquare />
              <b dir="auto">{replies.title ?? 'Thread'}</b>
              <span className="hint">{`${replyCount} ${replyCount === 1 ? 'reply' : 'replies'}`}</span>
            </Link>
          )}
        </div>
        {!openThreadId && !replies && !isPrivate && (
          <Link
            href={threadPath}
            className="button start-thread"
            aria-label={`Reply to ${from.name} in a thread`}
            title="Reply in a thread"
          >
            <MessageSquare />
          </Link>
        )}
      </article>
    </>
  );
});

export function Avatar({ id, name, bot }: WebChatMessage['from']) {
  if (bot) return <img className="avatar" src="icon.svg" alt="" />;
  const initials = name.split(/\s+/).flatMap((word) => /\P{P}/u.exec(word) ?? []);
  const hue = [...id].reduce((hash, character) => (hash * 31 + character.charCodeAt(0)) % 360, 0);
  return (
    <span className="avatar" aria-hidden="true" style={{ background: `oklch(48% 0.1 ${hue})` }}>
      {initials.slice(0, 2).join('').toUpperCase()}
    </span>
  );
}
