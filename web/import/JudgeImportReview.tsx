import { COMPONENT_TYPES, type ComponentType } from '@quorum/judge/notation';
import { useState } from 'react';
import type { ComponentKindId } from '../../src/design/model/kinds/index.ts';
import type { ImportProposal, ProposedBox } from '../../src/design/text/import/browser.ts';
import { type ImportedDesign, placeBoxes } from './positions.ts';

/** The other kinds, such as clients, load balancers and third parties, are not declared in an answer. */
const TYPES_BY_KIND: Readonly<Partial<Record<ComponentKindId, ComponentType>>> = {
  database: 'postgres',
  dynamodb: 'dynamodb',
  cache: 'redis',
  cassandra: 'cassandra',
  s3: 's3',
  search: 'opensearch',
  cdn: 'cdn',
  queue: 'queue',
  topic: 'queue',
  kafka: 'stream',
  stream: 'stream',
  service: 'service',
  lambda: 'service',
  processor: 'service',
  websocket: 'service',
  workflow: 'service',
};

interface Choice {
  readonly box: ProposedBox;
  /** It is absent if the box is left out. */
  readonly type?: ComponentType;
}

/**
 * Gives each box a name that the judge's notation allows. Flows run in `api` and `worker` unless they say otherwise,
 * so the first service and the first worker get those names.
 */
function nameComponents(choices: readonly Choice[]): string[] {
  const names: string[] = [];
  for (const { box, type } of choices) {
    const ownName = box.name
      .normalize('NFD')
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('_')
      .replace(/^(?=\d)/, 'n');
    const defaultService = /worker|consumer|job/i.test(box.name) ? 'worker' : 'api';
    const base =
      type === 'service' && !names.includes(defaultService) ? defaultService : (ownName ?? `${type}`);
    let name = base;
    for (let number = 2; names.includes(name); number++) name = `${base}_${number}`;
    names.push(type ? name : '');
  }
  return names;
}

interface ImportReviewProps {
  readonly drawing: ImportProposal;
  /** The current design. */
  readonly text: string;
  onConfirm(design: ImportedDesign): void;
  onBack(): void;
}

/** Lists every box with a menu of the judge's types. Arrows are not imported, because the flows imply them. */
export function JudgeImportReview({ drawing, text, onConfirm, onBack }: ImportReviewProps) {
  const [choices, setChoices] = useState(() =>
    drawing.boxes.map(
      (box): Choice => ({ box, type: box.doubt === 'unknown' ? undefined : TYPES_BY_KIND[box.kind] }),
    ),
  );
  const names = nameComponents(choices);
  const declared = new Set([...text.toLowerCase().matchAll(/^(\w+) *:/gm)].map(([, name]) => name));
  const rows = choices.map((choice, i) => ({ ...choice, name: names[i] ?? '' }));
  const added = rows.filter(({ type, name }) => type && !declared.has(name));
  const confirm = () =>
    onConfirm({
      text: [...added.map(({ box, type, name }) => `${name}: ${type} # ${box.name}`), text].join('\n'),
      positions: placeBoxes(added.map(({ box: { center }, name }) => ({ name, center }))),
    });
  const describeRow = ({ type, name }: (typeof rows)[number]) => {
    if (!type) return '';
    if (declared.has(name)) return `${name} is already in your design`;
    const needsFlow = type === 'service' && name !== 'api' && name !== 'worker';
    return needsFlow ? `as ${name}, which needs a flow that runs in it` : `as ${name}`;
  };
  return (
    <>
      <p>
        The drawing supplies your components. You add the tables and flows, and the arrows follow from those.
        Clients, load balancers and third parties need no line, so they are left out.
      </p>
      <ul>
        {rows.map((row, i) => (
          <li key={i}>
            <span className="name">{row.box.name}</span>
            <select
              aria-label={`Type of ${row.box.name}`}
              value={row.type ?? ''}
              onChange={({ target: { value } }) =>
                setChoices(
                  choices.with(i, { box: row.box, type: COMPONENT_TYPES.find((type) => type === value) }),
                )
              }
            >
              {COMPONENT_TYPES.map((type) => (
                <option key={type}>{type}</option>
              ))}
              <option value="">Leave out</option>
            </select>
            <span className="hint">{describeRow(row)}</span>
          </li>
        ))}
      </ul>
      <div className="toolbar">
        <button type="button" className="primary" disabled={added.length === 0} onClick={confirm}>
          Add components
        </button>
        <button type="button" onClick={onBack}>
          Back
        </button>
        <span className="hint">The rest of your design stays as it is.</span>
      </div>
    </>
  );
}
