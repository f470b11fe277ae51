import './dictation.css';
import { Mic, Square, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { ComposerToolProps } from '../chat/Composer.tsx';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { interviewApi } from './api.ts';
import {
  canRecord,
  MAX_RECORDING_MINUTES,
  type Recording,
  startRecording,
  transcribeRecording,
} from './recording.ts';

const STATUS_BY_PHASE = {
  starting: 'Waiting for the microphone…',
  recording: `Recording, for up to ${MAX_RECORDING_MINUTES} minutes. The audio goes to this server and isn’t kept.`,
  transcribing: 'Transcribing…',
};
const CHECK_MESSAGE = 'Check the text before you send it, especially numbers and units.';
const SILENCE_MESSAGE = 'No speech was heard. Check your microphone and try again.';
const OUTCOME_VISIBLE_MS = 15_000;

/** The microphone button of the room's message box. It appears only if the server and the browser support speech. */
export function Dictation({ onText }: ComposerToolProps) {
  const isAvailable = interviewApi.useQuery('mock/speech', canRecord() ? {} : null, LOAD_ONCE).data
    ?.isAvailable;
  const [phase, setPhase] = useState<keyof typeof STATUS_BY_PHASE>();
  const [outcome, setOutcome] = useState('');
  const recording = useRef<Recording>(undefined);
  const cancellation = useRef<AbortController>(undefined);
  // The user may keep typing, so the transcript must be added to the draft as it is by then.
  const latestOnText = useRef(onText);
  useEffect(() => {
    latestOnText.current = onText;
  });
  useEffect(() => () => cancellation.current?.abort(), []);
  useEffect(() => {
    if (!outcome) return;
    const timer = setTimeout(() => setOutcome(''), OUTCOME_VISIBLE_MS);
    return () => clearTimeout(timer);
  }, [outcome]);

  async function dictate() {
    cancellation.current = new AbortController();
    const { signal } = cancellation.current;
    const texts: string[] = [];
    let failure: string | undefined;
    setOutcome('');
    setPhase('starting');
    try {
      recording.current = await startRecording(signal);
      setPhase('recording');
      const audio = await recording.current.finished;
      signal.throwIfAborted();
      recording.current = undefined;
      setPhase('transcribing');
      for await (const text of transcribeRecording(audio, signal)) texts.push(text);
    } catch (error) {
      failure = `${texts.length > 0 ? 'The end of your answer is missing. ' : ''}${getErrorText(error)}`;
    }
    if (signal.aborted) return;
    if (texts.length > 0) latestOnText.current(texts.join(' '));
    setOutcome(failure ?? (texts.length > 0 ? CHECK_MESSAGE : SILENCE_MESSAGE));
    setPhase(undefined);
  }

  function discard() {
    cancellation.current?.abort();
    recording.current = undefined;
    setPhase(undefined);
  }

  if (!isAvailable) return null;
  const isRecording = phase === 'recording';
  return (
    <>
      <p role="status" className="dictation-status hint" data-phase={phase}>
        {phase ? STATUS_BY_PHASE[phase] : outcome}
      </p>
      {phase && <IconButton icon={X} label="Discard the recording" onClick={discard} />}
      <IconButton
        icon={isRecording ? Square : Mic}
        label={isRecording ? 'Stop and transcribe' : 'Speak your answer'}
        // The button is never disabled, because it would lose the keyboard focus.
        onClick={() => (phase ? recording.current?.stop() : void dictate())}
      />
    </>
  );
}
