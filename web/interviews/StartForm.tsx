import { Lock, Play, Users } from 'lucide-react';
import { type SubmitEvent, useState } from 'react';
import { Link, useLocation, useSearchParams } from 'wouter';
import type { InterviewApi, InterviewSummary, ProblemSummary } from '../../src/features/interview/api.ts';
import {
  findRoundKind,
  MAX_OWN_QUESTION_LENGTH,
  ROUND_KINDS,
  ROUNDS,
} from '../../src/features/interview/browser.ts';
import { interviewApi } from '../api/interviews.ts';
import { todayApi } from '../api/today.ts';
import { sendEvent } from '../chat/outbox.ts';
import { useChatStore } from '../chat/store.ts';
import { useMessages } from '../chat/useMessages.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { RichText } from '../components/RichText.tsx';
import { pollEvery } from '../lib/api.ts';
import { useDraft } from '../lib/drafts.ts';
import { createRequestId } from '../lib/http.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { useSession } from '../lib/session.ts';

const ROOM_POLL_INTERVAL_MS = 250;

interface StartFormProps {
  readonly problems: readonly ProblemSummary[];
  /** The user's own interviews. */
  readonly ownInterviews: readonly InterviewSummary[];
}

/** The command that was sent, and the channel in which the bot will open the interview's thread. */
interface InterviewStartRequest {
  readonly id: string;
  readonly channel: string;
}

type StartOptions = InterviewApi['mock/invite']['input'];

function readOptions(fields: FormData): StartOptions {
  const read = (name: string) => String(fields.get(name) ?? '') || undefined;
  const question = read('question');
  return {
    round: read('round'),
    problem: question ? undefined : read('problem'),
    level: Number(read('level')) || undefined,
    question,
  };
}

/** The form has asked all that a lobby would, and a private interview skips the lobby if its problem is named. */
async function buildStartCommand({ round, problem, level, question }: StartOptions): Promise<string> {
  const needsProblem = round !== 'behavioral' && !problem && !question;
  const options = {
    round,
    problem: needsProblem ? (await interviewApi.call('mock/choose-problem', { level })).problem : problem,
    level,
    // The quotes keep the command from reading any of the question as an option.
    question: question && `"${question.replaceAll('"', '”')}"`,
  };
  const words = Object.entries(options).flatMap(([name, value]) => (value ? `${name}=${value}` : []));
  return `/mock start ${words.join(' ')}`;
}

/** Opens an invitation's waiting room, or starts a private interview by sending `/mock start` and opens its room. */
export function StartForm({ problems, ownInterviews }: StartFormProps) {
  const session = useSession();
  const channels = useChatStore((state) => state.channels) ?? session.channels;
  const [, navigate] = useLocation();
  const [params] = useSearchParams();
  const linkedName = params.get('problem') ?? '';
  const linkedProblem = problems.find(({ id, aliases }) => [id, ...aliases].includes(linkedName));
  const [round, setRound] = useState(findRoundKind(params.get('round')) ?? 'design');
  const [isOwnQuestion, setIsOwnQuestion] = useState(false);
  const [question = '', setQuestion] = useDraft('interview/own-question');
  const [channel, setChannel] = useState('');
  const [request, setRequest] = useState<InterviewStartRequest>();
  const [error, setError] = useState<unknown>();
  const hasReply = useChatStore(({ messages }) =>
    [...messages.values()].some(({ from, event }) => from.bot && event === request?.id),
  );
  const isBehavioral = round === 'behavioral';
  const isShared = channel !== '';
  const hasUnfinished = ownInterviews.some(
    (one) => one.status !== 'over' && (one.format === 'behavioral') === isBehavioral,
  );
  const isStarting = request !== undefined && !hasReply;
  // An interview below the plan's level would be too easy, and one above it would discourage.
  const targetLevel = todayApi.useQuery('plan/today', {}).data?.goal.level;
  const [chosenLevel, setChosenLevel] = useState(params.get('level'));
  const levels = new Map(problems.map(({ level, levelName }) => [level, levelName]));

  function open(path: string) {
    if (isOwnQuestion && !isBehavioral) setQuestion(undefined);
    navigate(path);
  }

  async function start(event: SubmitEvent<HTMLFormElement>) {
    event.preventDefault();
    const options = readOptions(new FormData(event.currentTarget));
    const next = { id: createRequestId(), channel: channel || `@${session.me.id}` };
    setRequest(next);
    setError(undefined);
    try {
      if (isShared) {
        const { lobbyId } = await interviewApi.call('mock/invite', options, { conversation: { channel } });
        open(`/invitations/${lobbyId}`);
      } else await sendEvent({ ...next, kind: 'write', text: await buildStartCommand(options) });
    } catch (reason) {
      setRequest(undefined);
      setError(reason);
    }
  }

  const isResumable = ownInterviews.some(({ status }) => status !== 'over') && !request;
  return (
    <form className="card stack" aria-label="Start an interview" onSubmit={start}>
      {linkedName !== '' && !linkedProblem && (
        <ErrorMessage error="This link names an unknown problem. Choose one from the list." />
      )}
      <fieldset className="formats" aria-label="Round">
        {ROUND_KINDS.map((value) => (
          <label key={value}>
            <input
              type="radio"
              name="round"
              value={value}
              checked={value === round}
              onChange={() => setRound(value)}
            />
            {ROUNDS[value].label}
          </label>
        ))}
      </fieldset>
      <p className="summary" aria-live="polite">
        {ROUNDS[round].description}.
      </p>
      <div className="toolbar options">
        <label hidden={isBehavioral}>
          Problem
          <select
            name="problem"
            defaultValue={linkedProblem?.id}
            disabled={isBehavioral}
            onChange={({ target }) => setIsOwnQuestion(target.value === 'my-question')}
          >
            <option value="">Choose one for me</option>
            <option value="my-question">Use my question</option>
            <option value="past-project">My past project</option>
            {[...levels].map(([level, levelName]) => (
              <optgroup key={level} label={levelName}>
                {problems
                  .filter((problem) => problem.level === level)
                  .map(({ id, title }) => (
                    <option key={id} value={id}>
                      {title}
                    </option>
                  ))}
              </optgroup>
            ))}
          </select>
        </label>
        <label>
          Level
          <select
            name="level"
            value={chosenLevel ?? targetLevel ?? ''}
            onChange={({ target }) => setChosenLevel(target.value)}
          >
            {targetLevel === undefined && <option value="">My level</option>}
            {[...levels].map(([level, levelName]) => (
              <option key={level} value={level}>
                {levelName}
              </option>
            ))}
          </select>
        </label>
        {channels.length > 0 && (
          <label>
            Interviewer
            <select value={channel} onChange={({ target }) => setChannel(target.value)}>
              <option value="">Quorum, in private</option>
              {channels.map((name) => (
                <option key={name} value={name}>
                  Whoever joins in #{name}
                </option>
              ))}
            </select>
          </label>
        )}
      </div>
      {isBehavioral && (
        <p className="hint">
          Prepare in <Link href="/stories">My stories</Link>: list your projects, incidents, failures and
          disagreements, with their numbers. Then start, and tell one story at a time.
        </p>
      )}
      {isOwnQuestion && !isBehavioral && (
        <label className="stack">
          Your question
          <textarea
            name="question"
            rows={3}
            required
            ref={refuseExcessLength(question.length, MAX_OWN_QUESTION_LENGTH)}
            value={question}
            onChange={({ target }) => setQuestion(target.value || undefined)}
          />
        </label>
      )}
      <div className="toolbar start">
        <button
          type="submit"
          className={isResumable ? undefined : 'primary'}
          aria-busy={isStarting}
          disabled={isStarting || (hasUnfinished && !isBehavioral)}
        >
          <Play /> {isShared ? 'Invite others' : 'Start interview'}
        </button>
        <p className="hint">
          {isShared ? <Users /> : <Lock />}
          {isShared ? 'Everyone here can join or watch.' : 'Only you can see this interview.'}
        </p>
      </div>
      {hasUnfinished && !request && (
        <p className="hint">
          {isBehavioral
            ? 'Starting a new round ends the one in progress.'
            : 'Finish the interview in progress before you start another.'}
        </p>
      )}
      {error !== undefined && <ErrorMessage error={error} />}
      {request && <StartResult key={request.id} {...request} onStarted={open} />}
    </form>
  );
}

/** Opens the room once the bot has opened a thread. A refusal is shown here. */
function StartResult({ id, channel, onStarted }: InterviewStartRequest & { onStarted(path: string): void }) {
  const reply = useMessages({ channel }).messages.find(({ from, event }) => from.bot && event === id);
  const hasThread = reply?.replies?.title !== undefined;
  interviewApi.useQuery('mock/find-room', hasThread ? {} : null, {
    conversation: { channel, thread: reply?.id },
    ...pollEvery(ROOM_POLL_INTERVAL_MS),
    onSuccess: ({ roomId }) => roomId && onStarted(`/interviews/${roomId}`),
  });
  if (!reply || hasThread) return null;
  return (
    <div className="callout warning prose" role="alert">
      <RichText nodes={reply.blocks.flatMap((block) => (block.kind === 'text' ? block.words : []))} />
    </div>
  );
}
