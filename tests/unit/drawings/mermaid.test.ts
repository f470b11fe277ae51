import { describe, expect, it } from 'vitest';
import { formatDesign } from '../../../src/design/text/format.ts';
import { parseDesign } from '../../../src/design/text/parse.ts';

/** Each entry has a chart in a common style and the design that it should parse to. */
const CHARTS: Readonly<Record<string, readonly [chart: string, design: string]>> = {
  'words give the kind, and the shape only where they say nothing': [
    `graph LR
    U((Users)) --> LB{Load Balancer}
    LB --> API["Order Service"]
    API --> R[(Redis)]
    API --> Q[(Order events)]
    API --> S[(Things)]`,
    `Users: client
Load Balancer: load balancer
Order Service: service
Redis: cache
Order events: database
Things: database
Users -> Load Balancer
Load Balancer -> Order Service
Order Service -> Redis
Order Service -> Order events
Order Service -> Things`,
  ],
  'chains, lists, classes, labels in every place, and what only changes the looks': [
    `%%{init: {'theme': 'dark'}}%%
flowchart TB;
  classDef hot fill:#f96
  A[Web app]:::hot --> B & C --> D[(orders-db)];
  B[Shop API]; C[Stock API]
  B -- "asks, timeout 200 ms" --> E[Cache]
  B -. publishes .-> F[[Kafka]]
  F ==>|reads| G[Mail worker]
  A ~~~ G
  style A fill:#fff
  linkStyle 0 stroke:red`,
    `Web app: client
Shop API: service
Stock API: service
orders-db: database
Cache: cache
Kafka: kafka
Mail worker: service
Web app -> Shop API
Web app -> Stock API
Shop API -> orders-db
Stock API -> orders-db
Shop API -> Cache: asks, timeout 200 ms
Shop API -> Kafka: publishes
Kafka -> Mail worker: reads`,
  ],
  'groups and zones, an arrow to a group, lines in a box': [
    `flowchart TB
  subgraph az1 [Zone a]
    api1[API<br/>6 instances<br>8 ms]
  end
  subgraph Data
    db[(Postgres)]
  end
  users[👥 Users] --> az1 --> Mailer
  subgraph Mailer
    m[Mail workers x5]
  end
  api1-->Data`,
    `API: service, 6 instances, 8 ms, in zone a
Postgres: database, in group Data
Users: client
Mail workers: service, 5 instances, in group Mailer
Users -> API
API -> Mail workers
API -> Postgres`,
  ],
};

const toDesignLines = (text: string) => formatDesign(parseDesign(text).design!).split('\n').slice(1);

describe('importing a Mermaid flowchart', () => {
  it.each(Object.entries(CHARTS))('%s', (_name, [chart, design]) => {
    expect(toDesignLines(chart).sort()).toEqual(design.split('\n').sort());
    expect(toDesignLines(`\`\`\`mermaid\n${chart}\n\`\`\``)).toEqual(toDesignLines(chart));
  });

  it('reports what it assumed, with the line in the diagram', () => {
    const { diagnostics } = parseDesign('flowchart LR\nUsers --> Api\nApi --- Blobby');
    expect(diagnostics.map(({ line, kind, message }) => `${line} ${kind}: ${message}`)).toEqual([
      '2 assumed: These types come from the labels and shapes: `Users` (client), `Api` (service).',
      '3 assumed: Check these types, because the label suggests no type: `Blobby` (service).',
      '3 assumed: `Api -> Blobby`: it has no head, so check its direction.',
    ]);
  });
});
