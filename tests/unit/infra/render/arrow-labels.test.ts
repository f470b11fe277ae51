import { buildArchitectureGraph, createBrief, readFlowDesign } from '@quorum/judge/notation';
import { uniqBy } from 'es-toolkit';
import { expect, it } from 'vitest';
import { type DiagramRect, doOverlap } from '../../../../src/infra/render/architecture/place/diagram.ts';
import { measureLabel } from '../../../../src/infra/render/drawing/geometry.ts';
import { type CallEdgeRoute, layOutGraph, toDesignGraph } from '../../../../web/design/layout.ts';
import { loadAllJudgedProblems } from '../../../support/judge/judge.ts';
import { HYBRID_FEED_DESIGN } from '../../../support/judge/judged-designs.ts';

const doesCross = ({ corners }: CallEdgeRoute, area: DiagramRect) =>
  corners.slice(1).some(({ x, y }, i) => {
    const from = corners[i]!;
    const [width, height] = [Math.abs(x - from.x), Math.abs(y - from.y)];
    return doOverlap(area, { x: Math.min(x, from.x), y: Math.min(y, from.y), width, height });
  });

const graphs = uniqBy(
  (await loadAllJudgedProblems()).flatMap(({ id, specification, designs }) => {
    const brief = createBrief(specification);
    const texts = designs.flatMap(({ folder, followUp, text }) =>
      folder === 'accepted' && !followUp ? text : [],
    );
    return [...texts, ...(id === 'news-feed' ? [HYBRID_FEED_DESIGN] : [])].map((text) => ({
      id,
      graph: toDesignGraph({
        title: id,
        ...buildArchitectureGraph(brief, readFlowDesign(brief, text).design),
      }),
    }));
  }),
  ({ graph }) => JSON.stringify(graph),
);

it.each([420, 500, 900])(
  'puts every label on its own arrow and on no other, in a width of %i px',
  { tags: 'slow' },
  (width) => {
    const misplaced = graphs.flatMap(({ id, graph }) => {
      const { routes, edgeLabels } = layOutGraph(graph, width);
      return edgeLabels.flatMap((label, i) => {
        const center = routes[i]!.labelPosition;
        const crossing = routes.filter((route) => center && doesCross(route, measureLabel(label, center)));
        return !label || (crossing.length === 1 && crossing[0] === routes[i])
          ? []
          : `${id}: “${label}” is on ${crossing.length} arrows`;
      });
    });
    expect(misplaced).toEqual([]);
  },
);
