import { useId, useState } from 'react';
import useSWR from 'swr';
import { useLocation } from 'wouter';
import type { DailyView, GroupPost, PostedPuzzle, UnansweredPost } from '../../src/features/daily/api.ts';
import type { QuestionView, QuizItemRef, QuizResponse } from '../../src/features/practice/api.ts';
import { quizApi } from '../api/quiz.ts';
import { todayApi } from '../api/today.ts';
import { sendChatMessage } from '../chat/outbox.ts';
import { getConversationPath } from '../chat/store.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { isTransientError } from '../lib/http.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useTheme } from '../lib/theme.ts';
import { AnswerInput } from '../quiz/AnswerInput.tsx';
import { QuestionCard } from '../quiz/QuestionCard.tsx';
import { OUTCOME_STYLES } from '../quiz/Solution.tsx';
import { Panel } from './Panel.tsx';

/** It doesn't say "today", because Friday's post stays open through the weekend. */
const TITLE = 'Daily question';

const loadItemView = async (daily: DailyView) =>
  daily.kind === 'item' ? { ...daily, view: await quizApi.call('quiz/question', daily.item) } : daily;

/** Each visit has a cache entry of its own, because an earlier one may hold yesterday's question. A diagram has a theme. */
export const useDailyQuestion = () =>
  useSWR(['daily/today', useId(), useTheme()], () => todayApi.call('daily/today', {}).then(loadItemView), {
    shouldRetryOnError: isTransientError,
    keepPreviousData: true,
  });

interface DailyQuestionProps {
  readonly query: ReturnType<typeof useDailyQuestion>;
  /** Reloads what an answer changes, such as the streak. */
  onAnswered(): void;
}

/** Asks the group's open question, or else the learner's own. */
export function DailyQuestion({ query: { data, error, mutate }, onAnswered }: DailyQuestionProps) {
  const [answeredPostId, setAnsweredPostId] = useState<number>();
  if (!data && !error) return <Loading />;
  if (!data)
    return (
      <Panel title={TITLE}>
        <ErrorMessage error={error} onRetry={() => mutate()} />
      </Panel>
    );
  if (data.kind === 'none') return null;
  if (data.kind === 'puzzle') return <PuzzleOffer {...data} />;
  if (data.kind === 'item')
    return (
      <ItemCard
        key={data.item.sessionId}
        {...data}
        isNewAnswer={data.post !== undefined && data.post.id === answeredPostId}
        onAnswered={onAnswered}
        onHidden={() => mutate()}
      />
    );
  const answer = async (response: QuizResponse) => {
    const answered = await loadItemView(
      await todayApi.call('daily/answer', { postId: data.post.id, response }),
    );
    setAnsweredPostId(data.post.id);
    await mutate(answered, { revalidate: false });
    onAnswered();
  };
  return <PostCard key={data.post.id} {...data} onAnswer={answer} />;
}

const describePoints = ({ countsRightAnswers }: GroupPost): string =>
  countsRightAnswers ? ' · Right answers count, so the board shows them' : '';

const describePlace = ({ channel, platformName }: GroupPost) => (channel ? `#${channel}` : platformName);

function PostCard({
  post,
  prompt,
  input,
  image,
  onAnswer,
}: UnansweredPost & { onAnswer(response: QuizResponse): Promise<void> }) {
  const { run, isBusy, error } = usePendingAction(onAnswer);
  return (
    <section className="question-card card" aria-label={TITLE} aria-busy={isBusy}>
      <header>
        <div className="toolbar">
          <h2>{TITLE}</h2>
          <span className="hint">
            From {describePlace(post)} · Open until <LocalTime epochMs={post.closesAt} />
            {describePoints(post)}
          </span>
        </div>
      </header>
      {image && (
        <figure className="run-diagram">
          <DiagramImage src={`data:image/png;base64,${image.png}`} alt={image.alt} />
        </figure>
      )}
      <div className="prompt">
        <Markdown source={prompt} />
      </div>
      <AnswerInput view={{ prompt, input }} draftName={`daily/${post.id}`} onRespond={run}>
        <span className="hint">Your answer is private, and only your first try counts.</span>
      </AnswerInput>
      {error !== undefined && <ErrorMessage error={error} />}
    </section>
  );
}

interface ItemCardProps {
  readonly item: QuizItemRef;
  readonly view: QuestionView;
  readonly post?: GroupPost;
  readonly isNewAnswer: boolean;
  onAnswered(): void;
  onHidden(): void;
}

/** A question that was answered before this visit takes one line, which leaves the page to the rest of the day's work. */
function ItemCard({ item, view, post, isNewAnswer, ...handlers }: ItemCardProps) {
  const [earlierResult] = useState(view.result);
  const [isOpened, setOpened] = useState(isNewAnswer);
  if (earlierResult && !isOpened) {
    const { outcome, isSkipped, isUndone } = earlierResult;
    const { tone, label } = isSkipped || isUndone ? { tone: '', label: 'Done' } : OUTCOME_STYLES[outcome];
    return (
      <section className="card" aria-label={TITLE}>
        <header>
          <div className="toolbar">
            <h2>{TITLE}</h2>
            <span className={`badge ${tone}`}>{label}</span>
          </div>
          <button type="button" onClick={() => setOpened(true)}>
            My result
          </button>
        </header>
      </section>
    );
  }
  return (
    <QuestionCard item={item} title={TITLE} initialView={view} shouldFocus={isOpened} {...handlers}>
      {!post && <p className="hint">You get a new question tomorrow.</p>}
      {post && !post.isOpen && (
        <p className="hint">This question has closed. A late answer counts as practice.</p>
      )}
      {post?.isOpen && view.solution?.hasStrongAnswer && <DiscussionLink {...post} />}
    </QuestionCard>
  );
}

/** Members write to each other in chat, where the command shows the verdict with the follow-up's button. */
function DiscussionLink({ channel, command, platformName }: GroupPost) {
  const [, navigate] = useLocation();
  if (!channel)
    return (
      <p className="hint">
        To answer the follow-up and read your group’s answers, use <code>{command}</code> in {platformName}.
      </p>
    );
  const open = () => {
    void sendChatMessage({ channel }, command);
    navigate(getConversationPath({ channel }));
  };
  return (
    <button type="button" onClick={open}>
      Answer the follow-up in #{channel}
    </button>
  );
}

function PuzzleOffer({ post, puzzleId, title, isEntered }: PostedPuzzle) {
  const [, navigate] = useLocation();
  async function enter() {
    await todayApi.call('daily/enter', { postId: post.id });
    navigate(`/puzzles/${puzzleId}`);
  }
  return (
    <Panel title="Daily puzzle">
      <footer>
        <p>
          {title}{' '}
          <span className="hint">
            · From {describePlace(post)}
            {describePoints(post)}
          </span>
        </p>
        <RequestButton onPress={enter}>{isEntered ? 'My attempt' : 'Play'}</RequestButton>
      </footer>
    </Panel>
  );
}
