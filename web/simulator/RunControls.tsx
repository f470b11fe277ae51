import type { RunControl } from '@quorum/sim';

interface RunControlsProps {
  readonly controls: readonly RunControl[];
  reword(text: string): string;
  onChange(settings: Readonly<Record<string, string>>): void;
}

/** The scenario's own buttons, such as its isolation levels. Each reruns the simulation in place. */
export function RunControls({ controls, reword, onChange }: RunControlsProps) {
  return (
    <div className="run-controls">
      {controls
        .filter(({ options }) => options.length > 0)
        .map(({ label, options }) => (
          // biome-ignore lint/a11y/useSemanticElements: A fieldset's legend cannot share a line with its buttons.
          <div key={label} role="group" aria-label={label}>
            <strong>{label}</strong>
            {options.map((option, i) => (
              // With its position as the key, a button that removes a server passes the focus to the next one.
              <button
                key={i}
                type="button"
                aria-pressed={option.isSelected}
                onClick={() => onChange(option.settings)}
              >
                {reword(option.label)}
              </button>
            ))}
          </div>
        ))}
    </div>
  );
}
