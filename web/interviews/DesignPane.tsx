/**
 * The room's whiteboard, and the judge's workspace behind it. The workspace edits only the draft's text, and lays its
 * diagram out automatically, so it can't disturb the drawing.
 */
import './design-pane.css';
import { ArrowLeft } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { useSearchParams } from 'wouter';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { getInterviewDraftName } from '../../src/lib/drafts.ts';
import type { Drawing } from '../../src/lib/drawing.ts';
import { interviewApi } from '../api/interviews.ts';
import { DraftNotices, DraftStatus, saveAndAnnounce } from '../components/DraftStatus.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { ResetDesignButton } from '../design/ResetDesignButton.tsx';
import { DraftBoard } from '../drawing/DraftBoard.tsx';
import { DrawingBoard } from '../drawing/DrawingBoard.tsx';
import { LazyImportDialog } from '../import/ImportButton.tsx';
import { DisputeButton } from '../judge/DisputeButton.tsx';
import { JudgeWorkspace } from '../judge/JudgeWorkspace.tsx';
import { useSequenceDiagram } from '../judge/useSequenceDiagram.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';
import { useStableValue } from '../lib/stable-value.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { useInterviewDrawing } from './InterviewDrawing.tsx';

interface DesignPaneProps {
  readonly caption: ReactNode;
  readonly notices?: ReactNode;
  readonly board: ReactNode;
  /** It is absent while the judge has nothing to offer. */
  readonly workspace: ReactNode;
  /** The label of the button that opens the workspace. */
  readonly openLabel?: string;
  onOpen?(): void;
}

/** Shows the whiteboard or, with `?judge` in the URL, the workspace. Each stays mounted, to keep its undo history. */
function DesignPane({
  caption,
  notices,
  board,
  workspace,
  openLabel = 'See the written design',
  onOpen,
}: DesignPaneProps) {
  const [params, setParams] = useSearchParams();
  const showsWorkspace = Boolean(workspace) && params.has('judge');
  const [wasOpened, setWasOpened] = useState(false);
  if (showsWorkspace && !wasOpened) setWasOpened(true);
  function toggle() {
    const next = new URLSearchParams(params);
    if (showsWorkspace) next.delete('judge');
    else {
      next.set('judge', '');
      onOpen?.();
    }
    setParams(next, { replace: true });
  }
  return (
    <div className="design-pane">
      <div className="toolbar">
        <span className="hint">{caption}</span>
        {workspace && (
          <button type="button" onClick={toggle}>
            {showsWorkspace && <ArrowLeft />}
            {showsWorkspace ? 'Back to the whiteboard' : openLabel}
          </button>
        )}
      </div>
      {notices}
      <div className="content" hidden={showsWorkspace} inert={showsWorkspace}>
        {board}
      </div>
      <div className="content" hidden={!showsWorkspace} inert={!showsWorkspace}>
        {wasOpened && workspace}
      </div>
    </div>
  );
}

function ReadOnlyBoard({ room, own }: { readonly room: InterviewRoom; readonly own?: Drawing }) {
  const { drawing, error, mutate } = useInterviewDrawing(room, own);
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  return drawing ? <DrawingBoard label="Whiteboard" drawing={drawing} /> : <Loading />;
}

/** The candidate's work as everyone else sees it. */
export function LiveDesignPane({ room }: { readonly room: InterviewRoom }) {
  // Every poll brings a new copy, which must not reconfigure the editor.
  const brief = useStableValue(room.brief);
  return (
    <DesignPane
      caption={`${room.people[0]?.name}’s design, ${room.clock.status === 'over' ? 'as it was at the end' : 'live'}`}
      board={<ReadOnlyBoard room={room} />}
      workspace={
        brief &&
        room.draft.text !== room.starter && (
          <JudgeWorkspace
            brief={brief}
            showsBrief
            text={room.draft.text}
            judged={room.submission}
            initialPanelId="diagram"
            toolbar={<span className="hint">Only the candidate can edit it.</span>}
          />
        )
      }
    />
  );
}

interface CandidateDesignPaneProps {
  readonly room: InterviewRoom;
  /** Reloads the room. */
  refresh(): Promise<unknown>;
}

export function CandidateDesignPane({ room, refresh }: CandidateDesignPaneProps) {
  const { id: interviewId, acceptsDesign, submission } = room;
  const brief = useStableValue(room.brief);
  const draft = useSyncedDraft(getInterviewDraftName(interviewId));
  const text = draft.text ?? room.draft.text;
  const diagram = useSequenceDiagram(submission);
  const [message, setMessage] = useState<string>();
  const isOver = room.clock.status === 'over';
  useSaveShortcut(isOver ? undefined : () => saveAndAnnounce(draft));
  const [isImporting, setIsImporting] = useState(false);
  const [offeredBoxIds, setOfferedBoxIds] = useState<readonly string[]>([]);

  // The room learns of an edit in another browser, in chat's form or by an attachment before the draft does.
  const catchUp = useEffectEvent((savedText: string, savedVersion: string | undefined) => {
    if (draft.isSavedToAccount && (savedText !== text || savedVersion !== draft.version)) draft.refresh();
  });
  useEffect(() => catchUp(room.draft.text, room.drawingVersion), [room.draft.text, room.drawingVersion]);

  /** Someone who goes back and forth is asked again only once they have drawn another box. */
  function offerNewBoxes() {
    // A translation has already taken the drawing into account, and the dialog would cover its verdict.
    if (submission?.origin === 'translated') return;
    const ids = draft.drawing.boxes.map(({ id }) => id);
    setIsImporting(ids.some((id) => !offeredBoxIds.includes(id)));
    setOfferedBoxIds(ids);
  }

  async function submit() {
    setMessage(undefined);
    const response = await interviewApi.callSlow('mock/submit-design', { interviewId, text });
    setMessage(response.message);
    await refresh();
  }

  const workspace = brief && (
    <JudgeWorkspace
      brief={brief}
      showsBrief
      text={text}
      onChange={isOver ? undefined : draft.setText}
      onSubmit={acceptsDesign ? submit : undefined}
      judged={
        submission && {
          ...submission,
          diagram,
          dispute: <DisputeButton submission={submission} onDisputed={refresh} />,
        }
      }
      toolbar={
        <>
          <span className="hint">
            {isOver ? 'It can no longer be changed.' : 'Using the judge is optional.'}
          </span>
          {!isOver && (
            <ResetDesignButton
              description="This replaces your design with the starter, which has only the problem’s operations."
              onReset={() => draft.setText(room.starter)}
            />
          )}
        </>
      }
    >
      {isImporting && !isOver && (
        <LazyImportDialog
          received={draft.drawing}
          text={text}
          onChange={draft.setText}
          onClose={() => setIsImporting(false)}
        />
      )}
      {room.isVerdictHeld && (
        <p className="callout info">
          Answer the question about your design, and then you’ll see the verdict.
        </p>
      )}
      {message && 'platformName' in room.venue && (
        <div className="callout info">
          <Markdown source={message} />
        </div>
      )}
    </JudgeWorkspace>
  );
  if (isOver)
    return (
      <DesignPane
        caption="Your final design"
        notices={<DraftNotices draft={draft} />}
        board={<ReadOnlyBoard room={room} own={draft.drawing} />}
        workspace={text !== room.starter && workspace}
      />
    );
  return (
    <DesignPane
      caption={
        <>
          {room.format === 'solo' ? 'Your design' : 'Everyone here sees this'}
          {draft.exists && ' · '}
          <DraftStatus draft={draft} />
        </>
      }
      notices={<DraftNotices draft={draft} />}
      board={<DraftBoard draft={draft} />}
      workspace={draft.isLoaded && workspace}
      openLabel="Write it in the notation"
      onOpen={offerNewBoxes}
    />
  );
}
