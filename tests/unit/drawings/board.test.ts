import { describe, expect, it } from 'vitest';
import { addDrawing, proposeFromDrawing, readDrawing } from '../../../src/drawings/board.ts';
import { doOverlap } from '../../../src/infra/render/architecture/place/diagram.ts';
import {
  BOX_SIZE,
  type BoxShape,
  type Drawing,
  describeDrawing,
  getDrawing,
} from '../../../src/lib/drawing.ts';
import {
  BOOKING_DRAWING,
  createDrawioModel,
  createExcalidrawArrow,
  createExcalidrawBox,
  createExcalidrawFile,
} from '../../support/app/drawings.ts';

/** Lists the connections, the notes and the notice. */
function readLines(source: string): string[] {
  const { drawing, notice = [] } = readDrawing(source);
  const lines = describeDrawing(drawing)
    .replaceAll('"', '')
    .split('\n')
    .slice(drawing.boxes.length + 1);
  return lines.filter((line) => !line.endsWith(':')).concat(notice);
}

function expectNoOverlap({ boxes, notes }: Drawing) {
  const rects = [...boxes, ...notes].map((item) => ({ ...item, ...BOX_SIZE }));
  expect(rects.filter((a) => rects.some((b) => a !== b && doOverlap(a, b)))).toEqual([]);
}

const createText = (text: string, x: number, y: number, containerId?: string) => ({
  id: text,
  type: 'text',
  text,
  x,
  y,
  width: 60,
  height: 20,
  containerId,
});
const createBox = (name: string, shape: BoxShape, id = name) => ({ id, name, shape, x: 0, y: 0 });

describe('reading a drawing onto the whiteboard', () => {
  const BOXES = [
    ...createExcalidrawBox('A', 0),
    ...createExcalidrawBox('B', 500),
    ...createExcalidrawBox('C', 250, 300),
  ];
  const draw = (type: string, x: number, y: number, width: number, height: number) => ({
    id: `${type} ${x}`,
    type,
    x,
    y,
    width,
    height,
  });
  const A_TO_B = draw('arrow', 165, 40, 330, 0);
  const LOOSE = 'Left out: 1 arrow or line with a loose end.';

  it.each<[string, object[], string[]]>([
    ['an arrow that stops just short', [draw('arrow', 165, 40, 293, 0)], ['A -> B']],
    ['a dangling arrow', [draw('arrow', 165, 40, 243, 0)], [LOOSE]],
    ['an arrow that passes a box', [draw('arrow', 160, 80, 400, 40)], [LOOSE]],
    [
      'the label of a dangling arrow',
      [draw('arrow', 165, 40, 100, 0), createText('retry', 0, 0, 'arrow 165')],
      ['Note 1: retry (on a loose arrow from A)'],
    ],
    [
      'a loop',
      [
        {
          ...draw('arrow', 40, 0, 0, 0),
          points: [
            [0, 0],
            [40, -60],
            [80, 0],
          ],
        },
      ],
      ['Note 1: A to itself'],
    ],
    ['an arrow within an icon', [draw('arrow', 20, 20, 30, 0)], []],
    ['a plain line', [{ ...A_TO_B, type: 'line' }], ['A -- B']],
    ['a divider', [draw('line', 200, -50, 0, 600)], [LOOSE]],
    ['a reversed head', [{ ...A_TO_B, startArrowhead: 'arrow', endArrowhead: null }], ['B -> A']],
    ['a rotated arrow', [{ ...A_TO_B, angle: Math.PI }], ['B -> A']],
    ['two heads', [{ ...A_TO_B, startArrowhead: 'triangle' }], ['A <-> B']],
    ['a short arrow as a second head', [A_TO_B, draw('arrow', 200, 42, -38, 0)], ['A <-> B']],
    ['a second head that is far longer', [A_TO_B, draw('arrow', 300, 42, -138, 0)], ['A <-> B']],
    ['a head that is drawn twice', [A_TO_B, draw('arrow', 430, 40, 66, 0)], ['A -> B']],
    [
      'a plain line with a short arrow at each end',
      [{ ...A_TO_B, type: 'line' }, draw('arrow', 200, 40, -35, 0), draw('arrow', 460, 40, 35, 0)],
      ['A <-> B'],
    ],
    ['a response beside its request', [A_TO_B, draw('arrow', 495, 50, -330, 0)], ['A -> B', 'B -> A']],
    [
      'an arrow whose tail is still bound to its target',
      [createExcalidrawArrow('B', 'B', { x: 165, y: 40, width: 330 })],
      ['A -> B'],
    ],
    [
      'unnamed cards in a named frame',
      [
        { ...draw('frame', -90, -90, 900, 240), name: 'EU' },
        draw('rectangle', -40, -40, 240, 160),
        draw('rectangle', 460, -40, 240, 160),
        createExcalidrawArrow('rectangle -40', 'rectangle 460'),
      ],
      ['A -> B', 'Note 1: EU contains A and B'],
    ],
    ['a stub beside a box', [draw('arrow', 185, 70, -22, 0)], [LOOSE]],
    [
      'a dot where arrows meet',
      [
        draw('ellipse', 325, 35, 10, 10),
        createExcalidrawArrow('A', 'ellipse 325', { endArrowhead: null }),
        createExcalidrawArrow('ellipse 325', 'B'),
        createExcalidrawArrow('ellipse 325', 'C'),
      ],
      ['A -> B', 'A -> C'],
    ],
    [
      'a screenshot with an arrow and a remark',
      [
        draw('image', 0, 600, 400, 300),
        createText('Slow', 50, 700),
        createExcalidrawArrow('A', 'image 0', { x: 80, y: 85, height: 510 }),
      ],
      ['Note 1: Slow', 'Left out: 1 arrow or line with a loose end and 1 picture.'],
    ],
    [
      'an arrow to an unnamed frame around a caller and its callee',
      [draw('frame', -50, -50, 800, 200), A_TO_B, createExcalidrawArrow('C', 'frame -50')],
      ['A -> B', 'C -> A'],
    ],
    ['a dot at the tail', [{ ...A_TO_B, startArrowhead: 'dot' }], ['A -> B']],
    ['a branch', [A_TO_B, draw('arrow', 330, 40, 0, 255)], ['A -> B', 'A -> C']],
    [
      'a line that an arrow continues',
      [draw('line', 165, 40, 165, 0), draw('arrow', 330, 40, 0, 255)],
      ['A -> C'],
    ],
    ['two arrows end to end', [draw('arrow', 165, 40, 165, 0), draw('arrow', 330, 40, 0, 255)], ['A -> C']],
    [
      'loose text',
      [A_TO_B, createText('get', 300, 10), createText('List<Order>', 0, 600)],
      ['A -> B: get', 'Note 1: List<Order>'],
    ],
    [
      'an icon with a caption',
      [draw('image', 50, 300, 60, 60), createText('S3', 50, 370), draw('arrow', 80, 85, 0, 200)],
      ['A -> S3'],
    ],
    [
      'a stack of outlines',
      [draw('rectangle', 508, 8, 160, 80), createExcalidrawArrow('A', 'rectangle 508')],
      ['A -> B'],
    ],
    [
      'an arrow to a frame',
      [draw('rectangle', -50, -50, 800, 200), draw('arrow', 330, 295, 0, -140)],
      ['C -> A', 'C -> B'],
    ],
    [
      'an arrow that ends on a frame, just short of a box in it',
      [{ ...draw('frame', -25, -25, 710, 130), name: 'EU' }, draw('arrow', 410, 300, 150, -195)],
      ['C -> Note 1', 'Note 1: EU contains A and B'],
    ],
    [
      'an arrow into the empty part of a frame',
      [{ ...draw('frame', -50, -50, 800, 200), name: 'EU' }, draw('arrow', 330, 295, 0, -250)],
      ['Note 1: EU contains A and B', LOOSE],
    ],
  ])('reads %s in Excalidraw', (_name, elements, lines) => {
    expect(readLines(createExcalidrawFile([...BOXES, ...elements]))).toEqual(lines);
  });

  it('reads heads, dragged labels, branches and text in draw.io, but nothing hidden or stale', () => {
    const cells = ['A', 'B', 'C', 'Remark'].map(
      (id, i) =>
        `<mxCell id="${id}" value="${id}" style="${i === 3 ? 'text' : ''}" vertex="1"><mxGeometry x="${300 * i}" width="80" height="80"/></mxCell>`,
    );
    const edges = `
      <mxCell id="1st" edge="1" source="A" target="B"/><mxCell id="label" value="get" vertex="1" parent="1st"/>
      <mxCell id="2nd" edge="1" source="1st" target="C"/>
      <mxCell id="3rd" edge="1" source="B" target="C" style="startArrow=classic;endArrow=none"/>
      <mxCell id="4th" edge="1" source="B" target="C" style="endArrow=none"/>
      <mxCell id="5th" edge="1" source="C" target="A" visible="0"/>
      <mxCell id="6th" edge="1" source="C" target="gone"><mxPoint x="5" y="5" as="targetPoint"/></mxCell>
      <mxCell id="7th" edge="1" source="C"><mxPoint x="900" y="105" as="targetPoint"/></mxCell>`;
    expect(readLines(createDrawioModel(cells.join('') + edges))).toEqual([
      'A -> B: get',
      'A -> C',
      'C -> B',
      'B -- C',
      'Note 1: Remark',
      'Left out: 2 arrows or lines with a loose end.',
    ]);
  });

  it('invents nothing for a second head, a stub or an unnamed group in draw.io', () => {
    const cells = `
      <mxCell id="A" value="A" vertex="1"><mxGeometry width="80" height="80"/></mxCell>
      <mxCell id="g" style="group" vertex="1"><mxGeometry x="400" y="-60" width="80" height="200"/></mxCell>
      <mxCell id="B" value="B" vertex="1" parent="g"><mxGeometry width="80" height="80"/></mxCell>
      <mxCell id="C" value="C" vertex="1" parent="g"><mxGeometry y="120" width="80" height="80"/></mxCell>
      <mxCell id="call" edge="1" source="A" target="g"/>
      <mxCell id="head" edge="1" target="A"><mxPoint x="105" y="40" as="sourcePoint"/></mxCell>
      <mxCell id="stub" edge="1" target="A"><mxPoint x="40" y="100" as="sourcePoint"/></mxCell>
      <mxCell id="loop" edge="1" source="B" target="B"/>`;
    expect(readLines(createDrawioModel(cells))).toEqual(['A <-> B', 'A <-> C', 'Note 1: B to itself', LOOSE]);
  });

  it.each([
    ['flowchart LR\nsubgraph g[" "]\nsubgraph " "\nB\nend\nC\nend\nA --> g', ['A -> B', 'A -> C']],
    ['flowchart LR\nA --- j((" ")) -->|get| B & C\ngap[ ] ~~~ A', ['A -> B: get', 'A -> C: get']],
    ['flowchart LR\nA & B --> j@{ shape: junction } --> C', ['A -> C', 'B -> C']],
    ['flowchart LR\nA --- n@{ shape: comment, label: "Retries" }', ['A -- Note 1', 'Note 1: Retries']],
    ['flowchart LR\nsubgraph EU\nA\nend\nA --> EU', ['Note 1: EU contains A']],
    [
      'flowchart LR\nsubgraph g[Redis cluster]\nr[Redis]\nMonitor\nend\nAPI --> g',
      ['API -> Redis', 'Note 1: Redis cluster contains Redis and Monitor'],
    ],
    [
      'C4Context\nSystem(a, "A")\nBoundary(g, "") {\nSystem(b, "B")\nSystem(c, "C")\n}\nRel(a, g, "")',
      ['A -> B', 'A -> C'],
    ],
    [
      'flowchart LR\nA -->|"get<br>all"| B --- C <--> D ~~~ A -->|retry| A',
      ['A -> B: get all', 'B -- C', 'C <-> D', 'Note 1: A to itself: retry'],
    ],
    ['flowchart TB\nsubgraph West\nB\nC\nend\nA --> West', ['A -> Note 1', 'Note 1: West contains B and C']],
    [
      'C4Context\nSystem(a, "A")\nSystem(b, "B")\nBiRel(a, b, "syncs", "gRPC")\nRel_Back(a, b, "")\nRel(a, z, "")',
      ['A <-> B: syncs (gRPC)', 'B -> A', LOOSE],
    ],
    [
      'architecture-beta\nservice a[A]\nservice b[B]\njunction j\na:R -- L:j\nb:L <-[get]- R:j',
      ['A -> B: get'],
    ],
  ])('reads and lays out %j', (source, lines) => {
    expect(readLines(source)).toEqual(lines);
    expectNoOverlap(readDrawing(source).drawing);
  });

  it('chooses shapes, and keeps the direction of a flowchart', () => {
    const { boxes } = readDrawing('flowchart RL\nUser --> LB --> Redis --> Kafka --> T[(Things)]').drawing;
    expect(boxes.toSorted((a, b) => b.x - a.x).map(({ shape }) => shape)).toEqual([
      'client',
      'service',
      'cache',
      'queue',
      'store',
    ]);
  });

  const REQUIREMENTS = `Requirements\n${'- A "hold" on <copy> expires after three days.\n'.repeat(6)}- No fines.`;
  const PANEL = draw('rectangle', 0, 600, 480, 260);
  it.each<[string, object[], string]>([
    ['text in a rectangle', [PANEL, createText(REQUIREMENTS, 20, 620)], REQUIREMENTS],
    [
      'a long label with an arrow',
      [PANEL, createText(REQUIREMENTS, 20, 620, PANEL.id), createExcalidrawArrow(PANEL.id, 'A')],
      REQUIREMENTS,
    ],
    [
      'a named frame',
      [{ ...PANEL, type: 'frame', name: 'Load' }, createText('400/s', 20, 620), createText('5 TB', 20, 660)],
      'Load\n400/s\n5 TB',
    ],
    [
      'more than one note holds',
      [PANEL, createText(REQUIREMENTS.repeat(9), 20, 620)],
      REQUIREMENTS.repeat(9),
    ],
  ])('keeps all of a panel as notes: %s', (_, elements, expected) => {
    const { drawing, notice } = readDrawing(createExcalidrawFile([...BOXES, ...elements]));
    expect(drawing.boxes.map(({ name }) => name)).toEqual(['A', 'B', 'C']);
    expect(drawing.notes.map(({ text }) => text).join('\n')).toBe(expected);
    expect(notice).toBeUndefined();
  });

  it.each(['Load<br>400/s<br><br>5 TB', '<div>Load</div><div>400/s</div><div><br></div><div>5 TB</div>'])(
    'keeps the lines of a panel in draw.io: %s',
    (html) => {
      const cell = `<mxCell id="a" value="${html.replaceAll('<', '&lt;')}" style="html=1" vertex="1" parent="1"><mxGeometry width="200" height="90" as="geometry"/></mxCell>`;
      expect(readDrawing(createDrawioModel(cell)).drawing.notes).toMatchObject([
        { text: 'Load\n400/s\n\n5 TB' },
      ]);
    },
  );

  it('reads a flowchart that follows a sentence without backticks', () => {
    const { boxes } = readDrawing('My idea: fan out.\nflowchart LR\nClient-->API').drawing;
    expect(boxes.map(({ name }) => name)).toEqual(['Client', 'API']);
  });

  it('tells a panel in Mermaid from a component with captions', () => {
    const source = 'flowchart LR\n  A[Load<br>400/s<br>5 TB]';
    expect(readDrawing(source).drawing.notes).toMatchObject([{ text: 'Load\n400/s\n5 TB', x: 0, y: 0 }]);
    expect(readDrawing(`${source} --> B`).drawing.notes).toEqual([]);
  });

  it('separates a pile, stays within the limits and says what that cost', () => {
    const texts = Array.from({ length: 42 }, (_, i) => createText(`Text\0${i}`, 0, 0));
    const { drawing, notice } = readDrawing(
      createExcalidrawFile([...BOXES, A_TO_B, createText('x'.repeat(300), 0, 0, A_TO_B.id), ...texts]),
    );
    expect(notice).toBe('Left out: 2 notes over the limit of 40. 1 long text was shortened.');
    expect(drawing.notes[0]?.text).toBe('Text 0');
    expectNoOverlap(drawing);
    expect(() => addDrawing(drawing, drawing)).toThrow('at most 40 notes');
  });

  it('keeps distant boxes at positions that a draft can have', () => {
    const file = createExcalidrawFile([
      ...createExcalidrawBox('A', -9e8),
      ...createExcalidrawBox('B', 9e8),
      ...createExcalidrawBox('C', 9e8, 81),
    ]);
    expect(Math.max(...readDrawing(file).drawing.boxes.map(({ x }) => x))).toBeLessThan(1e9);
  });

  it('adds the same file again and again, each time with its own IDs and place', () => {
    const { drawing } = readDrawing(BOOKING_DRAWING);
    const sum = [drawing, drawing, drawing].reduce(addDrawing, getDrawing(undefined));
    expect(new Set([...sum.boxes, ...sum.arrows].map(({ id }) => id)).size).toBe(21);
    expect(describeDrawing(sum)).toContain('"Client" #3 -> "API Gateway" #3');
    expectNoOverlap(sum);
  });
});

describe('describing a drawing', () => {
  it('tells namesakes apart, even from a name that imitates them', () => {
    const boxes = ['DB', 'DB ', 'DB" #1\nNotes:', ''].map((name) => createBox(name, 'store'));
    expect(describeDrawing(getDrawing({ boxes })).split('\n')).toEqual([
      'Boxes:',
      '"DB" #1 (store)',
      '"DB" #2 (store)',
      '"DB\\" #1 Notes:" (store)',
      'Unnamed (store)',
    ]);
  });

  it('shortens the longest section to fit', () => {
    const boxes = Array.from({ length: 100 }, (_, i) => createBox(`Box ${i}`, 'service'));
    const text = describeDrawing(getDrawing({ boxes, notes: [{ id: 'n', text: '5 TB', x: 0, y: 0 }] }), 80);
    expect(text).toBe('Boxes:\n"Box 0" (service)\n(99 more not shown)\nNotes:\nNote 1: "5 TB"');
  });
});

describe('proposing components for a drawing', () => {
  it.each<[string, BoxShape, string | undefined]>([
    ['Orders', 'service', 'service'],
    ['Users', 'store', 'postgres'],
    ['Hot links', 'cache', 'redis'],
    ['', 'queue', 'queue'],
    ['Ana', 'client', undefined],
    ['Unlabeled', 'service', undefined],
    ['Load Balancer', 'service', undefined],
    ['Kafka', 'service', 'stream'],
    ['Cassandra', 'store', 'cassandra'],
    ['CDN', 'cache', 'cdn'],
  ])('takes %j, drawn as a %s, for %s', (name, shape, type) => {
    expect(proposeFromDrawing(getDrawing({ boxes: [createBox(name, shape)] })).boxes).toMatchObject([
      { type },
    ]);
  });
});
