import { describe, expect, it } from 'vitest';
import { formatDesign } from '../../../src/design/text/format.ts';
import { importDrawing } from '../../../src/drawings/drawing.ts';
import { describeProposal, formatProposalAsDesign } from '../../../src/drawings/proposal-text.ts';
import { recognizeTerm } from '../../../src/drawings/vocabulary.ts';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { parseRunnableDesign } from '../../../src/design/verdict/evaluate.ts';
import {
  BOOKING_DRAWING,
  compressDrawioPage,
  createDrawioFile,
  createDrawioModel,
  createExcalidrawArrow,
  createExcalidrawBox,
  createExcalidrawFile,
} from '../../support/drawings.ts';

const createFlowchart = (body: string) => `flowchart LR\n${body}`;

/** Returns the imported design without its title, after checking that the parser understands all of it. */
function importLines(source: string, pageIndex?: number): string[] {
  const text = formatProposalAsDesign(importDrawing(source, pageIndex)!);
  expect(parseDesign(text).diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  return text.split('\n').slice(1);
}

describe('importing an Excalidraw drawing', () => {
  const createText = (text: string, x: number, y: number, fields: object = {}) => ({
    id: text,
    type: 'text',
    text,
    x,
    y,
    width: 100,
    height: 20,
    ...fields,
  });

  it('keeps the boxes and their positions, and offers a loose arrow for confirmation', () => {
    const proposal = importDrawing(BOOKING_DRAWING)!;
    expect(describeProposal(proposal)).toEqual([
      '`Client`: client',
      '`API Gateway`: API gateway',
      '`Booking Service`: service',
      '`Postgres`: database',
      '`Client -> API Gateway`',
      '`API Gateway -> Booking Service`',
      '`Booking Service -> Postgres` (a loose end was attached to the nearest box)',
    ]);
    expect(proposal.boxes.map(({ center }) => center?.x)).toEqual([80, 320, 560, 800]);
  });

  it('finds the labels of shapes, icons and frames, and keeps other text as comments', () => {
    const drawing = createExcalidrawFile([
      { id: 'frame', type: 'rectangle', x: 280, y: -60, width: 500, height: 200 },
      createText('Backend', 290, -50),
      { id: 'head', type: 'ellipse', x: 0, y: 0, width: 30, height: 30, groupIds: ['icon'] },
      createText('Users', 0, 90, { groupIds: ['icon'] }),
      { id: 'shape', type: 'rectangle', x: 300, y: 0, width: 160, height: 80 },
      createText('Shop API\n3 instances\nin Go', 310, 20),
      ...createExcalidrawBox('Redis', 600),
      { ...createText('Deleted', 0, 300), isDeleted: true },
      createText('Add a CDN later', 0, 400),
      createExcalidrawArrow('head', 'shape'),
      createText('10k QPS at peak', 200, 0, { containerId: 'head to shape' }),
      createExcalidrawArrow('Redis', 'shape', { startArrowhead: 'arrow', endArrowhead: null }),
      createText('lookup, timeout 20 ms', 500, 0, { containerId: 'Redis to shape' }),
    ]);
    expect(importLines(drawing)).toEqual([
      'Users: client',
      'Shop API: service, 3 instances, in group Backend # in Go',
      'Redis: cache, in group Backend',
      'Users -> Shop API # 10k QPS at peak',
      'Shop API -> Redis: lookup, timeout 20 ms',
      '# Add a CDN later',
    ]);
  });

  it('keeps markup and notation in a label from having any effect, and says that arrows are missing', () => {
    const drawing = createExcalidrawFile([
      ...createExcalidrawBox('<img src=x onerror=alert(1)>Shop', 0),
      ...createExcalidrawBox('a -> b; `c`', 300),
    ]);
    expect(importLines(drawing)).toEqual(['Shop: service', 'a b c: service']);
    expect(importDrawing(drawing)?.warnings.join(' ')).toMatch(/no arrows.*Markup/);
  });
});

describe('importing a draw.io drawing', () => {
  const geometry = (x: number, width = 100) =>
    `<mxGeometry x="${x}" width="${width}" height="${width}" as="geometry"/>`;
  const MODEL = createDrawioModel(`
    <mxCell id="u" value="Ana" style="shape=umlActor" vertex="1" parent="1">${geometry(0)}</mxCell>
    <mxCell id="g" value="Cloud" style="swimlane" vertex="1" parent="1">${geometry(200, 500)}</mxCell>
    <object id="s" label="&lt;b&gt;Link&amp;nbsp;Service&lt;/b&gt;&lt;script&gt;alert(1)&lt;/script&gt;">
      <mxCell style="html=1" vertex="1" parent="g">${geometry(20)}</mxCell>
    </object>
    <mxCell id="d" value="Links" style="shape=cylinder3" vertex="1" parent="g">${geometry(300)}</mxCell>
    <mxCell id="a" edge="1" parent="1" source="u" target="s"/>
    <mxCell id="l" value="shorten" style="edgeLabel" vertex="1" parent="a"/>
    <mxCell id="b" edge="1" style="dashed=1" parent="1" source="s">
      <mxGeometry as="geometry"><mxPoint x="490" y="50" as="targetPoint"/></mxGeometry>
    </mxCell>`);
  const LINES = [
    'Ana: client',
    'Link Service: service, in group Cloud',
    'Links: database, in group Cloud',
    'Ana -> Link Service: shorten',
    'Link Service ~> Links',
  ];

  it.each([
    ['a file', createDrawioFile(MODEL)],
    ['a compressed file', createDrawioFile(compressDrawioPage(MODEL))],
    ['the clipboard', encodeURIComponent(MODEL)],
  ])('reads %s', (_form, source) => expect(importLines(source)).toEqual(LINES));

  it('reads one page, and says that there are others', () => {
    const file = createDrawioFile(createDrawioModel(''), compressDrawioPage(MODEL));
    expect(importLines(file, 1)).toEqual(LINES);
    expect(importDrawing(file, 1)?.warnings[0]).toContain('page 2 of 2');
    expect(() => importDrawing(file, 2)).toThrow('no page 3');
  });

  it.each([
    [
      'a compressed page that expands hugely',
      () => createDrawioFile(compressDrawioPage('a'.repeat(2e7))),
      'expands to more than 5 MB',
    ],
    ['a file of 20 MB', () => createDrawioFile(' '.repeat(2e7)), 'at most 5 MB'],
    ['a file that was cut off', () => createDrawioFile(MODEL).slice(0, 600), 'incomplete or damaged'],
    ['a page that is not compressed data', () => createDrawioFile('?'), 'incomplete or damaged'],
    ['deep nesting', () => createDrawioFile('<a>'.repeat(1e5)), 'incomplete or damaged'],
    ['too many cells', () => createDrawioModel('<mxCell/>'.repeat(4000)), 'at most 3,000 elements'],
    ['an empty page', () => createDrawioModel(''), 'no labeled boxes'],
    ['a PNG image', () => '\ufffdPNG\r\n\u001a\n\0\0\0\rIHDR', 'An image'],
    ['an SVG image', () => '<?xml version="1.0"?><svg content="&lt;mxfile"/>', 'An image'],
    ['Excalidraw that was cut off', () => BOOKING_DRAWING.slice(0, 200), 'incomplete or damaged'],
  ])('refuses %s', (_name, createSource, message) => {
    expect(() => importDrawing(createSource())).toThrow(message);
  });
});

describe('importing a text diagram', () => {
  it('adds, merges and reverses nothing, and assumes no traffic', () => {
    expect(
      importLines(createFlowchart('LB --> A[App 1] & B[App 2]\nA --> Redis & Postgres\nPostgres --> A')),
    ).toEqual([
      'LB: load balancer',
      'App 1: service',
      'App 2: service',
      'Redis: cache',
      'Postgres: database',
      'LB -> App 1',
      'LB -> App 2',
      'App 1 -> Redis',
      'App 1 -> Postgres',
      'Postgres -> App 1',
    ]);
  });

  it('makes a group a component if an arrow ends at it', () => {
    const chart = createFlowchart('subgraph Services\nOrders\nBilling\nend\nUsers --> Services');
    expect(importLines(chart)).toContain('Users -> Services');
    expect(importDrawing(chart)?.warnings[0]).toContain('whole group `Services`');
  });

  it.each([
    [
      'C4',
      'C4Container\nPerson(u, "Buyer")\nContainer(a, "Shop", "Go")\nSystem_Ext(p, "Pay")\nRel(u, a, "")\nRel(a, p, "")',
    ],
    [
      'architecture',
      'architecture-beta\nservice u(internet)[Buyer]\nservice a(server)[Shop]\nservice p[Pay Provider]\nu:R --> L:a\na:R --> L:p',
    ],
    ['plain arrows', 'Buyer → Shop → Stripe'],
  ])('still parses a saved design that is a diagram: %s', (_format, text) => {
    const { design } = parseRunnableDesign(text);
    expect(design.components.map(({ kind }) => kind)).toEqual(['client', 'service', 'external']);
    expect(design.calls).toHaveLength(2);
  });

  it('leaves the arrows of a design in the notation as they are', () => {
    const text =
      'Shop\nusers: client\napi: service\ndb: database\nredis: cache\nusers -> api -> db\napi -> redis';
    expect(formatDesign(parseDesign(text).design!)).toBe(text);
  });

  it.each([
    ['sequenceDiagram\nA->>B: hi', 'A Mermaid `sequenceDiagram` cannot be imported'],
    [
      createFlowchart('Users --> API\nAPI --> [broken'),
      'Line 3: `API --> [broken` is not valid flowchart syntax',
    ],
    ['┌─────┐    ┌────┐\n│ API │───►│ DB │\n└─────┘    └────┘', 'Line 1: Box drawings are not supported'],
    ['+-----+    +----+\n| API |--->| DB |\n+-----+    +----+', 'or a Mermaid diagram'],
    ['Client\n  |\n  v\nGateway -> API', 'Line 2: Box drawings are not supported'],
    ['users -> cart -> stock -> cart', 'infinite loop'],
  ])('refuses %j', (text, message) => {
    expect(() => parseRunnableDesign(text)).toThrow(message);
  });

  it.each(
    Object.entries({
      'User Service': 'service',
      'User DB': 'database',
      'Cache Warmer': 'service',
      'Kafka Consumer': 'service',
      'Redis Session Store': 'cache',
      'Database Server 2': 'database',
      'Payment Gateway': 'external',
      'Stripe API': 'external',
      'PostgreSQL - Users': 'database',
      'User Profiles': undefined,
    }),
  )('takes %s for %s', (name, kind) => {
    expect(recognizeTerm(name)?.kind).toBe(kind);
  });
});
