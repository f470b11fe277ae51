// biome-ignore-all lint/style/noNonNullAssertion: The pixel loops index typed arrays within their bounds.
import { createRequire } from 'node:module';
import type { SimulationRun } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type Gifenc from 'gifenc';
import type { AnimationRevealRegion, DiagramLayout, PixelRect } from './diagram-layout.ts';
import type { RenderedImage } from './index.ts';
import { THEME_PALETTES } from './palette.ts';
import { planPlayheadFrames } from './playhead.ts';
import { convertSvgToPixels, renderLayoutSvg } from './render.ts';
import type { TimelineViewOptions } from './timeline/frame.ts';
import { layoutTimeline } from './timeline/layout.ts';
import { buildTimelineView } from './timeline/view.ts';

// This is a CommonJS package, and different tools unwrap its `default` export differently.
const gifenc: typeof Gifenc = createRequire(import.meta.url)('gifenc');
const { applyPalette, GIFEncoder, quantize } = gifenc;

const GIF_WIDTH_PX = 900;
export const GIF_FRAME_COUNT = 120;
const PALETTE_SIZE = 64;
/** Reserved palette indexes. The last one is transparent and leaves a pixel unchanged. */
const [BACKGROUND, PLAYHEAD, IN_PROGRESS, TRANSPARENT] = [0, 1, 2, PALETTE_SIZE - 1];
const FIRST_FRAME_DELAY_MS = 600;
const LAST_FRAME_DELAY_MS = 4500;
const PLAYHEAD_WIDTH_PX = 2;

/** A rectangle in pixels. The right and bottom edges are exclusive. */
interface PixelArea {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/**
 * Renders a run as an animated GIF. The headline, verdict and highlights appear only in the last frame. Time
 * is the x axis, so two rasterized images suffice for all frames. Frames share one palette and store only the
 * pixels that changed.
 */
export async function renderTimelineGif(
  run: SimulationRun,
  options: TimelineViewOptions = {},
): Promise<RenderedImage> {
  const theme = options.theme ?? 'dark';
  const view = buildTimelineView(run, { ...options, step: undefined });
  const layout = layoutTimeline(view, {
    headline: `${run.scenario.title}: replay`,
    subtitle: `seed ${run.runConfig.seed}`,
  });
  const { rgba, width, height } = await convertSvgToPixels(
    await renderLayoutSvg(layoutTimeline(view), theme),
    GIF_WIDTH_PX,
  );
  const { background, step, quiet } = THEME_PALETTES[theme];
  const colors = [
    ...[background, step, quiet].map(parseHexColor),
    ...quantize(samplePixels(rgba), PALETTE_SIZE - 4, { format: 'rgb565' }),
  ];
  const inProgressPixels = applyPalette(
    (await convertSvgToPixels(await renderLayoutSvg(layout, theme), GIF_WIDTH_PX)).rgba,
    colors,
    'rgb565',
  );
  const animator = new FrameAnimator(inProgressPixels, width, layout);

  const gif = GIFEncoder({ auto: false, initialCapacity: 1 << 18 });
  const frameOptions = { colorDepth: Math.log2(PALETTE_SIZE), dispose: 1 };
  const palette = Array.from({ length: PALETTE_SIZE }, (_, i) => colors[i] ?? [0, 0, 0]);
  const screen = animator.frame.slice();
  gif.writeHeader();
  gif.writeFrame(screen, width, height, {
    ...frameOptions,
    first: true,
    palette,
    delay: FIRST_FRAME_DELAY_MS,
    repeat: 0,
  });
  const writeFrame = (frame: Uint8Array, { left, right, top, bottom }: PixelArea, delay: number) => {
    const patch = new Uint8Array((right - left) * (bottom - top));
    for (let y = top, n = 0; y < bottom; y++)
      for (let i = y * width + left; i < y * width + right; i++) {
        patch[n++] = frame[i] === screen[i] ? TRANSPARENT : frame[i]!;
        screen[i] = frame[i]!;
      }
    const start = gif.bytesView().length;
    gif.writeFrame(patch, right - left, bottom - top, {
      ...frameOptions,
      delay,
      transparent: true,
      transparentIndex: TRANSPARENT,
    });
    setFrameOffset(gif.bytesView(), start, left, top);
  };
  for (const { x, delayMs } of planPlayheadFrames(
    view,
    animator.plot.right - animator.plot.left,
    GIF_FRAME_COUNT - 2,
  ))
    writeFrame(animator.frame, animator.advance(animator.plot.left + x), delayMs);
  writeFrame(
    applyPalette(rgba, colors, 'rgb565'),
    { left: 0, right: width, top: 0, bottom: height },
    LAST_FRAME_DELAY_MS,
  );
  gif.finish();
  return { bytes: gif.bytes(), mime: 'image/gif', width, height };
}

/** Holds the image as revealed up to the playhead, with one palette index per pixel. */
class FrameAnimator {
  readonly frame: Uint8Array;
  readonly plot: PixelArea;
  readonly #fullImage: Uint8Array;
  readonly #width: number;
  readonly #cues: readonly (PixelArea & Pick<AnimationRevealRegion, 'revealX' | 'showsGrowingBar'>)[];
  #x: number;

  constructor(fullImage: Uint8Array, width: number, layout: DiagramLayout) {
    const scale = width / layout.width;
    const toPixelArea = (rect: PixelRect): PixelArea => ({
      left: Math.max(0, Math.floor(rect.x * scale)),
      right: Math.min(width, Math.ceil((rect.x + rect.width) * scale)),
      top: Math.floor(rect.y * scale),
      bottom: Math.ceil((rect.y + rect.height) * scale),
    });
    this.#fullImage = fullImage;
    this.#width = width;
    this.#cues = layout.revealRegions.map((cue) => ({
      ...toPixelArea(cue),
      revealX: cue.revealX * scale,
      showsGrowingBar: cue.showsGrowingBar,
    }));
    this.plot = toPixelArea(requireDefined(layout.plot, 'the plot area of an animated diagram'));
    this.frame = fullImage.slice();
    this.#x = this.plot.left;
    this.#paint({ ...this.plot, right: width }, BACKGROUND);
    for (const cue of this.#cues) if (cue.revealX === 0) this.#paint(cue);
  }

  /** Moves the playhead to `x` and returns the area that changed. */
  advance(x: number): PixelArea {
    const from = this.#x;
    this.#x = x;
    let left = from;
    this.#paint({ ...this.plot, left, right: x });
    for (const cue of this.#cues) {
      if (cue.left >= x || cue.revealX <= from) continue;
      const revealed = { ...cue, right: Math.min(cue.right, x) };
      if (cue.revealX > x)
        this.#paint(
          { ...revealed, left: Math.max(cue.left, from) },
          cue.showsGrowingBar ? IN_PROGRESS : BACKGROUND,
        );
      else {
        this.#paint(revealed);
        left = Math.min(left, cue.left);
      }
    }
    this.#paint({ ...this.plot, left: x, right: x + PLAYHEAD_WIDTH_PX }, PLAYHEAD);
    return { ...this.plot, left, right: x + PLAYHEAD_WIDTH_PX };
  }

  /** Fills an area with one color or, if none is given, copies it from the full image. */
  #paint({ left, right, top, bottom }: PixelArea, color?: number): void {
    for (let row = top * this.#width; row < bottom * this.#width; row += this.#width)
      for (let i = row + left; i < row + right; i++) this.frame[i] = color ?? this.#fullImage[i]!;
  }
}

/**
 * Takes every seventh pixel. Quantization time is quadratic in the number of shades, and the rarest shades
 * are only antialiased edges.
 */
function samplePixels(rgba: Uint8Array): Uint8Array {
  const pixels = new Uint32Array(rgba.buffer, rgba.byteOffset, rgba.length / 4);
  return new Uint8Array(new Uint32Array(Math.floor(pixels.length / 7)).map((_, i) => pixels[i * 7]!).buffer);
}

const parseHexColor = (hex: string): number[] =>
  [1, 3, 5].map((i) => Number.parseInt(hex.slice(i, i + 2), 16));

/**
 * The encoder places every frame at the origin, so its offset is patched afterward. A frame starts with 8
 * bytes of graphic control, followed by the image descriptor: the byte 0x2C, then left and top as 16 bits
 * each (GIF89a, section 20).
 */
function setFrameOffset(bytes: Uint8Array, start: number, x: number, y: number): void {
  const descriptorOffset = start + 8;
  if (bytes[descriptorOffset] !== 0x2c) throw new Error('the GIF encoder has changed its layout');
  new DataView(bytes.buffer, bytes.byteOffset + descriptorOffset + 1, 4).setUint16(0, x, true);
  new DataView(bytes.buffer, bytes.byteOffset + descriptorOffset + 1, 4).setUint16(2, y, true);
}
