/** Renders the hand-drawn figures and recorded charts of lessons and model answers. */
import type { MessageBlock } from '../../../chat/index.ts';
import { type AuthoredFigure, readFigureSource } from '../../../content/figures.ts';
import type { ImageWithAltText } from '../../../infra/render/index.ts';
import { figureRenderJob } from '../../../infra/render/jobs.ts';
import type { ColorTheme } from '../../../infra/render/palette.ts';
import type { WorkerPool } from '../../../infra/workers/pool.ts';

/** Without a theme, it uses that of the current request. */
export async function renderFigure(
  figure: AuthoredFigure,
  workers: WorkerPool,
  theme?: ColorTheme,
): Promise<ImageWithAltText> {
  const source = readFigureSource(figure);
  return {
    picture: await workers.run(figureRenderJob, { ...source, theme }),
    alt: 'caption' in source ? `${figure.description} ${source.caption}` : figure.description,
  };
}

export async function buildFigureBlock(figure: AuthoredFigure, workers: WorkerPool): Promise<MessageBlock> {
  const { picture, alt } = await renderFigure(figure, workers);
  return { kind: 'image', name: 'figure.png', bytes: picture.bytes, mime: picture.mime, alt };
}
