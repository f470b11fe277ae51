/**
 * Renders images: view data -> Vega -> SVG -> PNG. The bot renders in a worker thread, through the jobs in `jobs.ts`.
 *
 * Start with `timeline/view.ts`, which decides what the diagram of a run shows, and `timeline/layout.ts`, which positions
 * it. `overview/` draws a smaller one for phones from the same parts.
 * `render.ts` turns a layout into an image, and `charts/` holds the Vega-Lite charts. `drawing/` draws a learner's whiteboard.
 */

export interface RenderedImage {
  readonly bytes: Uint8Array;
  readonly mime: 'image/png' | 'image/gif';
  readonly width: number;
  readonly height: number;
}

export interface ImageWithAltText {
  readonly picture: RenderedImage;
  readonly alt: string;
}

/** An image as a data URL for the web app, with its size in pixels. */
export const encodeImage = ({ bytes, mime, width, height }: RenderedImage) => ({
  url: `data:${mime};base64,${Buffer.from(bytes).toString('base64')}`,
  width,
  height,
});
