import { describe, expect, it } from 'vitest';
import { formatDesign } from '../../../src/design/text/format.ts';
import { recognizeTerm } from '../../../src/design/text/import/vocabulary.ts';
import { parseDesign } from '../../../src/design/text/parse.ts';
import { parseRunnableDesign } from '../../../src/design/verdict/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../src/design/verdict/trial.ts';

const createFlowchart = (body: string) => `flowchart LR\n${body}`;

/** Each entry has a diagram, all of the calls that it means, and some of its components. */
const DIAGRAMS: Readonly<Record<string, readonly [diagram: string, calls: string, ...components: string[]]>> =
  {
    'a name decides the type before a group or a caption': [
      createFlowchart(`C["Client<br/>mobile or web"] --> L
      subgraph "API Layer"
        L[Load Balancer] --> A[App Node] --> S["Spanner<br/>external consistency"]
      end`),
      'Client -> Load Balancer; Load Balancer -> App Node; App Node -> Spanner',
      'Load Balancer: load balancer, in group API Layer',
      'App Node: service, in group API Layer',
      'Spanner: database, in group API Layer',
    ],
    'a missing client and a missing consumer are added': [
      createFlowchart('API --> Q[Mail Queue]'),
      'Users -> API; API -> Mail Queue; Mail Queue -> Mail Queue consumer',
    ],
    'an arrow from a group starts at each of its boxes': [
      createFlowchart('subgraph Callers\nBrowser\nM[Mobile App]\nend\nCallers --> API'),
      'Browser -> API; Mobile App -> API',
    ],
    'an arrow from behind a queue to a client is a push': [
      createFlowchart('Browser --> API --> Queue --> Worker --> Browser'),
      'Browser -> API; API -> Queue; Queue -> Worker; Worker -> Browser: asynchronous',
    ],
    'one broker stands for several topics': [
      createFlowchart('Users --> API --> Kafka --> Billing\nBilling --> Kafka\nKafka --> Mailer'),
      'Users -> API; API -> Kafka; Kafka -> Billing; Kafka topic 2 -> Mailer; Billing -> Kafka topic 2',
    ],
    'a cache beside a database is read first': [
      createFlowchart('Users --> API --> Postgres\nAPI --> Redis\nPostgres -->|fills| Redis'),
      'Users -> API; API -> Redis; API -> Postgres: on a miss',
    ],
    'a dotted arrow for a miss is awaited': [
      createFlowchart('Users --> API --> Redis\nRedis -.->|if cache miss| Postgres'),
      'Users -> API; API -> Redis; Redis -> Postgres: on a miss',
    ],
    'a percentage in prose is a share': [
      createFlowchart('Users --> API -->|sampled for 30% of orders| Review'),
      'Users -> API; API -> Review: 30%',
    ],
    'a write does not depend on a miss': [
      createFlowchart('Users --> API --> Redis\nAPI -->|read/write| Postgres'),
      'Users -> API; API -> Redis; API -> Postgres: read, on a miss; API -> Postgres: write, 10%',
    ],
    'a background job updates both the cache and the database': [
      createFlowchart('Users --> API --> Queue --> Worker --> Ranker --> Redis & Postgres'),
      'Users -> API; API -> Queue; Queue -> Worker; Worker -> Ranker; Ranker -> Redis; Ranker -> Postgres',
    ],
    'a chain that returns to its start keeps its direction': [
      createFlowchart('Users --> Checkout -->|timeout 2 s| Stripe --> Bank -->|confirmation| Checkout'),
      'Users -> Checkout; Checkout -> Stripe: timeout 2 s; Stripe -> Bank',
    ],
    'a two-headed arrow at a broker publishes and consumes': [
      createFlowchart('Users --> Orders <--> Kafka --> Billing'),
      'Users -> Orders; Orders -> Kafka; Kafka -> Billing; Kafka -> Orders consumer',
    ],
    'writes to an outbox drive its relay in the background': [
      createFlowchart(
        'Users --> API --> Postgres\nR[Outbox Relay] -->|polls| Postgres\nR --> Kafka --> Billing',
      ),
      'Users -> API; API -> Postgres; Postgres -> Outbox Relay: polls, asynchronous; Outbox Relay -> Kafka; Kafka -> Billing',
    ],
    'the features and logs of a gateway are not routes': [
      createFlowchart(
        'Users --> Gateway --> V[Schema Validation] & Orders\nGateway -->|access logs| Elasticsearch',
      ),
      'Users -> Gateway; Gateway -> Schema Validation: first; Gateway -> Orders; Gateway -> Elasticsearch: access logs, first, asynchronous',
    ],
    'an arrow between two layers connects each store to its own service': [
      createFlowchart(
        'Users --> Apps --> Data\nsubgraph Apps\nA[Cart Service]\nB[Order Service]\nend\nsubgraph Data\nC[Cart DB]\nD[Orders DB]\nend',
      ),
      'Users -> Cart Service; Users -> Order Service; Cart Service -> Cart DB; Order Service -> Orders DB',
    ],
    'a gateway with a cache forwards only its misses': [
      createFlowchart('Users --> Gateway -->|cache miss| Catalog\nGateway --> Redis'),
      'Users -> Gateway; Gateway -> Redis: first; Gateway -> Catalog: on a miss',
    ],
    'a weight in a destination is the share of its route': [
      createFlowchart('Users --> LB --> A["Stable<br>70% of traffic"] & B["Canary<br>30% of traffic"]'),
      'Users -> LB; LB -> Stable: 70%; LB -> Canary: 30%',
    ],
    'an arrow that manages a component carries no requests': [
      createFlowchart('Users --> Gateway --> Orders\nC[Rollout Controller] -->|configures| Gateway'),
      'Users -> Gateway; Gateway -> Orders',
    ],
    'a numbered label still says how often its call is made': [
      createFlowchart('Users --> API -->|1. load cart| Cart\nAPI -->|2. on error| Recovery'),
      'Users -> API; API -> Cart: load cart; API -> Recovery: on error, 5%',
    ],
    'a gateway calls auth before it routes': [
      createFlowchart('Users --> Gateway --> A[Auth Service] & O[Order Service]'),
      'Users -> Gateway; Gateway -> Auth Service: first; Gateway -> Order Service',
    ],
    'copies, replicas and monitoring are not separate calls': [
      createFlowchart(`Users --> LB --> A[App 1] & B[App 2] & C[App 3] --> P[(Primary DB)] & R[(Read Replica)]
      P -.->|replicates| R
      Prometheus -->|scrapes| A`),
      'Users -> LB; LB -> App; App -> Primary DB',
      'App: service, 3 instances',
      'Primary DB: database, 1 replica',
    ],
    'a polling worker consumes, and a CDN fetches from its origin': [
      createFlowchart('Users --> API --> SQS\nWorker -->|polls| SQS\nWorker --> S3 --> CDN --> Users'),
      'Users -> API; API -> SQS; SQS -> Worker: polls; Worker -> S3; CDN -> S3; Users -> CDN',
      'Users: client, one call per request',
    ],
    'an ambiguous word is settled by the arrows': [
      createFlowchart('Users --> E[Edge] -->|miss| O[Origin] --> Metadata --> MySQL\nO --> Exchange'),
      'Users -> Edge; Edge -> Origin: on a miss; Origin -> Metadata; Metadata -> MySQL; Origin -> Exchange',
      'Edge: CDN',
      'Metadata: service',
      'Exchange: third party',
    ],
    'an id or a product in the name does not decide the type': [
      createFlowchart(
        'Users --> S3[Checkout] --> B[Backend Replicas] --> MySQL --> D[Debezium MySQL] --> Kafka --> Indexer',
      ),
      'Users -> Checkout; Checkout -> Backend Replicas; Backend Replicas -> MySQL; MySQL -> Debezium MySQL: asynchronous; Debezium MySQL -> Kafka; Kafka -> Indexer',
      'Checkout: service',
      'Backend Replicas: service',
      'Debezium MySQL: service',
    ],
    'a name like a topic between services is a topic': [
      createFlowchart('Users --> API --> T[orders-raw] --> Flink --> Postgres'),
      'Users -> API; API -> orders-raw; orders-raw -> Flink; Flink -> Postgres',
      'orders-raw: kafka',
    ],
    'a read path that is drawn as a data flow is reversed': [
      createFlowchart('Sensors --> Kafka --> Flink --> ClickHouse --> Q[Query API] --> Dashboard'),
      'Sensors -> Kafka; Kafka -> Flink; Flink -> ClickHouse; Query API -> ClickHouse; Dashboard -> Query API',
      'Dashboard: client',
    ],
    'logs are the traffic of a logging pipeline': [
      createFlowchart('L[Application Logs] --> C[OTel Collector] --> Kafka --> Flink --> Elasticsearch'),
      'Application Logs -> OTel Collector; OTel Collector -> Kafka; Kafka -> Flink; Flink -> Elasticsearch',
      'Application Logs: client',
    ],
    'branches that meet again run the rest once': [
      createFlowchart('Users --> API --> A[Text Matcher] & B[Image Matcher] --> Ranker'),
      'Users -> API; API -> Text Matcher; API -> Image Matcher; Text Matcher -> Ranker: 50%; Image Matcher -> Ranker: 50%',
    ],
    'channels are alternatives, and a fallback is rare': [
      createFlowchart(
        'Users --> API --> E[Email Queue] & S[SMS Queue]\nE & S --> Worker\nAPI -->|fallback| Postgres',
      ),
      'Users -> API; API -> Email Queue: 50%; API -> SMS Queue: 50%; Email Queue -> Worker; SMS Queue -> Worker; API -> Postgres: 5%',
    ],
    'a decision between shards is one call': [
      createFlowchart('Users --> API --> H{hash of key} --> A[(DB 1)] & B[(DB 2)]'),
      'Users -> API; API -> DB',
      'DB: database, 2 shards',
    ],
    'a group with a primary and a replica is a shard': [
      createFlowchart(
        'Users --> API --> A & C\nsubgraph Shard 1\nA[(Primary)] --> B[(Replica)]\nend\nsubgraph Shard 2\nC[(Primary)] --> D[(Replica)]\nend',
      ),
      'Users -> API; API -> Shard',
      'Shard: database, 2 shards, 1 replica',
    ],
    'a service that consumes its own messages keeps its deliveries': [
      createFlowchart('Sender --> C[Chat Server] --> Queue --> C -->|push| Recipient'),
      'Sender -> Chat Server; Chat Server -> Queue; Chat Server delivery -> Recipient: push, asynchronous; Queue -> Chat Server delivery',
    ],
    'a worker keeps its write to the store that started it': [
      createFlowchart('Users --> API --> S3 --> Queue --> Worker --> S3'),
      'Users -> API; API -> S3; API -> Queue; Queue -> Worker; Worker -> S3',
    ],
    'annotations and servers that are out of service are left out': [
      createFlowchart('Users --> LB --> A[App 1] & B[App 2] & M[...more]\nLB -.->|no traffic| C[App 3]'),
      'Users -> LB; LB -> App',
      'App: service, 2 instances',
    ],
    'background work and staff get little traffic': [
      createFlowchart('Users & Admin --> API --> Postgres\nC[Cleanup Job] --> Postgres'),
      'Users -> API; Admin -> API; API -> Postgres; Cleanup Job -> Postgres; Schedule -> Cleanup Job',
      'Admin: client, 2/s',
      'Schedule: client, 1/s',
    ],
    'a payment always reaches its database, and a webhook is not awaited': [
      createFlowchart(
        'Users --> P[Payment Service] --> Redis & Postgres & Stripe\nStripe --> W[Webhook Handler]',
      ),
      'Users -> Payment Service; Payment Service -> Redis; Payment Service -> Postgres; Payment Service -> Stripe; Stripe -> Webhook Handler: asynchronous',
    ],
    'a CDN in front of an API passes most requests on': [
      createFlowchart('Users --> CDN --> Gateway --> API'),
      'Users -> CDN; CDN -> Gateway; Gateway -> API',
    ],
    'a C4 diagram': [
      `C4Container
      Person(u, "Librarian")
      Container(a, "Loans", "Go")
      ContainerDb(d, "Books", "DynamoDB")
      System_Ext(m, "Postmaster")
      Rel(u, a, "lends")
      BiRel(d, a, "")
      Rel_Back(m, a, "")`,
      'Librarian -> Loans: lends; Loans -> Books; Loans -> Postmaster',
      'Books: DynamoDB',
      'Postmaster: third party',
    ],
    'an architecture diagram with a junction': [
      `architecture-beta
      service web(server)[Shop]
      service a(database)[Stock]
      service b(disk)[Photos]
      junction j
      a:L -- R:web
      web:B -- T:j
      j:R -- L:b`,
      'Users -> Shop; Shop -> Stock; Shop -> Photos',
      'Photos: S3',
    ],
    'plain arrows, including the way back': [
      'Client -> LB -> App -> DB -> App -> Client',
      'Client -> LB; LB -> App; App -> DB',
      'App: service',
    ],
    'plain arrows with aligned branches and remarks': [
      'Client → Gateway → Cart API → Redis (hit) / MySQL (miss)\n                 → Mail API',
      'Client -> Gateway; Gateway -> Cart API; Cart API -> Redis: hit; Cart API -> MySQL: on a miss; Gateway -> Mail API',
    ],
    'the first architecture in a Markdown document': [
      '# Notes\nSome prose.\n```mermaid\nsequenceDiagram\nA->>B: hi\n```\n```mermaid\ngraph TD\nUsers --> API\n```',
      'Users -> API',
    ],
  };

describe('importing a diagram', () => {
  it.each(Object.entries(DIAGRAMS))('%s', (_name, [diagram, calls, ...components]) => {
    const { design, diagnostics } = parseRunnableDesign(diagram);
    const notation = formatDesign(design);
    const lines = notation.split('\n');
    expect(lines.filter((line) => line.includes(' -> ')).join('; ')).toBe(calls);
    expect(lines).toEqual(expect.arrayContaining(components));
    expect(diagnostics.filter(({ kind }) => kind !== 'assumed')).toEqual([]);
    expect(formatDesign(parseDesign(notation).design!)).toBe(notation);
    const [run] = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds: 2 }).runs;
    expect(run.components.filter(({ requestCount }) => requestCount === 0)).toEqual([]);
  });

  it('sends each request of a client with several arrows along just one of them', () => {
    const { design } = parseRunnableDesign(createFlowchart('Users --> A[Cart API] & B[Search API]'));
    const [{ clients, components }] = runMultiSeedDesignTrial(design, {
      seed: 1,
      seedCount: 1,
      seconds: 10,
    }).runs;
    for (const { requestCount } of components) expect(requestCount / clients[0]!.sent).toBeCloseTo(0.5, 1);
  });

  it('keeps a failover arrow as a standby route', () => {
    const { design } = parseRunnableDesign(
      createFlowchart('Users --> DNS\nDNS -.->|failover when east is unhealthy| West\nDNS --> East'),
    );
    const [{ components }] = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds: 2 }).runs;
    expect(components.filter(({ requestCount }) => requestCount === 0).map(({ name }) => name)).toEqual([
      'West',
    ]);
  });

  it('lowers the assumed load to what the default capacity can handle', () => {
    const { design } = parseRunnableDesign(
      createFlowchart('Users --> API --> Stripe & Twilio & OpenAI\nAPI --> Orders --> Plaid'),
    );
    expect(formatDesign(design)).toContain('Users: client, 20/s');
  });

  it('leaves the arrows of a design in the notation as they are', () => {
    const text =
      'Shop\nusers: client\napi: service\ndb: database\nredis: cache\nusers -> api -> db\napi -> redis';
    expect(formatDesign(parseDesign(text).design!)).toBe(text);
  });

  it.each([
    ['sequenceDiagram\nA->>B: hi', 'A Mermaid `sequenceDiagram` cannot be simulated'],
    [
      createFlowchart('Users --> API\nAPI --> [broken'),
      'Line 3: `API --> [broken` is not valid flowchart syntax',
    ],
    [
      createFlowchart('Start --> V{Valid?} -->|yes| S[Save the form] --> Done'),
      'shows the steps of a process',
    ],
    [createFlowchart('Seed --> Tree --> Fruit'), 'does not look like a system architecture'],
    ['┌─────┐    ┌────┐\n│ API │───►│ DB │\n└─────┘    └────┘', 'Line 1: Box drawings are not supported'],
    ['+-----+    +----+\n| API |--->| DB |\n+-----+    +----+', 'a Mermaid diagram or plain arrows'],
    ['Client\n  |\n  v\nGateway -> API', 'Line 2: Box drawings are not supported'],
    [
      createFlowchart('Users --> DNS --> LB\nAPI'),
      'No arrow leads from the entrance of this system to `API`',
    ],
    [
      'Kafka -> group events by user -> count views per hour -> write totals to disk',
      'descriptions of what happens',
    ],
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
