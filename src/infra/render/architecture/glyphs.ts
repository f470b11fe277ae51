/** A 24 by 24 pixel icon for each component kind, as an SVG path relative to its top-left corner. */
const GLYPHS = {
  client: 'm7.5,7a4.5,4.5 0 1 0 9,0a4.5,4.5 0 1 0 -9,0m-4.5,15c0,-11 18,-11 18,0z',
  balancer: 'm1,12h8l9,-8m-9,8h12m-12,0l9,8m-3,-16h4v4m-1,5l3,-1l-3,-3m0,6m-3,5h4v-4',
  gateway: 'm12,1l9,3v7c0,6 -4,10 -9,12c-5,-2 -9,-6 -9,-12v-7z',
  websocket: 'm2,8h19m-5,-5l5,5l-5,5m6,3h-19m5,-5l-5,5l5,5',
  service: 'm2,3h20v7.5h-20zm0,10.5h20v7.5h-20zm4,-6.7h2m-2,10.5h2',
  cache: 'm14,1l-10,13h7l-1,9l10,-13h-7z',
  database: 'm3,5.5a9,3.5 0 1 0 18,0a9,3.5 0 1 0 -18,0v13a9,3.5 0 0 0 18,0v-13',
  dynamodb: 'm3,5.5a9,3.5 0 1 0 18,0a9,3.5 0 1 0 -18,0v13a9,3.5 0 0 0 18,0v-13m-18,6.5a9,3.5 0 0 0 18,0',
  cassandra:
    'm9,4a3,3 0 1 0 6,0a3,3 0 1 0 -6,0m-8,14a3,3 0 1 0 6,0a3,3 0 1 0 -6,0m16,0a3,3 0 1 0 6,0a3,3 0 1 0 -6,0m-10,0h10m-11.5,-2.6l5,-8.8m3,0l5,8.8',
  search: 'm2,10a8,8 0 1 0 16,0a8,8 0 1 0 -16,0m13.7,5.7l6.3,6.3',
  s3: 'm2,4h20l-3,17h-14zm1.5,6h17',
  queue: 'm1,6h22v12h-22zm7.3,0v12m7.3,-12v12',
  stream: 'm2,4l7,8l-7,8m6,-16l7,8l-7,8m6,-16l7,8l-7,8',
  kafka: 'm1,3h22v5h-22zm0,6.5h16v5h-16zm0,6.5h19v5h-19z',
  processor: 'm2,3h20l-7.5,9v7l-5,3v-10z',
  lambda: 'm4,2h4.5l9,20h3.5m-9.5,-13l-7.5,13',
  workflow: 'm2,2h9v7h-9zm11,13h9v7h-9zm-6.5,-6v9.5h6.5',
  cdn: 'm2,12a10,10 0 1 0 20,0a10,10 0 1 0 -20,0h20m-10,-10c-6,6 -6,14 0,20c6,-6 6,-14 0,-20',
  dns: 'm12,1v3m0,6v3m0,6v4m-8,-19h14l4,3l-4,3h-14zm16,9h-14l-4,3l4,3h14z',
  external: 'm10,4h-7v17h17v-7m-7,-11h8v8m0,-8l-10,10',
};

export type ComponentIcon = keyof typeof GLYPHS;

export const COMPONENT_ICON_SIZE = 24;

export const buildComponentIconPath = (kind: ComponentIcon, x: number, y: number): string =>
  `M${Math.round(x)},${Math.round(y)}${GLYPHS[kind]}`;
