/** The lists of options that menus in messages and fields in forms share. */
import { useId } from 'react';
import type { SelectOption } from '../../src/chat/index.ts';

/** A single choice among more options than this is shown as a dropdown. */
export const MAX_INLINE_OPTIONS = 6;

export function OptionText({ label, description }: SelectOption) {
  return (
    <span>
      <span className="label" dir="auto">
        {label}
      </span>
      {description && (
        <span className="hint" dir="auto">
          {description}
        </span>
      )}
    </span>
  );
}

interface OptionGroupProps {
  readonly type: 'checkbox' | 'radio';
  readonly options: readonly SelectOption[];
  readonly values: readonly string[];
  /** True if at least one option must be selected. */
  readonly required?: boolean;
  onChange(values: readonly string[]): void;
}

export function OptionGroup({ type, options, values, required, onChange }: OptionGroupProps) {
  const name = useId();
  const toggle = (toggled: string) =>
    options
      .map(({ value }) => value)
      .filter((value) => (type === 'checkbox' && values.includes(value)) !== (value === toggled));
  const problem = required && values.length === 0 ? 'Select at least one option.' : '';
  return options.map((option) => (
    <label key={option.value} className="option">
      <input
        ref={(input) => input?.setCustomValidity(problem)}
        type={type}
        name={name}
        value={option.value}
        checked={values.includes(option.value)}
        onChange={() => onChange(toggle(option.value))}
      />
      <OptionText {...option} />
    </label>
  ));
}
