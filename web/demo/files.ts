/** Reads the files that `tools/build-demo.ts` wrote. */
import { getStaticDataPath } from '../../adapters/web/pages.ts';
import { requestJsonWithRetry } from '../lib/http.ts';

/** An image with its size in pixels. */
interface SvgImage {
  readonly url: string;
  readonly width: number;
  readonly height: number;
}

export const readPublished = <Output>(name: string, input: object = {}): Promise<Output> =>
  requestJsonWithRetry(getStaticDataPath(name, input));

let fontRules: Promise<string> | undefined;

/**
 * Makes an image whose `url` is SVG source ready to show. Its labels were laid out for the project's font, and an image
 * can't load other files, so the font goes inside it. Publishing it only once keeps the site small.
 */
export async function embedFonts<Image extends SvgImage>(image: Image): Promise<Image> {
  fontRules ??= readPublished<string>('fonts').catch(() => {
    // This image makes do with a system font, and the next one tries again.
    fontRules = undefined;
    return '';
  });
  const svg = image.url.replace(/<\/svg>\s*$/, `<style>${await fontRules}</style></svg>`);
  return { ...image, url: `data:image/svg+xml,${encodeURIComponent(svg)}` };
}
