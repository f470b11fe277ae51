import { Handle, type Node, type NodeProps, Position } from '@xyflow/react';
import { Flame, PowerOff, TriangleAlert } from 'lucide-react';
import { KIND_ICONS } from './kind-icons.ts';
import type { ComponentResult, OutlineComponent } from './layout.ts';

export type ComponentNodeType = Node<{ component: OutlineComponent; result?: ComponentResult }, 'component'>;

/** Queueing delay climbs steeply above this utilization. */
const HIGH_UTILIZATION = 0.8;

/** Uses nonbreaking spaces, so that a line never ends between a number and its unit. */
const attachUnits = (text: string): string => text.replace(/(?<=\d) /g, '\u00a0');

export function ComponentNode({ data: { component, result }, isConnectable }: NodeProps<ComponentNodeType>) {
  const Icon = KIND_ICONS[component.kind];
  const { definition, activity } = component;
  const { role, down, metric = '', utilization } = result ?? {};
  const tone =
    role === 'bottleneck' || down
      ? 'danger'
      : role || (utilization ?? 0) >= HIGH_UTILIZATION
        ? 'warning'
        : '';
  const BadgeIcon = role === 'bottleneck' ? Flame : down ? PowerOff : TriangleAlert;
  const badge = [role && { bottleneck: 'Bottleneck', affected: 'Affected' }[role], down]
    .filter(Boolean)
    .join(' · ');
  // The metric is often the utilization itself.
  const showsUtilization =
    utilization !== undefined && utilization >= 0.005 && !metric.endsWith('utilization');
  return (
    <div
      className={`component ${tone} ${activity ? 'active' : ''}`}
      title={`${component.name}: ${definition}`}
    >
      <Handle
        type="target"
        position={Position.Top}
        isConnectable={isConnectable}
        isConnectableStart={false}
      />
      <Icon />
      <strong>{component.name}</strong>
      <span className={result || activity?.label ? 'definition' : 'definition roomy'}>
        {attachUnits(definition)}
      </span>
      {result && (
        <span className="metric">
          <span>{metric}</span>
          {showsUtilization && <span>{Math.round(utilization * 100)}% util.</span>}
        </span>
      )}
      {utilization !== undefined && (
        <span className="meter" style={{ width: `${Math.min(1, utilization) * 100}%` }} />
      )}
      {badge && (
        <span className={`badge ${tone}`}>
          <BadgeIcon />
          {badge}
        </span>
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
