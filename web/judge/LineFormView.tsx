import {
  type FormContext,
  type FormField,
  type FormPart,
  formatPhrases,
  LineForm,
  type Phrase,
  updateDefaultName,
} from '@quorum/judge/forms';
import { CircleX } from 'lucide-react';
import { type FormEvent, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';

type Slot = NonNullable<Phrase['slot']>;

const SLOT_LABELS: Readonly<Record<Slot, string>> = {
  'a table': 'Table',
  'a column': 'Column',
  'a :name': 'Known value',
  'a component': 'Component',
  'a queue': 'Queue',
  'a call': 'Call',
  'a workflow': 'Workflow',
  'a signal': 'Signal',
  'a name of steps': 'Steps',
  'an operation': 'Operation',
  'a reply': 'Reply',
  'a new name': 'Name',
  'a number': 'Number',
  "a 'string'": 'Text',
  'a "sentence"': 'Sentence',
  'a field': 'Field',
  'a party': 'Party',
};
const getSlotLabel = ({ slot }: Pick<Phrase, 'slot'>) => (slot ? SLOT_LABELS[slot] : 'Option');

/** Plain words for the choices that mean little by themselves. */
const OPTION_LABELS: ReadonlyMap<string, string> = new Map([
  ['(', '( start a group'],
  ['<', 'is less than'],
  ['<=', 'is at most'],
  ['>', 'is more than'],
  ['>=', 'is at least'],
  ['!=', 'differs from'],
  ['+', 'plus'],
  ['-', 'minus'],
  ['uuid ( )', 'a random UUID'],
  ['uuidv7 ( )', 'a time-ordered UUID'],
  ['snowflake ( )', 'a Snowflake ID'],
  ['nextval ( )', 'the next number in a sequence'],
  ['random ( 7 )', 'a random code'],
]);

/** What can be typed for a slot, and how to say so. */
function describeInput(slot: Slot): { pattern: RegExp; rule: string } {
  if (slot === 'a number')
    return { pattern: /^\d+(\.\d+)?$/, rule: 'Enter a number in the range that this setting allows.' };
  if (slot === "a 'string'")
    return { pattern: /^[\w ]{0,40}$/, rule: 'Use up to 40 letters, digits, spaces and underscores.' };
  return {
    pattern: /^[a-z_]\w{0,39}$/i,
    rule: 'Use up to 40 letters, digits and underscores, start with a letter, and avoid keywords.',
  };
}

interface LineFormViewProps {
  readonly context: FormContext;
  readonly initialLine: string;
  readonly saveLabel: string;
  /** Whether the parts that can be added are listed from the start. */
  readonly showsAdditions?: boolean;
  /** Lists the mistakes that the design would have on this line. They don't keep it from being saved. */
  listMistakes(line: string): readonly string[];
  onSave(line: string): void;
  /** Called whenever the learner changes something. */
  onEdit(): void;
  /** Further actions, which appear beside the button that saves. `line` is undefined while a value is invalid. */
  renderActions(line: string | undefined): ReactNode;
}

/** One line of a design, with a menu for each of its slots. */
export function LineFormView({
  context,
  initialLine,
  saveLabel,
  showsAdditions,
  listMistakes,
  onSave,
  onEdit,
  renderActions,
}: LineFormViewProps) {
  const [line, setLine] = useState(initialLine);
  /** The slot in which the learner is typing a value that the line can't take yet, or has just chosen to type one. */
  const [typing, setTyping] = useState<{ index: number; slot: Slot; value: string; isValid: boolean }>();
  const { form, fields, additions, removals } = useMemo(() => {
    const one = new LineForm(context, line);
    return {
      form: one,
      fields: one.listFields(),
      additions: one.listAdditions(),
      removals: one.listRemovals(),
    };
  }, [context, line]);

  // The form takes the place of the button that chose its line.
  const element = useRef<HTMLFormElement>(null);
  useEffect(() => element.current?.querySelector<HTMLElement>('input, select, [type=submit]')?.focus(), []);

  function change(result: string | undefined) {
    onEdit();
    setTyping(undefined);
    if (result) setLine(updateDefaultName(context, line, result));
  }
  function type(index: number, slot: Slot, value: string) {
    const text = slot === "a 'string'" ? `'${value}'` : value.toLowerCase();
    const result = describeInput(slot).pattern.test(value) ? form.replace(index, { text, slot }) : undefined;
    onEdit();
    setTyping({ index, slot, value, isValid: result !== undefined });
    if (result) setLine(result);
  }
  function save(event: FormEvent) {
    event.preventDefault();
    if (typing?.isValid !== false) onSave(line);
  }

  function renderField(field: FormField, index: number) {
    const isTyping = typing?.index === index;
    const slot = isTyping ? typing.slot : field.slot;
    const before = fields.slice(Math.max(0, index - 2), index).filter(({ text }) => !/^[(),;:]$/.test(text));
    const label = `${getSlotLabel({ slot })}${before.length > 0 ? ` after ${formatPhrases(before)}` : ''}`;
    if (slot && (isTyping || slot === 'a new name'))
      return (
        <input
          key={index}
          aria-label={label}
          aria-invalid={isTyping && !typing.isValid}
          // biome-ignore lint/a11y/noAutofocus: It takes the place of the menu that had the focus.
          autoFocus={isTyping}
          autoCapitalize="none"
          spellCheck={false}
          size={12}
          value={isTyping ? typing.value : field.text}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => type(index, slot, target.value)}
        />
      );
    if (field.options.length + field.typedSlots.length === 1 && !slot)
      return <span key={index}>{formatPhrases([field])}</span>;
    return (
      <SlotMenu
        key={index}
        label={label}
        field={field}
        onChoose={(option) => change(form.replace(index, option))}
        onType={(typed) => setTyping({ index, slot: typed, value: '', isValid: false })}
      />
    );
  }

  const mistakes = typing?.isValid === false ? [describeInput(typing.slot).rule] : listMistakes(line);
  return (
    <form ref={element} className="stack" onSubmit={save}>
      <fieldset className="slots" aria-label="Parts of the line">
        {fields.map(renderField)}
      </fieldset>
      <div className="toolbar">
        <PartMenu label="Add a part" parts={additions} startsOpen={showsAdditions} onChoose={change} />
        <PartMenu label="Remove a part" parts={removals} onChoose={change} />
      </div>
      <div role="status">
        <Mistakes messages={mistakes} />
      </div>
      <div className="toolbar form-actions">
        <button type="submit" className="primary" disabled={typing?.isValid === false}>
          {saveLabel}
        </button>
        {renderActions(typing?.isValid === false ? undefined : line)}
      </div>
    </form>
  );
}

interface SlotMenuProps {
  readonly label: string;
  readonly field: FormField;
  onChoose(option: Phrase): void;
  onType(slot: Slot): void;
}

function SlotMenu({ label, field: { text, options, typedSlots }, onChoose, onType }: SlotMenuProps) {
  function choose(value: string) {
    const option = options.find((one) => one.text === value);
    if (option) onChoose(option);
    else onType(value as Slot);
  }
  return (
    <select aria-label={label} value={text} onChange={({ target }) => choose(target.value)}>
      {[...Map.groupBy(options, getSlotLabel)].map(([group, items]) => (
        <optgroup key={group} label={group}>
          {items.map((option) => (
            <option key={option.text} value={option.text}>
              {OPTION_LABELS.get(option.text) ?? formatPhrases([option])}
            </option>
          ))}
        </optgroup>
      ))}
      {typedSlots.map((slot) => (
        <option key={slot} value={slot}>
          Other {SLOT_LABELS[slot].toLowerCase()}…
        </option>
      ))}
    </select>
  );
}

interface PartMenuProps {
  readonly label: string;
  readonly parts: readonly FormPart[];
  readonly startsOpen?: boolean;
  onChoose(line: string): void;
}

/** It is a list of buttons, because an arrow key on a closed `select` would apply the first part at once. */
function PartMenu({ label, parts, startsOpen, onChoose }: PartMenuProps) {
  if (parts.length === 0) return null;
  return (
    <details name="parts" className="parts" open={startsOpen}>
      <summary>{label}</summary>
      {[...Map.groupBy(parts, ({ after, position }) => (after ? position : 'end'))].map(([place, items]) => (
        <fieldset key={place}>
          <legend className="hint">
            {place === 'end' ? (
              'At the end'
            ) : (
              <>
                After <code>{items[0]?.after}</code>
              </>
            )}
          </legend>
          {items.map((part) => (
            <PartButton key={part.result} part={part} onChoose={onChoose} />
          ))}
        </fieldset>
      ))}
    </details>
  );
}

function PartButton({ part, onChoose }: { readonly part: FormPart } & Pick<PartMenuProps, 'onChoose'>) {
  const { title, code, description } = part;
  const descriptionId = useId();
  return (
    <div className="part">
      <button
        type="button"
        aria-describedby={description && descriptionId}
        onClick={({ currentTarget }) => {
          // The button is about to disappear, and the focus must stay in the form.
          currentTarget.form?.querySelector<HTMLElement>('[type=submit]')?.focus();
          onChoose(part.result);
        }}
      >
        {title} <code>{code}</code>
      </button>
      {description && (
        <span id={descriptionId} className="hint">
          {description}
        </span>
      )}
    </div>
  );
}

export function Mistakes({ messages }: { readonly messages: readonly string[] }) {
  return messages.map((message) => (
    <p key={message} className="mistake">
      <CircleX aria-label="Mistake" />
      <span>
        <InlineCode text={message} />
      </span>
    </p>
  ));
}
