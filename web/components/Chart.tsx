import './chart.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import type { WebChartViews } from '../../src/infra/render/charts/index.ts';
import { useTheme } from '../lib/theme.ts';

interface ChartProps<Name extends keyof WebChartViews, Datum> {
  readonly name: Name;
  readonly data: WebChartViews[Name];
  /** Says in a few words what the chart shows. */
  readonly label: string;
  /** The height to reserve until the chart is drawn, so that the page does not jump. */
  readonly heightPx: number;
  /** Returns the tooltip of a mark, and the app path that a click on it opens. */
  describe(datum: Datum): { readonly text: string; readonly href?: string };
  /** The same numbers and links as a table. It serves keyboards and screen readers, and it works without Vega. */
  readonly children: ReactNode;
}

/** An interactive chart from `src/infra/render/charts`. Vega loads only once a chart has scrolled into view. */
export function Chart<Name extends keyof WebChartViews, Datum>({
  name,
  data,
  label,
  heightPx,
  describe,
  children,
}: ChartProps<Name, Datum>) {
  const container = useRef<HTMLDivElement>(null);
  const theme = useTheme();
  const [, navigate] = useLocation();
  const [widthPx, setWidthPx] = useState(0);
  const [status, setStatus] = useState<'pending' | 'drawn' | 'failed'>('pending');
  const [tooltip, setTooltip] = useState<{ text: string; href?: string; x: number; y: number }>();
  const latest = useRef({ data, describe, navigate });
  latest.current = { data, describe, navigate };

  // The width stays 0, which keeps the chart from being drawn, until the chart is visible.
  useEffect(() => {
    const element = container.current;
    if (!element) return;
    const resizes = new ResizeObserver(() => setWidthPx(element.clientWidth));
    const visibility = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) resizes.observe(element);
    });
    visibility.observe(element);
    return () => {
      visibility.disconnect();
      resizes.disconnect();
    };
  }, []);

  // biome-ignore lint/correctness/useExhaustiveDependencies: Callers rebuild `data` on every render, so its JSON is compared.
  useEffect(() => {
    if (widthPx === 0) return;
    let isCurrent = true;
    let finalize: (() => void) | undefined;
    async function draw() {
      const { drawChart } = await import('./draw-chart.ts');
      if (!isCurrent || !container.current) return;
      const view = drawChart(container.current, name, latest.current.data, theme, widthPx);
      finalize = () => view.finalize();
      for (const type of ['pointermove', 'click'])
        view.addEventListener(type, (event, item) => {
          const isDataMark = item?.mark.role === 'mark' && item.datum;
          const mark = isDataMark ? latest.current.describe(item.datum) : undefined;
          const { clientX: x, clientY: y } = event as MouseEvent;
          setTooltip(mark && { ...mark, x, y });
          if (type === 'click' && mark?.href) latest.current.navigate(mark.href);
        });
      await view.runAsync();
      setStatus('drawn');
    }
    draw().catch(() => setStatus('failed'));
    return () => {
      isCurrent = false;
      finalize?.();
    };
  }, [name, JSON.stringify(data), theme, widthPx]);

  return (
    <div className="chart" data-status={status} onPointerLeave={() => setTooltip(undefined)}>
      <div role="img" aria-label={label} hidden={status === 'failed'}>
        <div
          ref={container}
          aria-hidden
          className="chart-plot"
          data-link={tooltip?.href !== undefined}
          style={{ minHeight: status === 'pending' ? heightPx : undefined }}
        />
      </div>
      {tooltip && (
        // Shifting it in proportion to the pointer's position keeps it inside the window.
        <p
          className="chart-tooltip"
          aria-hidden
          style={{
            left: tooltip.x,
            top: tooltip.y,
            translate: `${(-100 * tooltip.x) / innerWidth}% calc(-100% - 12px)`,
          }}
        >
          {tooltip.text}
        </p>
      )}
      <details open={status === 'failed' || undefined}>
        <summary aria-label={`View as table: ${label}`}>View as table</summary>
        {children}
      </details>
    </div>
  );
}
