import { type SubmitEvent, useState } from 'react';
import {
  type ComponentKindId,
  componentKinds,
  DESIGN_FAULT_OPTIONS,
  type Design,
} from '../../src/design/browser.ts';
import type { DesignExperiment } from '../../src/features/design/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import type { DesignSelection } from './DesignCanvas.tsx';
import { KIND_ICONS } from './kind-icons.ts';

export function PaletteDialog({ onAdd, onClose }: { onAdd(kind: ComponentKindId): void; onClose(): void }) {
  const [query, setQuery] = useState('');
  const kinds = (Object.keys(componentKinds) as ComponentKindId[]).filter((kind) => {
    const { title, aliases } = componentKinds[kind];
    return [kind, title, ...aliases].some((name) => name.toLowerCase().includes(query.trim().toLowerCase()));
  });
  return (
    <Dialog title="Add a component" className="design-palette" onClose={onClose}>
      <input
        type="search"
        aria-label="Search component types"
        placeholder="Search, as in Redis or queue"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      <div className="kinds">
        {kinds.map((kind) => {
          const Icon = KIND_ICONS[kind];
          return (
            <button key={kind} type="button" onClick={() => onAdd(kind)}>
              <Icon />
              <strong>{componentKinds[kind].title}</strong>
              <span className="hint">
                <InlineCode text={componentKinds[kind].description} />
              </span>
            </button>
          );
        })}
      </div>
      {kinds.length === 0 && (
        <p className="hint">No type matches. A service can stand in for most other components.</p>
      )}
    </Dialog>
  );
}

interface FaultDialogProps {
  readonly design: Design;
  readonly selection: DesignSelection;
  onRun(experiment: DesignExperiment): void;
  onClose(): void;
}

export function FaultDialog({ design, selection, onRun, onClose }: FaultDialogProps) {
  const [fault, setFault] = useState('kill');
  const candidates = design.components.filter(({ kind }) =>
    fault === 'cold-cache'
      ? kind === 'cache'
      : fault === 'poison'
        ? componentKinds[kind].stores === 'messages'
        : kind !== 'client',
  );
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const read = (name: string) => String(form.get(name) ?? '');
    onRun({ type: 'fault', fault, component: read('component'), at: read('at'), duration: read('duration') });
  };
  return (
    <Dialog title="Break the design" className="design-fault" onClose={onClose}>
      <form onSubmit={submit}>
        <label>
          Fault
          <select value={fault} onChange={(event) => setFault(event.target.value)}>
            {DESIGN_FAULT_OPTIONS.map(({ value, label }) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <label>
          {fault === 'lose-zone' ? 'The zone of' : 'Component'}
          <select
            name="component"
            required
            disabled={fault === 'traffic'}
            defaultValue={candidates.find(({ name }) => name === selection)?.name}
          >
            {candidates.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
            {candidates.length === 0 && <option value="">No component can have this fault</option>}
          </select>
        </label>
        <label>
          Start time (seconds)
          <input name="at" type="number" min={1} placeholder="A third of the way in" />
        </label>
        <label>
          Duration (seconds)
          <input name="duration" type="number" min={1} placeholder="A third of the run" />
        </label>
        <div className="toolbar">
          <button type="submit" className="primary">
            Inject fault
          </button>
          <button type="button" onClick={() => onRun({ type: 'worst-fault' })}>
            Find the worst fault
          </button>
        </div>
      </form>
    </Dialog>
  );
}
