/** Plays a protocol puzzle in the user's private conversation, of which it shows only the game and the latest reply. */
import '../chat/conversation.css';
import './pages.css';
import { useEffect, useEffectEvent, useState } from 'react';
import { Link, useParams } from 'wouter';
import type { SignedForm, WebChatMessage, WebMessageBlock } from '../../adapters/web/wire.ts';
import { puzzlesApi } from '../api/puzzles.ts';
import { FormDialog } from '../chat/FormDialog.tsx';
import { listButtons, MessageActionsContext, MessageBlock } from '../chat/MessageBlock.tsx';
import { isReplyToOwnEvent, sendChatMessage, sendControlEvent } from '../chat/outbox.ts';
import { useMarkAsOpen, useMessages } from '../chat/useMessages.ts';
import { DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { LoadingOrError, Page, PendingPage } from '../components/Page.tsx';
import { useSession } from '../lib/session.ts';

/** The page has its own link in place of the button that lists the puzzles in chat. */
const LIST_ACTION = 'exercise:break';

export default function ProtocolPuzzlePage() {
  const { puzzle: id } = useParams();
  const query = puzzlesApi.useQuery('design/puzzles', {});
  if (!query.data) return <PendingPage query={query} />;
  const puzzle = query.data.puzzles.find((one) => one.type === 'protocol' && one.id === id);
  if (!puzzle)
    return (
      <Page title="There is no such puzzle">
        <Link href="/practice?kind=puzzle">See all puzzles</Link>
      </Page>
    );
  return (
    <Page
      title={puzzle.title}
      className="puzzle-page protocol-puzzle"
      actions={
        <>
          <span className="badge">Protocol puzzle</span>
          <DifficultyBadge difficulty={puzzle.level} />
        </>
      }
    >
      <Game key={puzzle.id} id={puzzle.id} />
    </Page>
  );
}

const listActions = (message: WebChatMessage): string[] => listButtons(message).map(({ action }) => action);

function Game({ id }: { readonly id: string }) {
  const { me } = useSession();
  const conversation = { channel: `@${me.id}` };
  const { messages, history, error } = useMessages(conversation);
  const [form, setForm] = useState<SignedForm>();
  useMarkAsOpen(conversation);

  // A game in progress can step through its run, and a solved one can be tried again.
  const gameAction = new RegExp(`^exercise:(moment|break):${id}(:|$)`);
  const game = messages.findLast((one) => listActions(one).some((action) => gameAction.test(action)));
  // Only what answers the user's latest step belongs on the page, such as a hint or an error.
  const [answeredSeq, setAnsweredSeq] = useState(Infinity);
  const reply = messages.findLast((one) => one.seq > answeredSeq && one !== game && isReplyToOwnEvent(one));
  const expectReply = () => setAnsweredSeq(messages.at(-1)?.seq ?? 0);
  const actions = {
    send(text: string) {
      expectReply();
      void sendChatMessage(conversation, text);
    },
    insertText() {},
    activate(message: WebChatMessage, action: string, values?: readonly string[]) {
      if (message === game) expectReply();
      return sendControlEvent(message, action, values).then(setForm);
    },
  };

  const shouldStart = history !== undefined && !game;
  const start = useEffectEvent(() => actions.send(`/exercise break ${id}`));
  useEffect(() => {
    if (shouldStart) start();
  }, [shouldStart]);

  if (!game && !reply) return <LoadingOrError error={error} />;
  const isSolved = game && listActions(game).includes(LIST_ACTION);
  const renderBlocks = (message: WebChatMessage, isShown: (block: WebMessageBlock) => boolean) =>
    message.blocks.map(
      (block, i) =>
        isShown(block) && <MessageBlock key={i} block={withoutChatButtons(block)} message={message} />,
    );
  return (
    <MessageActionsContext value={actions}>
      <div className="conversation">
        {game && !isSolved && (
          <div className="steps">{renderBlocks(game, ({ kind }) => kind === 'buttons')}</div>
        )}
        <div className="body">{game && renderBlocks(game, ({ kind }) => kind === 'image')}</div>
        <div className="body" aria-live="polite">
          {isSolved && <h2>You broke it.</h2>}
          {game &&
            renderBlocks(game, ({ kind }) =>
              kind === 'buttons' ? Boolean(isSolved) : kind !== 'image' && kind !== 'heading',
            )}
          {isSolved && (
            <div className="toolbar">
              <ContinueLink />
            </div>
          )}
          {reply && (
            <div key={reply.id} ref={reveal} className="body card">
              {renderBlocks(reply, () => true)}
            </div>
          )}
        </div>
        {form && <FormDialog signedForm={form} onClose={() => setForm(undefined)} />}
      </div>
    </MessageActionsContext>
  );
}

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' });

const withoutChatButtons = (block: WebMessageBlock): WebMessageBlock =>
  block.kind === 'buttons'
    ? {
        ...block,
        buttons: block.buttons.filter(({ action, role }) => action !== LIST_ACTION && role !== 'chat-only'),
      }
    : block;
