/** The controls with which an open question is answered. */
import { ArrowDown, ArrowUp } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import type {
  QuestionInput,
  QuestionView,
  QuizOption,
  QuizResponse,
} from '../../src/features/practice/api.ts';
import { DEEP_DIVE_POINTS_PROMPT } from '../../src/features/practice/browser.ts';
import { Markdown } from '../components/Markdown.tsx';
import { useDraft } from '../lib/drafts.ts';
import { usePendingAction } from '../lib/pending-action.ts';

interface AnswerInputProps {
  readonly view: Pick<QuestionView, 'prompt' | 'input' | 'hint' | 'written'>;
  /** The default is “Check answer”. */
  readonly submitLabel?: string;
  /** Names the draft that keeps an unsubmitted answer across reloads. */
  readonly draftName: string;
  /** Resolves to whether the server accepted the response. */
  onRespond(response: QuizResponse): Promise<boolean>;
  /** The secondary buttons, which follow the submit button. */
  readonly children: ReactNode;
}

const DEFAULT_SUBMIT_LABEL = 'Check answer';
/** Many prompts end with this, because chat has no checkboxes to show it. */
const SELECT_ALL = 'Select all that apply.';

/** Options are shown with letters, because hints refer to them that way. */
export const getOptionLetter = (index: number): string => String.fromCharCode(65 + index);

/** The tenth option has no digit, and H is taken by the hint. */
const getShortcuts = (index: number): string =>
  `${index + 1} ${index < 7 ? getOptionLetter(index) : ''}`.trim();

export function AnswerInput(props: AnswerInputProps) {
  const { input, written } = props.view;
  const [isEditing, setEditing] = useState(false);
  if (input.type !== 'text') {
    const Input = { one: SingleChoice, several: MultipleChoice, each: Ordering }[input.type];
    return <Input {...props} options={input.options} />;
  }
  if (written?.rubric && !isEditing)
    return <SelfGrading {...props} options={written.rubric} onEdit={() => setEditing(true)} />;
  const respond = async (response: QuizResponse) => {
    const isAccepted = await props.onRespond(response);
    if (isAccepted) setEditing(false);
    return isAccepted;
  };
  return <TextAnswer {...props} field={input} onRespond={respond} />;
}

type OptionProps = AnswerInputProps & { readonly options: readonly QuizOption[] };

function SingleChoice({ view, options, onRespond, children }: OptionProps) {
  return (
    <>
      <ul className="options">
        {options.map(({ key, text }, i) => (
          <li key={key}>
            <button
              type="button"
              className="option"
              aria-keyshortcuts={getShortcuts(i)}
              disabled={key === view.hint?.ruledOut}
              onClick={() => onRespond({ type: 'options', keys: [key] })}
            >
              <span className="marker">{getOptionLetter(i)}</span>
              <span>
                <Markdown source={text} isInline />
              </span>
            </button>
          </li>
        ))}
      </ul>
      <div className="toolbar">{children}</div>
    </>
  );
}

/** Keeps a list of option keys as a draft. Keys of options that no longer exist are dropped. */
function useDraftKeys({ draftName, options, onRespond }: OptionProps) {
  const [draft = '', setDraft] = useDraft(`${draftName}/keys`);
  return {
    keys: draft.split(' ').filter((key) => options.some((option) => option.key === key)),
    setKeys: (keys: readonly string[]) => setDraft(keys.join(' ')),
    async submit(response: QuizResponse) {
      if (await onRespond(response)) setDraft(undefined);
    },
  };
}

interface ChecklistProps {
  readonly legend: string;
  readonly options: readonly QuizOption[];
  readonly hasLetters?: boolean;
  readonly checkedKeys: readonly string[];
  onChange(keys: readonly string[]): void;
}

function Checklist({ legend, options, hasLetters, checkedKeys, onChange }: ChecklistProps) {
  return (
    <fieldset className="options">
      <legend className="hint">{legend}</legend>
      {options.map(({ key, text }, i) => (
        <label key={key} className="option">
          <input
            type="checkbox"
            aria-keyshortcuts={getShortcuts(i)}
            checked={checkedKeys.includes(key)}
            onChange={({ target }) =>
              onChange(target.checked ? [...checkedKeys, key] : checkedKeys.filter((one) => one !== key))
            }
          />
          {hasLetters && <span className="marker">{getOptionLetter(i)}</span>}
          <span>
            <Markdown source={text} isInline />
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function MultipleChoice(props: OptionProps) {
  const { keys, setKeys, submit } = useDraftKeys(props);
  return (
    <>
      <Checklist
        legend={props.view.prompt.includes(SELECT_ALL) ? 'Options' : SELECT_ALL}
        options={props.options}
        hasLetters
        checkedKeys={keys}
        onChange={setKeys}
      />
      <div className="toolbar">
        <button
          type="button"
          className="primary"
          aria-keyshortcuts="Enter"
          disabled={keys.length === 0}
          onClick={() => submit({ type: 'options', keys })}
        >
          {props.submitLabel ?? DEFAULT_SUBMIT_LABEL}
        </button>
        {props.children}
      </div>
    </>
  );
}

function Ordering(props: OptionProps) {
  const { keys, setKeys, submit } = useDraftKeys(props);
  const [draggedKey, setDraggedKey] = useState<string>();
  const options = props.options.map((option, i) => ({ ...option, letter: getOptionLetter(i) }));
  const ordered = options.toSorted((a, b) => keys.indexOf(a.key) - keys.indexOf(b.key));
  const order = ordered.map(({ key }) => key);
  const move = (key: string, index: number) =>
    setKeys(order.filter((one) => one !== key).toSpliced(Math.max(0, index), 0, key));
  return (
    <>
      <p className="hint">Drag the steps, or use the arrows to move them.</p>
      <ol className="options">
        {ordered.map(({ key, text, letter }, i) => (
          <li
            key={key}
            className="option"
            draggable
            data-dragged={key === draggedKey}
            onDragStart={() => setDraggedKey(key)}
            onDragEnd={() => setDraggedKey(undefined)}
            onDragOver={(event) => event.preventDefault()}
            onDrop={() => draggedKey && move(draggedKey, i)}
          >
            <span className="marker">{letter}</span>
            <span>
              <Markdown source={text} isInline />
            </span>
            <span className="move-buttons">
              <button
                type="button"
                className="ghost"
                aria-label={`Move ${letter} up from step ${i + 1}`}
                aria-disabled={i === 0}
                onClick={() => move(key, i - 1)}
              >
                <ArrowUp />
              </button>
              <button
                type="button"
                className="ghost"
                aria-label={`Move ${letter} down from step ${i + 1}`}
                aria-disabled={i === order.length - 1}
                onClick={() => move(key, i + 1)}
              >
                <ArrowDown />
              </button>
            </span>
          </li>
        ))}
      </ol>
      <div className="toolbar">
        <button
          type="button"
          className="primary"
          aria-keyshortcuts="Enter"
          onClick={() => submit({ type: 'options', keys: order })}
        >
          {props.submitLabel ?? DEFAULT_SUBMIT_LABEL}
        </button>
        {props.children}
      </div>
    </>
  );
}

function TextAnswer({
  view,
  field,
  submitLabel = DEFAULT_SUBMIT_LABEL,
  draftName,
  onRespond,
  children,
}: AnswerInputProps & { readonly field: Extract<QuestionInput, { type: 'text' }> }) {
  const id = useId();
  const [text = view.written?.text ?? '', setText] = useDraft(draftName);
  const { run, isBusy } = usePendingAction<void>(async () => {
    if (await onRespond({ type: 'text', text })) setText(undefined);
  });
  const Field = field.isMultiline ? 'textarea' : 'input';
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        void run();
      }}
    >
      <label htmlFor={id}>{field.label}</label>
      <Field
        id={id}
        required
        readOnly={isBusy}
        autoComplete="off"
        aria-describedby={`${id}-hint`}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <p className="hint" id={`${id}-hint`}>
        {field.hint}
        {field.isMultiline && text !== '' && ` ${text.length} of ${field.maxLength} characters.`}
      </p>
      <div className="toolbar">
        <button type="submit" className="primary">
          {submitLabel}
        </button>
        {children}
      </div>
    </form>
  );
}

function SelfGrading(props: OptionProps & { onEdit(): void }) {
  const { keys, setKeys, submit } = useDraftKeys(props);
  const { text, followUp, strongAnswer, isFinal } = props.view.written ?? {};
  return (
    <>
      <blockquote className="written">{text}</blockquote>
      {strongAnswer && (
        <div className="explanation">
          <strong>A strong answer</strong>
          <Markdown source={strongAnswer} />
        </div>
      )}
      <Checklist
        legend={
          strongAnswer
            ? DEEP_DIVE_POINTS_PROMPT
            : 'Check each point that your answer makes. The quotes are only keyword matches, so you decide.'
        }
        options={props.options}
        checkedKeys={keys}
        onChange={setKeys}
      />
      {followUp && <FollowUp text={followUp} />}
      <div className="toolbar">
        <button
          type="button"
          className="primary"
          aria-keyshortcuts="Enter"
          onClick={() => submit({ type: 'covered', keys })}
        >
          {strongAnswer && keys.length === 0 ? 'None of these' : 'Grade my answer'}
        </button>
        {!strongAnswer && !isFinal && (
          <button type="button" onClick={props.onEdit}>
            Edit answer
          </button>
        )}
      </div>
    </>
  );
}

export function FollowUp({ text }: { readonly text: string }) {
  return (
    <p className="callout">
      <span>
        <strong>An interviewer might ask next:</strong> <Markdown source={text} isInline />
      </span>
    </p>
  );
}
