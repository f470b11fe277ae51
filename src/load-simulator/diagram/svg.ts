import type { ColorTheme } from '../../infra/render/palette.ts';
import { renderLayoutSvg } from '../../infra/render/render.ts';
import { layoutDesignRun } from './layout.ts';
import type { DesignRunView } from './view.ts';

/** Renders the diagram of a run in the calling thread. */
export const renderDesignSvg = (view: DesignRunView, theme?: ColorTheme): Promise<string> =>
  renderLayoutSvg(layoutDesignRun(view), theme);
