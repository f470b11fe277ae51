import { type ChangeEvent, type SubmitEvent, useId, useState } from 'react';
import type { SignedForm, WebFormField } from '../../adapters/web/wire.ts';
import { formatFileHint, listPickerEndings } from '../../src/chat/attachments.ts';
import { Dialog } from '../components/Dialog.tsx';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { RichText } from '../components/RichText.tsx';
import { useDraft } from '../lib/drafts.ts';
import { createRequestId } from '../lib/http.ts';
import { refuseExcessLength } from '../lib/length-limit.ts';
import { AttachedFile, readAttachment, takeChosenFiles, useFileDrop } from './attachments.tsx';
import { MAX_INLINE_OPTIONS, OptionGroup } from './options.tsx';
import { sendEvent } from './outbox.ts';
import type { Attachments } from './unsent-messages.ts';

type FieldValue = string | readonly string[];
type FileField = Extract<WebFormField, { readonly kind: 'file' }>;
type ValueField = Exclude<WebFormField, FileField>;

const SLOW_SUBMISSION_MS = 4000;

/** A form that the bot asked for. Its input is kept until the server has it, even across a reload. */
export function FormDialog({ signedForm, onClose }: { readonly signedForm: SignedForm; onClose(): void }) {
  const { form, about, message, seal } = signedForm;
  const [draft, setDraft] = useDraft(`form/${message}/${form.action}`);
  const [files, setFiles] = useState<Attachments>({});
  const [isSending, setSending] = useState(false);
  const [notice, setNotice] = useState('');
  // A file that misses its field must not make the browser leave the page.
  const ignoreDrops = useFileDrop(() => {});
  const edits = parseDraft(draft);
  const getValue = (field: ValueField) => edits[field.name] ?? getInitialValue(field);

  async function submit(event: SubmitEvent) {
    event.preventDefault();
    if (isSending) return;
    setSending(true);
    setNotice('');
    const timer = setTimeout(() => setNotice("Still sending. Your input won't be lost."), SLOW_SUBMISSION_MS);
    const fields = Object.fromEntries(
      form.fields.flatMap((field) => (field.kind === 'file' ? [] : [[field.name, getValue(field)]])),
    );
    try {
      await sendEvent(
        { id: createRequestId(), kind: 'submit', message, action: form.action, seal, fields },
        files,
      );
      setDraft(undefined);
      onClose();
    } catch (error) {
      setNotice(getErrorText(error));
    }
    clearTimeout(timer);
    setSending(false);
  }

  return (
    <div {...ignoreDrops} data-dropping={undefined}>
      <Dialog
        title={form.title}
        className="form-dialog"
        hasUnsavedInput={Object.keys(files).length > 0}
        onClose={onClose}
      >
        <form className="stack" onSubmit={submit}>
          {about && (
            <div className="prose about">
              <RichText nodes={about} />
            </div>
          )}
          {form.fields.map((field) =>
            field.kind === 'file' ? (
              <FileInput
                key={field.name}
                field={field}
                file={files[field.name]}
                onChange={(file) =>
                  setFiles(({ [field.name]: _, ...others }) => ({
                    ...others,
                    ...(file && { [field.name]: file }),
                  }))
                }
              />
            ) : (
              <ValueInput
                key={field.name}
                field={field}
                value={getValue(field)}
                // A change would miss the submission, and be cleared with it.
                onChange={(value) => isSending || setDraft(JSON.stringify({ ...edits, [field.name]: value }))}
              />
            ),
          )}
          <p className="error-text" role="alert">
            {notice}
          </p>
          <footer className="toolbar">
            <button type="button" onClick={onClose}>
              Cancel
            </button>
            <button type="submit" className="primary" aria-busy={isSending}>
              {form.submit ?? 'Submit'}
            </button>
          </footer>
        </form>
      </Dialog>
    </div>
  );
}

function parseDraft(draft = '{}'): Readonly<Record<string, FieldValue>> {
  try {
    return { ...JSON.parse(draft) };
  } catch {
    return {};
  }
}

function getInitialValue(field: ValueField): FieldValue {
  if (field.kind === 'several') return field.value ?? [];
  return [field.value ?? []].flat()[0] ?? '';
}

function FieldTitle({ label, required }: WebFormField) {
  return (
    <>
      {label}
      {!required && <span className="hint"> (optional)</span>}
    </>
  );
}

interface ValueInputProps {
  readonly field: ValueField;
  readonly value: FieldValue;
  onChange(value: FieldValue): void;
}

function ValueInput({ field, value, onChange }: ValueInputProps) {
  const id = useId();
  const hint = [field.hint, 'limitNotice' in field && field.limitNotice].filter(Boolean).join(' · ');
  const hintElement = hint && (
    <p className="hint" id={`${id}-hint`}>
      {hint}
    </p>
  );
  if (field.kind === 'several' || (field.kind === 'one' && field.options.length <= MAX_INLINE_OPTIONS))
    return (
      <fieldset className="field" data-field={field.name}>
        <legend>
          <FieldTitle {...field} />
        </legend>
        {hintElement}
        <OptionGroup
          type={field.kind === 'one' ? 'radio' : 'checkbox'}
          options={field.options}
          values={[value].flat().filter(Boolean)}
          required={field.required}
          onChange={(values) => onChange(field.kind === 'one' ? (values[0] ?? '') : values)}
        />
      </fieldset>
    );

  const props = {
    id,
    value,
    required: field.required,
    dir: 'auto',
    'aria-describedby': hint ? `${id}-hint` : undefined,
    onChange: ({ target }: ChangeEvent<{ value: string }>) => onChange(target.value),
    ref: refuseExcessLength(value.length, 'maxLength' in field ? field.maxLength : undefined),
  };
  return (
    <div className="field" data-field={field.name}>
      <label htmlFor={id}>
        <FieldTitle {...field} />
      </label>
      {hintElement}
      {field.kind === 'line' && <input autoComplete="off" {...props} />}
      {field.kind === 'paragraph' && <textarea rows={8} {...props} />}
      {field.kind === 'one' && (
        <select {...props}>
          <option value="">Select an option</option>
          {field.options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

interface FileInputProps {
  readonly field: FileField;
  readonly file: File | undefined;
  onChange(file: File | undefined): void;
}

function FileInput({ field, file, onChange }: FileInputProps) {
  const id = useId();
  const [problem, setProblem] = useState('');
  const attach = (files: readonly File[]) => {
    setProblem('');
    if (files.length > 0)
      readAttachment(files, field.accepts).then(onChange, (error) => setProblem(getErrorText(error)));
  };
  const dropProps = useFileDrop(attach);
  return (
    <div className="field" data-field={field.name}>
      <label htmlFor={id}>
        <FieldTitle {...field} />
      </label>
      <p className="hint" id={`${id}-hint`}>
        {formatFileHint(field)}
      </p>
      <div className="toolbar drop-zone" {...dropProps}>
        {file ? (
          <AttachedFile file={file} onRemove={() => onChange(undefined)} />
        ) : (
          <input
            id={id}
            type="file"
            required={field.required}
            accept={listPickerEndings(field.accepts)?.join(',')}
            aria-describedby={`${id}-hint`}
            onChange={({ target }) => attach(takeChosenFiles(target))}
          />
        )}
        <span className="hint">or drop it here</span>
      </div>
      <p className="error-text" role="alert">
        {problem}
      </p>
    </div>
  );
}
