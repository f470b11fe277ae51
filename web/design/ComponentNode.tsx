import type { BoxStress } from '@quorum/judge/stress-report';
import { Handle, type Node, type NodeProps, Position } from '@xyflow/react';
import { Flame, Power, TriangleAlert } from 'lucide-react';
import { createContext, use } from 'react';
import { SHAPES_BY_KIND } from '../../src/infra/render/shapes.ts';
import { NODE_SIZE, type OutlineComponent } from './layout.ts';
import { Outline } from './Outline.tsx';

export type ComponentNodeType = Node<{ component: OutlineComponent }, 'component'>;

/** Gives each component that has a stress result a kill switch. */
export const KillSwitchContext = createContext<
  { readonly killed: readonly string[]; toggle(name: string): void } | undefined
>(undefined);

/** Queueing delay climbs steeply above this utilization. */
const HIGH_UTILIZATION = 0.8;

/** Uses nonbreaking spaces, so that a line never ends between a number and its unit. */
const attachUnits = (text: string): string => text.replace(/(?<=\d) /g, '\u00a0');

function chooseTone({ isOverloaded, isDown, utilization }: BoxStress): string {
  if (isOverloaded || isDown) return 'danger';
  return (utilization ?? 0) >= HIGH_UTILIZATION ? 'warning' : '';
}

export function KillSwitch({ name }: { readonly name: string }) {
  const switches = use(KillSwitchContext);
  if (!switches) return null;
  const isKilled = switches.killed.includes(name);
  return (
    <button
      type="button"
      className="kill-switch nodrag nopan"
      aria-label={`Kill ${name}`}
      aria-pressed={isKilled}
      title={isKilled ? 'Restore it' : 'Kill one server'}
      onClick={() => switches.toggle(name)}
    >
      <Power />
    </button>
  );
}

function StressReadout({ name, stress }: { readonly name: string; readonly stress: BoxStress }) {
  const { load, backlog, loss, utilization, isBottleneck } = stress;
  return (
    <>
      <span className="metric">{load}</span>
      {(backlog ?? loss) && <span className="metric">{backlog ?? loss}</span>}
      {utilization !== null && <span className="meter" style={{ scale: `${Math.min(1, utilization)} 1` }} />}
      {isBottleneck && (
        <span className={`badge ${chooseTone(stress) || 'info'}`}>
          <Flame />
          Bottleneck
        </span>
      )}
      <KillSwitch name={name} />
    </>
  );
}

export function ComponentNode({ data: { component }, isConnectable }: NodeProps<ComponentNodeType>) {
  const { name, kind, definition, activity, stress } = component;
  // Without `nokey`, Shift starts a selection rectangle on the box, and the slightest movement then selects nothing.
  return (
    <div
      className={`component nokey ${stress ? `stressed ${chooseTone(stress)}` : ''} ${activity ? 'active' : ''}`}
      title={`${name}: ${definition}`}
    >
      <Handle
        type="target"
        position={Position.Top}
        isConnectable={isConnectable}
        isConnectableStart={false}
      />
      <Outline shape={SHAPES_BY_KIND[kind]} {...NODE_SIZE} />
      <strong>{name}</strong>
      {stress ? (
        <StressReadout name={name} stress={stress} />
      ) : (
        <span className={activity?.label ? 'definition' : 'definition roomy'}>{attachUnits(definition)}</span>
      )}
      {activity?.label && (
        <span className={`badge activity ${activity.hasFailed ? 'danger' : 'info'}`}>
          {activity.hasFailed && <TriangleAlert />}
          {activity.label}
        </span>
      )}
      <Handle
        type="source"
        position={Position.Bottom}
        isConnectable={isConnectable}
        title="Drag to another component to add a call"
      />
    </div>
  );
}
