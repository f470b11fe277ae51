import { TriangleAlert, X } from 'lucide-react';
import {
  type MouseEvent,
  type ReactNode,
  type SyntheticEvent,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';

interface DialogProps {
  readonly title: string;
  readonly className?: string;
  /** True if a click outside dismisses it, which suits a dialog that is only read. */
  readonly closesOnBackdrop?: boolean;
  /**
   * Whether dismissing it would lose input, in which case it asks first. By default, it would once the user has filled in
   * a field that is still shown. Pass false if the input outlives the dialog, as a draft does.
   */
  readonly hasUnsavedInput?: boolean;
  /** Called when the user dismisses the dialog. The parent then stops rendering it. */
  onClose(): void;
  readonly children: ReactNode;
}

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** Outside a form, a choice only changes what is shown. */
const holdsInput = (field: Field): boolean =>
  field.isConnected &&
  (field.matches('select, [type=checkbox], [type=radio], [type=range], [type=file]')
    ? field.form !== null
    : (field.value ?? field.textContent).trim() !== '');

function isOnBackdrop({ target, currentTarget, clientX: x, clientY: y }: MouseEvent): boolean {
  const { left, right, top, bottom } = currentTarget.getBoundingClientRect();
  return target === currentTarget && (x < left || x > right || y < top || y > bottom);
}

/** A modal dialog that is open for as long as it is rendered. The browser traps and restores the focus. */
export function Dialog(props: DialogProps) {
  const { title, className, closesOnBackdrop, hasUnsavedInput, onClose, children } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  const editedFields = useRef(new Set<Field>());
  const wasPressedOnBackdrop = useRef(false);
  const [isAsking, setAsking] = useState(false);
  const focusFirstField = () =>
    dialog.current?.querySelector<HTMLElement>('input, textarea, select')?.focus();
  // biome-ignore lint/correctness/useExhaustiveDependencies: It opens once.
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    focusFirstField();
    return () => element?.close();
  }, []);

  function dismiss() {
    if (hasUnsavedInput ?? [...editedFields.current].some(holdsInput)) setAsking(true);
    else onClose();
  }
  function keepEditing() {
    dialog.current?.querySelector<HTMLElement>(':scope > header > button')?.focus();
    focusFirstField();
    setAsking(false);
  }
  /** React also passes on the events of a file field and of a nested dialog. */
  const isOwn = ({ target }: SyntheticEvent) => target === dialog.current;
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape does what a click on the backdrop does.
    <dialog
      ref={dialog}
      className={className}
      aria-labelledby={titleId}
      onInput={({ target }) => editedFields.current.add(target as Field)}
      onMouseDown={(event) => {
        wasPressedOnBackdrop.current = isOnBackdrop(event);
      }}
      onClick={(event) => {
        if (closesOnBackdrop && wasPressedOnBackdrop.current && isOnBackdrop(event)) dismiss();
      }}
      onCancel={(event) => {
        if (!isOwn(event)) return;
        event.preventDefault();
        dismiss();
      }}
      // A browser doesn't let a page refuse a second Escape in a row.
      onClose={(event) => isOwn(event) && dialog.current?.showModal()}
    >
      <header>
        <h2 id={titleId}>{title}</h2>
        <button type="button" className="ghost" aria-label="Close" onClick={dismiss}>
          <X />
        </button>
      </header>
      {isAsking && (
        <div className="callout warning discard-question" role="alert">
          <TriangleAlert />
          <p>Discard your unsaved changes?</p>
          <div className="toolbar">
            {/* biome-ignore lint/a11y/noAutofocus: The question needs an answer, and may be out of view. */}
            <button type="button" autoFocus onClick={keepEditing}>
              Keep editing
            </button>
            <button type="button" className="danger" onClick={onClose}>
              Discard
            </button>
          </div>
        </div>
      )}
      {children}
    </dialog>
  );
}
