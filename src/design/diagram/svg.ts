import type { ColorTheme } from '../../infra/render/palette.ts';
import { renderLayoutSvg } from '../../infra/render/render.ts';
import type { DesignComparisonView } from './comparison.ts';
import { layoutDesignComparison, layoutDesignRun } from './layout.ts';
import type { DesignRunView } from './view.ts';

/** Renders the diagram of one run, or of a comparison, in the calling thread. */
export const renderDesignSvg = (
  view: DesignRunView | DesignComparisonView,
  theme?: ColorTheme,
): Promise<string> =>
  renderLayoutSvg('runs' in view ? layoutDesignComparison(view) : layoutDesignRun(view), theme);
