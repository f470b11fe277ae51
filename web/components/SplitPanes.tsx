import './split-panes.css';
import { type ReactNode, useEffect, useId } from 'react';
import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useStoredText } from '../lib/storage.ts';

interface SplitPanesProps {
  /** Identifies the layout, whose size is remembered in the browser. */
  readonly layoutName: string;
  /** The accessible name of the divider. */
  readonly label: string;
  readonly direction: 'row' | 'column';
  /** The first pane's share of the space until the user moves the divider. */
  readonly defaultFirstPanePercent: number;
  readonly firstPane: ReactNode;
  readonly secondPane: ReactNode;
}

/** Two panes that fill their container. Drag the divider or use the arrow keys on it, and double-click to reset it. */
export function SplitPanes({
  layoutName,
  label,
  direction,
  defaultFirstPanePercent,
  firstPane,
  secondPane,
}: SplitPanesProps) {
  const [stored, setStored] = useStoredText(`split/${layoutName}`);
  const size = `${Number(stored) || defaultFirstPanePercent}%`;
  const panelId = useId();
  const panel = usePanelRef();
  // A panel reads its default size only once, but the name and the default change while the panes are open.
  useEffect(() => panel.current?.resize(size), [panel, size]);
  return (
    <Group
      className="split-panes"
      orientation={direction === 'row' ? 'horizontal' : 'vertical'}
      onLayoutChanged={(layout, { isUserInteraction }) =>
        isUserInteraction && setStored(layout[panelId]?.toFixed(1))
      }
    >
      <Panel id={panelId} panelRef={panel} defaultSize={size} minSize="20%" maxSize="85%">
        {firstPane}
      </Panel>
      <Separator aria-label={label} disableDoubleClick onDoubleClick={() => setStored(undefined)} />
      <Panel>{secondPane}</Panel>
    </Group>
  );
}
