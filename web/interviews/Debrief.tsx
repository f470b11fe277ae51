/**
 * The view of a finished interview. It presses the buttons that chat has, and shows the latest reply as a page, so the
 * server alone decides what a debrief says and who may read it.
 */
import { ArrowLeft } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { Link, Redirect, useLocation, useParams } from 'wouter';
import type { ConversationRef, SignedForm, WebChatMessage } from '../../adapters/web/wire.ts';
import type { InterviewVenue, RoomRef } from '../../src/features/interview/api.ts';
import { FormDialog } from '../chat/FormDialog.tsx';
import {
  listButtons,
  type MessageActions,
  MessageActionsContext,
  MessageBlock,
  MessageBlockOverride,
} from '../chat/MessageBlock.tsx';
import { isReplyToOwnEvent, sendChatMessage, sendControlEvent, sendEvent } from '../chat/outbox.ts';
import { getConversationPath } from '../chat/store.ts';
import { loadHistory, useMessages } from '../chat/useMessages.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { createRequestId } from '../lib/http.ts';
import { interviewApi } from './api.ts';
import { hasButton, hasControls, hasRole, listShownBlocks } from './messages.ts';
import { renderChecklistBlock } from './PointChecklist.tsx';
import { useThreadRoomId } from './RoomLink.tsx';
import { VenuePane } from './RoomParts.tsx';
import type { Seat } from './Transcript.tsx';

/** The room can learn of the end a moment before the closing message arrives. */
const CLOSING_GRACE_MS = 2000;

interface DebriefProps {
  readonly roomRef: RoomRef;
  readonly seat: Seat;
  /** The drawing, which follows the text. */
  readonly children?: ReactNode;
}

export function Debrief({ venue, ...props }: DebriefProps & { readonly venue: InterviewVenue }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard.
    <section className="debrief" aria-label={nameDebrief(props.seat)} tabIndex={0}>
      {'channel' in venue ? (
        <ThreadDebrief conversation={venue} {...props} />
      ) : (
        <>
          <VenuePane venue={venue} seat={props.seat} />
          {props.children}
        </>
      )}
    </section>
  );
}

export const nameDebrief = ({ role }: Seat): string => (role === 'candidate' ? 'Debrief' : 'Wrap-up');

/** Finds the message with the debrief's button. It looks further back if it must, and then has one posted. */
function useClosingMessage(conversation: ConversationRef, { roomRef, seat }: DebriefProps) {
  const { messages, history, error } = useMessages(conversation);
  const [failure, setFailure] = useState<unknown>();
  const closing = messages.findLast((one) => one.to === undefined && hasButton(one, seat.debriefAction));
  const search = useEffectEvent(async () => {
    if (history?.oldestSeq) await loadHistory(conversation, history.oldestSeq);
    else if (seat.role === 'candidate') await interviewApi.call('mock/offer-debrief', roomRef);
  });
  useEffect(() => {
    if (closing || !history) return;
    const timer = setTimeout(() => search().catch(setFailure), history.oldestSeq ? 0 : CLOSING_GRACE_MS);
    return () => clearTimeout(timer);
  }, [closing, history]);
  return { messages, closing, error: error ?? failure };
}

function ThreadDebrief({
  conversation,
  ...props
}: DebriefProps & { readonly conversation: ConversationRef }) {
  const { seat, children } = props;
  const isCandidate = seat.role === 'candidate';
  const { messages, closing, error: loadError } = useClosingMessage(conversation, props);
  const [, navigate] = useLocation();
  const [form, setForm] = useState<SignedForm>();
  /** These are the request for the first page, and the newest message when a control was first used on that page. */
  const [{ requestId, leftSeq }, setVisit] = useState({ requestId: '', leftSeq: Infinity });
  const newestSeq = messages.at(-1)?.seq ?? 0;
  /** An earlier visit's first page, as it was before the server was asked to bring it up to date. */
  const [replaced, setReplaced] = useState<WebChatMessage>();
  const [refusal, setRefusal] = useState<unknown>();
  const error = loadError ?? refusal;
  // A late reply to a press on the page that was just left must not cover the first page.
  const page = messages.findLast((one) =>
    one.id === replaced?.id
      ? one.rev > replaced.rev
      : (one.event === requestId || one.seq > leftSeq) &&
        isReplyToOwnEvent(one) &&
        listShownBlocks(one).length > 0,
  );
  const isDetail = page !== undefined && page.seq > leftSeq && !hasRole(page, 'debrief');
  /** This may announce feedback, or invite the user to swap roles. */
  const news = closing && messages.findLast(({ from, to }) => from.bot && to === undefined);

  function openFirstPage() {
    const id = createRequestId();
    setVisit({ requestId: id, leftSeq: Infinity });
    if (!isCandidate || !closing) return;
    const earlier = messages.findLast((one) => one.seq > closing.seq && hasRole(one, 'debrief'));
    setReplaced(earlier);
    setRefusal(undefined);
    sendEvent({
      id,
      kind: 'press',
      message: closing.id,
      action: seat.debriefAction,
      replaces: earlier?.id,
    }).catch(setRefusal);
  }
  const refresh = useEffectEvent(() => !isDetail && !form && openFirstPage());
  const newsId = news && (hasControls(news) ? closing : news).id;
  useEffect(() => {
    if (newsId) refresh();
  }, [newsId]);

  const top = useRef<HTMLElement>(null);
  const pageId = page?.id;
  // The control that had the focus is gone, and the new page is read from its start.
  useEffect(() => {
    if (pageId) top.current?.focus();
  }, [pageId]);

  const threadRoomId = useThreadRoomId(conversation);
  const nextRoomId = useParams().interview === threadRoomId ? undefined : threadRoomId;
  if (nextRoomId && messages.some((one) => one.seq > leftSeq && hasControls(one)))
    return <Redirect href={`/interviews/${nextRoomId}`} />;

  const leaveFirstPage = () => setVisit({ requestId, leftSeq: Math.min(leftSeq, newestSeq) });
  const actions: MessageActions = {
    async activate(message, action, values) {
      const path = listButtons(message).find((button) => button.action === action)?.pagePath;
      if (path) return navigate(path);
      leaveFirstPage();
      setForm(await sendControlEvent(message, action, values));
    },
    send(text) {
      leaveFirstPage();
      void sendChatMessage(conversation, text);
    },
    // This view has no message box in which to complete a command.
    insertText: () => navigate(getConversationPath(conversation)),
  };
  return (
    <MessageActionsContext value={actions}>
      <MessageBlockOverride value={renderChecklistBlock}>
        <header ref={top} tabIndex={-1}>
          {isDetail ? (
            <button type="button" onClick={openFirstPage}>
              <ArrowLeft /> Back to the {nameDebrief(seat).toLowerCase()}
            </button>
          ) : (
            <h2>{nameDebrief(seat)}</h2>
          )}
        </header>
        <div className="conversation">
          {page && <Blocks seat={seat} message={page} />}
          {!page && isCandidate && (error ? <ErrorMessage error={error} /> : <Loading />)}
          {!isDetail && closing && (
            <aside className="stack">
              <Blocks seat={seat} message={closing} />
              {nextRoomId ? (
                <Link href={`/interviews/${nextRoomId}`}>Open the next interview</Link>
              ) : (
                news && news !== closing && <Blocks seat={seat} message={news} />
              )}
            </aside>
          )}
          {form && <FormDialog signedForm={form} onClose={() => setForm(undefined)} />}
        </div>
        {!isDetail && children}
      </MessageBlockOverride>
    </MessageActionsContext>
  );
}

function Blocks({ seat, message }: { readonly seat: Seat; readonly message: WebChatMessage }) {
  const shown = {
    ...message,
    blocks: listShownBlocks(message, seat.role === 'interviewer' ? [] : ['interviewer-only']),
  };
  if (shown.blocks.length === 0) return null;
  return (
    <article className="message">
      <div className="body">
        {shown.blocks.map((block, i) => (
          <MessageBlock key={i} block={block} message={shown} />
        ))}
      </div>
    </article>
  );
}
