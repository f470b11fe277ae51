import type { ToldStory } from '@quorum/sim';
import { ArrowRight, ScanSearch, Zap } from 'lucide-react';
import { type ReactNode, use, useEffect, useRef, useState } from 'react';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { useMediaQuery } from '../lib/media-query.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { SessionContext } from '../lib/session.ts';
import { QuestionCard } from '../quiz/QuestionCard.tsx';
import type { Explanation } from './explanation.ts';
import { OutcomeBadge } from './Results.tsx';
import { RunPicture } from './RunPicture.tsx';
import type { PlayerParts } from './RunPlayer.tsx';
import { simulateApi } from './recordings.ts';
import { countUntil, findLatest, findNeighbor } from './time.ts';

/** How far a story has come. At its prediction, this is the question. */
export type StoryStage = 'moments' | QuizItemRef | 'takeaway';

interface UnfoldingStoryProps extends PlayerParts {
  readonly explanation: Explanation;
  readonly story: ToldStory;
  readonly stage: StoryStage;
  /** The question that has been asked, so that a learner who goes back and on again finds it, with their answer. */
  readonly prediction: QuizItemRef | null;
  /** The buttons that follow the takeaway. */
  readonly contrasts: ReactNode;
  onStageChange(stage: StoryStage): void;
}

/** Tells a story one moment at a time, asks its prediction, and ends on its takeaway. Nothing shows before its time. */
export function UnfoldingStory(props: UnfoldingStoryProps) {
  const { explanation, story, stage, contrasts, onStageChange, model, playhead, openControls } = props;
  const { moments, picture, picturesByMoment, isPresetRun } = explanation;
  const { scenario: scenarioId, preset } = model.playback.config;
  const { time, isPlaying, seek } = playhead;
  const isMember = use(SessionContext) !== undefined;
  const prefersStillness = useMediaQuery('(prefers-reduced-motion: reduce)');
  const nextButton = useRef<HTMLButtonElement>(null);
  const takeaway = useRef<HTMLDivElement>(null);

  const shownStage = useRef(stage);
  useEffect(() => {
    // The control that led here is gone. A question takes the focus by itself.
    if (stage !== shownStage.current) (takeaway.current ?? nextButton.current)?.focus();
    shownStage.current = stage;
  }, [stage]);

  /** Why the story's prediction isn't asked. */
  const [notice, setNotice] = useState<string>();
  const finishing = usePendingAction<void>(async () => {
    const { item, notice: reason } =
      isMember && isPresetRun && !props.prediction && !notice
        ? await simulateApi.call('simulate/predict', { scenarioId, preset })
        : { item: props.prediction, notice: undefined };
    if (reason) setNotice(reason);
    // The learner may have gone elsewhere in the meantime.
    else if (nextButton.current) onStageChange(item ?? 'takeaway');
  });
  const showTakeaway = () => onStageChange('takeaway');

  const currentUs = findLatest(moments, time)?.at;
  const [previous, next] = [findNeighbor(moments, time, -1), findNeighbor(moments, time, 1)];
  const goOn = () => {
    if (!next) void finishing.run();
    else if (isPlaying || prefersStillness) seek(next.at);
    else playhead.togglePlaying();
  };
  const goBack = () => {
    if (previous) seek(previous.at);
    nextButton.current?.focus({ preventScroll: true });
  };

  const isAtMoments = stage === 'moments';
  const cluster = isAtMoments && props.cluster;
  const pictureSoFar = picturesByMoment[Math.max(0, countUntil(moments, time) - 1)];
  const momentList = (
    <ol className="moments" aria-label="What happens" aria-live="polite">
      {moments.map(
        ({ at, text, reason, isFailure }, i) =>
          (!isAtMoments || at === currentUs) && (
            <li key={i} data-failure={isFailure}>
              <b>{i + 1}</b> <span>{text}</span> {isAtMoments && <p>{reason}</p>}
            </li>
          ),
      )}
      {isAtMoments && currentUs === undefined && <li>The run begins.</li>}
    </ol>
  );

  return (
    <div className="unfolding">
      <header>
        <h2>{picture.headline}</h2>
        <p>{story.situation}</p>
      </header>
      {cluster}
      <section className="pane picture" aria-label="Picture">
        <RunPicture
          picture={(isAtMoments && pictureSoFar) || picture}
          timeUs={isAtMoments ? time : undefined}
          hidesFuture={isAtMoments}
        />
        {!isAtMoments && momentList}
      </section>
      {isAtMoments && (
        <div className="step" data-playing={isPlaying}>
          {momentList}
          {notice && !next && <p role="status">{notice}</p>}
          <div className="toolbar">
            <button
              type="button"
              className="primary"
              ref={nextButton}
              data-repeatable
              aria-busy={finishing.isBusy}
              onClick={goOn}
            >
              {notice && !next ? 'Skip to the takeaway' : 'Next'} <ArrowRight />
            </button>
            <button type="button" className="ghost" disabled={!previous} data-repeatable onClick={goBack}>
              Back
            </button>
            {finishing.error !== undefined && !next && (
              <button type="button" className="ghost" onClick={showTakeaway}>
                Skip the prediction
              </button>
            )}
          </div>
          {finishing.error !== undefined && !next && <ErrorMessage error={finishing.error} onRetry={goOn} />}
        </div>
      )}
      {typeof stage === 'object' && (
        <QuestionCard
          item={stage}
          title="What if…?"
          shouldFocus
          isBesideRun
          onSkip={showTakeaway}
          onHidden={showTakeaway}
        >
          <button type="button" className="primary" aria-keyshortcuts="Enter" onClick={showTakeaway}>
            Takeaway <ArrowRight />
          </button>
        </QuestionCard>
      )}
      {stage === 'takeaway' && (
        <div className="step">
          <div className="takeaway stack" ref={takeaway} tabIndex={-1}>
            <p>{story.why}</p>
            <p>
              <strong>Takeaway:</strong> {story.takeaway}
            </p>
          </div>
          <div className="outcome">
            <OutcomeBadge
              model={model}
              onSeek={(atUs) => {
                seek(atUs);
                openControls('inspect');
              }}
            />
          </div>
          <div className="outcome">{contrasts}</div>
          <div className="toolbar">
            {isMember && <ContinueLink afterStory={`${scenarioId}/${preset}`} />}
            <button type="button" className="ghost" onClick={() => onStageChange('moments')}>
              Back
            </button>
          </div>
        </div>
      )}
      {stage === 'takeaway' && props.rings}
      <footer className="toolbar">
        <button type="button" className="ghost" onClick={() => openControls('break')}>
          <Zap /> Break something
        </button>
        <button type="button" className="ghost" onClick={() => openControls('inspect')}>
          <ScanSearch /> Inspect
        </button>
      </footer>
    </div>
  );
}
