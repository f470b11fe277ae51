import { encode } from 'uqr';
import {
  DiagramBuilder,
  type DiagramLayout,
  formatLinePath,
  roundPx,
} from '../../../../infra/render/diagram-layout.ts';
import type { FontWeight } from '../../../../infra/render/fonts.ts';
import { measureTextWidth, sanitizeLabel } from '../../../../infra/render/text-metrics.ts';
import { DIAGRAM_WIDTH_PX } from '../../../../infra/render/timeline/frame.ts';
import type { CertificateView } from '../../jobs.ts';

const HEIGHT = 740;
const LEFT = 72;
const SEAL = { x: 985, y: 430, radius: 88 };
/** At the width of a chat message, this leaves about three pixels per module. */
const QR_CODE_SIZE_PX = 310;
/** The width of the quiet zone that ISO/IEC 18004 requires. */
const QR_BORDER_MODULES = 4;

export function layoutCertificate({
  title,
  name,
  criteria,
  date,
  code,
  notice,
  pageUrl,
}: CertificateView): DiagramLayout {
  const draft = new DiagramBuilder(DIAGRAM_WIDTH_PX);
  const right = DIAGRAM_WIDTH_PX - LEFT;
  draft.areas.push({
    x: 20,
    y: 20,
    width: DIAGRAM_WIDTH_PX - 40,
    height: HEIGHT - 40,
    radius: 18,
    stroke: 'warning',
    strokeWidth: 3,
  });
  draft.addText('QUORUM CERTIFICATE', LEFT, 80, { size: 24, weight: 700, paint: 'warning' });
  draft.addText(`${date} · Open Badges 3.0`, right, 80, { size: 24, paint: 'muted', align: 'right' });
  const holder = sanitizeLabel(name);
  draft.addText(holder, LEFT, 160, { size: fitFontSize(holder, 80, 700), weight: 700 });
  draft.addText(title, LEFT, 238, { size: 38, weight: 600, paint: 'strong' });
  criteria.forEach((criterion, i) => {
    const y = 352 + 56 * i;
    draft.marks.push({
      path: createCheckmarkPath(LEFT + 12, y),
      stroke: 'arrow decide',
      strokeWidth: 4,
      cap: 'round',
    });
    draft.addText(criterion, LEFT + 42, y, { size: 26 });
  });
  if (pageUrl) drawQrCode(draft, pageUrl, right);
  else drawSeal(draft);
  draft.lines.push({ path: formatLinePath(LEFT, 606, right, 606), stroke: 'grid', strokeWidth: 2 });
  draft.addText(notice, LEFT, 640, { size: 26 });
  const instruction = pageUrl
    ? `Verify at ${pageUrl}`
    : `Verify with the bot that issued it: /assess verify ${code}`;
  draft.addText(instruction, LEFT, 682, {
    size: fitFontSize(instruction, 26, 600),
    weight: 600,
    paint: 'strong',
  });
  return draft.build(HEIGHT);
}

/** A long name or address is shrunk to fit rather than truncated. */
const fitFontSize = (line: string, size: number, weight: FontWeight): number =>
  Math.min(size, Math.floor((size * (DIAGRAM_WIDTH_PX - 2 * LEFT)) / measureTextWidth(line, size, weight)));

/** Draws dark modules on a light plate, because many scanners cannot read an inverted code. */
function drawQrCode(draft: DiagramBuilder, url: string, right: number): void {
  const { data, size } = encode(url, { border: QR_BORDER_MODULES, boostEcc: true });
  // Whole pixels keep the edges of the modules sharp.
  const unit = Math.floor(QR_CODE_SIZE_PX / size);
  const width = unit * size;
  const [left, top] = [right - width, Math.round(SEAL.y - width / 2)];
  draft.boxes.push({ x: left, y: top, width, height: width, radius: 8, fill: 'text' });
  const squares = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${left + x * unit},${top + y * unit}h${unit}v${unit}h${-unit}Z` : '')),
  );
  draft.marks.push({ path: squares.join(''), fill: 'background' });
}

const createCheckmarkPath = (x: number, y: number) => `M${roundPx(x - 10)},${roundPx(y)}l7,8l13,-16`;
const createCircle = (x: number, y: number, radius: number) => ({
  x: roundPx(x - radius),
  y: roundPx(y - radius),
  width: 2 * radius,
  height: 2 * radius,
  radius,
});

/** Draws the seal, which shows a quorum of three out of five nodes. */
function drawSeal(draft: DiagramBuilder): void {
  const nodes = [0, 1, 2, 3, 4].map((i) => ({
    x: SEAL.x + SEAL.radius * Math.sin(0.4 * Math.PI * i),
    y: SEAL.y - SEAL.radius * Math.cos(0.4 * Math.PI * i),
    agrees: i !== 1 && i !== 4,
  }));
  draft.areas.push({
    ...createCircle(SEAL.x, SEAL.y, SEAL.radius + 42),
    fill: 'grid',
    stroke: 'warning',
    strokeWidth: 3,
  });
  nodes.forEach((node, i) => {
    for (const other of nodes.slice(i + 1)) {
      const path = formatLinePath(node.x, node.y, other.x, other.y);
      if (node.agrees && other.agrees) draft.links.push({ path, stroke: 'warning', strokeWidth: 5 });
      else if ([1, 4].includes(nodes.indexOf(other) - i))
        draft.lines.push({ path, stroke: 'quiet', strokeWidth: 2, dash: [5, 5] });
    }
    draft.boxes.push({
      ...createCircle(node.x, node.y, node.agrees ? 24 : 16),
      fill: node.agrees ? 'warning' : 'quiet',
    });
    if (node.agrees)
      draft.marks.push({
        path: createCheckmarkPath(node.x, node.y),
        stroke: 'on warning',
        strokeWidth: 4,
        cap: 'round',
      });
  });
}
