/** Draws a stress test's result on the architecture of the design. */
import type { ArchitectureGraph, GraphBox } from '@quorum/judge/notation';
import { describeBox, describeStressBill, type StressResult } from '@quorum/judge/stress-report';
import { layoutDesignHeader } from '../architecture/header.ts';
import { layoutArchitecture } from '../architecture/layout.ts';
import { MAX_PLACED } from '../architecture/place/index.ts';
import type { ComponentBoxView } from '../architecture/view.ts';
import { DiagramBuilder, type DiagramLayout } from '../diagram-layout.ts';
import { SHAPES_BY_KIND } from '../shapes.ts';
import { DIAGRAM_WIDTH_PX } from '../timeline/frame.ts';

/** Returns no box for a third party that the design never calls. */
function toBoxViews({ name, kind }: GraphBox, result: StressResult): ComponentBoxView[] {
  const common = { name, shape: SHAPES_BY_KIND[kind] };
  if (kind === 'client') return [{ ...common, keyMetric: `${result.traffic}x the peak` }];
  const component = result.components.find((one) => one.name === name);
  if (!component) return [];
  const { load, backlog, loss, isBottleneck, isOverloaded, isDown } = describeBox(result, component);
  return [
    {
      ...common,
      keyMetric: load,
      details: [backlog ?? [], isBottleneck ? 'bottleneck' : []].flat(),
      role: isDown || (isOverloaded && isBottleneck) ? 'bottleneck' : isOverloaded ? 'affected' : undefined,
      outageLabel: loss,
    },
  ];
}

/** Returns undefined if the design is too large to draw. */
export function layoutStress(graph: ArchitectureGraph, result: StressResult): DiagramLayout | undefined {
  const boxes = graph.components.flatMap((box) => toBoxViews(box, result));
  if (boxes.length > MAX_PLACED.components || graph.calls.length > MAX_PLACED.calls) return undefined;
  const findIndex = (name: string) => boxes.findIndex((box) => box.name === name);
  const arrows = graph.calls.map(({ from, to, label, async = false }) => ({
    fromBoxIndex: findIndex(from),
    toBoxIndex: findIndex(to),
    label,
    async,
    isFailing: result.components.some(({ name, isDown }) => isDown && name === to),
  }));
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  const headline = result.headline.replaceAll('`', '');
  const top = layoutDesignHeader(draft, { headline, subtitle: describeStressBill(result) });
  return draft.build(layoutArchitecture(draft, { boxes, arrows }, top + 28) + 28);
}
