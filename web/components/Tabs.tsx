import { type KeyboardEvent, type ReactNode, useId } from 'react';

interface TabsProps<Id extends string> {
  readonly label: string;
  readonly tabs: readonly { readonly id: Id; readonly label: ReactNode; readonly content: ReactNode }[];
  readonly selectedId: Id;
  onSelect(id: Id): void;
}

/** Tabs that fill their container. Hidden panels stay mounted, so that editors keep their state. */
export function Tabs<Id extends string>({ label, tabs, selectedId, onSelect }: TabsProps<Id>) {
  const prefix = useId();
  const selectNeighbor = ({ key }: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const tab = step && tabs.at((tabs.findIndex(({ id }) => id === selectedId) + step) % tabs.length);
    if (!tab) return;
    onSelect(tab.id);
    document.getElementById(`${prefix}${tab.id}`)?.focus();
  };
  return (
    <div className="tabs">
      <div role="tablist" aria-label={label} onKeyDown={selectNeighbor}>
        {tabs.map(({ id, label }) => (
          <button
            key={id}
            type="button"
            role="tab"
            id={`${prefix}${id}`}
            aria-selected={id === selectedId}
            aria-controls={`${prefix}${id}-panel`}
            tabIndex={id === selectedId ? 0 : -1}
            onClick={() => onSelect(id)}
          >
            {label}
          </button>
        ))}
      </div>
      {tabs.map(({ id, content }) => (
        <div
          key={id}
          role="tabpanel"
          id={`${prefix}${id}-panel`}
          aria-labelledby={`${prefix}${id}`}
          hidden={id !== selectedId}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard.
          tabIndex={0}
        >
          {content}
        </div>
      ))}
    </div>
  );
}
