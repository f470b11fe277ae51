/** The words that people put in the boxes of a diagram, and the type of component that each is closest to. */
import type { ComponentType } from '@quorum/judge/notation';

/**
 * What a box stands for. A design doesn't declare its clients, its third parties, or infrastructure such as load
 * balancers, networks and monitoring tools.
 */
export type BoxKind = ComponentType | 'client' | 'external' | 'infrastructure';

/**
 * The part that a box plays, where its kind does not say it:
 * - `frontend`, such as `Web App`, is a client unless something calls it.
 * - `worker` consumes messages or runs in the background.
 * - `processor` is a framework for stream processing.
 * - `operations` is a tool for monitoring or deployment.
 */
type BoxRole = 'frontend' | 'worker' | 'processor' | 'operations';

export interface Term {
  readonly kind: BoxKind;
  readonly role?: BoxRole;
  /** The word names a category, such as `database`, so a product of the same family is more specific. */
  readonly isGeneric?: boolean;
  /** The word counts only at the end of a name: `End User` is a client, but `User Profiles` is not. */
  readonly isHeadOnly?: boolean;
}

const GENERIC = { isGeneric: true };
const HEAD_ONLY = { isGeneric: true, isHeadOnly: true };

const TERM_LISTS: readonly (readonly [Term, string])[] = [
  [
    { kind: 'client', ...HEAD_ONLY },
    'client, people, traffic, user, browser, mobile, customer, visitor, device, sensor, person, actor, admin, administrator, operator, developer, engineer, analyst, viewer, reader, creator, uploader, owner, tenant, applicant, author, rider, driver, passenger, courier, buyer, seller, shopper, merchant, player, guest, member, student, teacher, patient, doctor, employee, staff, sender, recipient, advertiser, trader, streamer, broadcaster, alice, bob, you, internet, public internet, request, attacker, recruiter, researcher, scientist, investor, borrower, traveler, attendee, organizer, moderator, phone, smartphone, iphone, tablet, laptop, desktop, pc, tv, camera, vehicle, ios, android, cli, curl, postman, caller, extension, machine, mobile app, mobile application, ios app, android app, desktop app, native app, client app, client application, user app, customer app, driver app, rider app, flutter app, react native, react native app, video player, external consumer, api consumer, partner system, load generator, web browser, safari, kiosk, wearable, smartwatch, pos terminal, atm, set top box, electron app, mobile web, load tester, k6, jmeter, locust',
  ],
  [
    { kind: 'infrastructure', ...GENERIC },
    'balancer, load balancer, lb, proxy, load balancing, lbs, reverse proxy, slb, vip',
  ],
  [
    { kind: 'infrastructure' },
    'alb, nlb, elb, nginx, haproxy, traefik, envoy, caddy, f5, front door, application gateway, app gateway, ingress controller, pgbouncer, proxysql, pgpool, rds proxy, maxscale, keepalived, metallb, openresty, twemproxy, mcrouter, vtgate',
  ],
  [
    { kind: 'infrastructure', ...GENERIC },
    'gateway, api gateway, apigw, ingress, push gateway, gateway http api, gateway rest api, gw, router, api management',
  ],
  [{ kind: 'infrastructure', ...HEAD_ONLY }, 'edge, routing'],
  [
    { kind: 'infrastructure' },
    'dns, route53, geodns, geo dns, global load balancer, gslb, traffic manager, cloud dns, dns server, dns resolver, name server, domain name system, global accelerator, anycast, global lb, azure dns, core dns, ns1',
  ],
  [
    { kind: 'infrastructure', ...GENERIC },
    'limiter, rate limiter, rate limiter middleware, rate limit middleware, rate limiting middleware',
  ],
  [
    { kind: 'infrastructure' },
    'throttler, token bucket, leaky bucket, rate limit, rate limiting, rate limiter service, rate limit service, rate limiting service, quota service',
  ],
  [
    { kind: 'infrastructure' },
    'kong, zuul, apigee, apim, tyk, ocelot, yarp, apisix, appsync, krakend, gravitee, spring cloud gateway, apollo router, cloud endpoints, waf, firewall, istio, service mesh',
  ],
  [
    { kind: 'infrastructure', ...GENERIC },
    'dmz, subnet, vpc, vnet, vlan, vpn, vpn gateway, vpn tunnel, vpc link, vpc endpoint, vpc peering, private link, private endpoint, nat gateway, internet gateway, igw, transit gateway, direct connect, express route, security group, nacl, internal network, private network, public network, management network, corporate network, ids/ips, ddos protection, DDoS protection, aws shield, cloud armor',
  ],
  [
    { kind: 'infrastructure', ...HEAD_ONLY },
    'circuit breaker, bulkhead, retry logic, retry policy, tls termination, ssl termination, ssl offload, cors, gzip, response compression, request transform, response transform, request transformation, response transformation, protocol translation, request validation, input validation, response aggregation, api composition, serialization',
  ],
  [
    { kind: 'infrastructure', role: 'operations' },
    'prometheus, grafana, alert manager, kibana, elk, loki, jaeger, zipkin, datadog, new relic, splunk, sentry, cloudwatch, cloudtrail, x ray, opentelemetry, otel, otel collector, opentelemetry collector, mirror maker, cluster linking, federation upstream, clickhouse keeper, pagerduty, application insights, zookeeper, etcd, consul, eureka, kraft, kraft controller, sentinel, service discovery, service registry, schema registry, config server, control plane, key vault, secrets manager, kms, jenkins, github actions, argo cd, terraform, docker compose, docker registry, docker hub, ecr, gitlab ci, helm, thanos, dynatrace, honeycomb, nagios, zabbix, opsgenie, azure monitor, log analytics, stackdriver, siem, guardduty, nacos, parameter store, ansible, cloudformation, circleci, bastion, bastion host, jump server, jump host',
  ],
  [
    { kind: 'cdn', ...GENERIC },
    'cdn, content delivery network, edge cache, cdn edge, edge location, edge network, edge server, edge node, edge pop, pop, origin shield, point of presence, edge caching, bunny cdn',
  ],
  [{ kind: 'cdn' }, 'cloudfront, akamai, fastly, cloudflare'],
  [
    { kind: 'service', role: 'frontend', ...HEAD_ONLY },
    'app, web, application, webapp, web application, website, site, front end, ui, uis, gui, spa, pwa, dashboard, portal, console, panel, interface, page, react, vue, vue js, angular, svelte, flutter, next js, streamlit, storefront, producer, publisher, single page app, single page application, nuxt, blazor, vite, gradio, micro frontend',
  ],
  [
    { kind: 'service', ...GENERIC },
    'bff, service, server, api, app server, back end, microservice, svc, monolith, auth, function, orchestrator, sse server, engine, middleware, module, controller, handler, manager, coordinator, logic, endpoint, authentication, web server, app node, app instance, app tier, web tier, application instance, application layer, application tier, app layer',
  ],
  [
    { kind: 'service', role: 'worker', ...GENERIC },
    'worker, consumer, consumer group, processor, scheduler, job, subscriber, listener, cron, crawler, indexer, transcoder, pipeline, etl, batch, cdc, poller, relay, connector, cronjob, daemon, projector, outbox publisher, outbox dispatcher',
  ],
  [
    { kind: 'service' },
    'worker pool, pod, lambda, lambda function, faas, serverless, cloud function, workflow, step functions workflow, step functions, state machine, temporal, airflow, websocket, websocket gateway, websocket server, ws, socket.io, sse, connection gateway, wss, websocket service, websocket handler, ws server, ws gateway, ws gw, socket server, server-sent events, connection server, realtime gateway, signalr, ollama, vllm, triton, sagemaker, torchserve, tensorflow serving, kserve, trino, presto, athena, function app, cloudflare worker',
  ],
  [
    { kind: 'service', ...HEAD_ONLY },
    'ecs, fargate, ec2, search, model, agent, origin, eks, cloud run, fastapi, flask, django, rails, express, node js, spring boot, tomcat, keycloak, gke, aks, app service, app engine, app runner, beanstalk, container app, nest js, laravel, gunicorn, uvicorn, asp net, use case',
  ],
  [
    { kind: 'service', role: 'operations', ...HEAD_ONLY },
    'log, monitoring, monitor, observability, telemetry, metric, tracing, trace, logging, logger, alerting, ci, ci cd, vault, health check, autoscaler, tempo',
  ],
  [
    { kind: 'service', role: 'processor' },
    'kafka streams, stream processor, flink, apache flink, flink job, spark streaming, structured streaming, kafka streams app, ksqldb, samza, apache storm, apache beam, dataflow, kinesis data analytics, stream processing, stream aggregator, streaming job, spark, storm, ksql, stream analytics',
  ],
  [
    { kind: 'service', role: 'worker' },
    'celery, sidekiq, debezium, kafka connect, ffmpeg, logstash, resque, hangfire, media convert, hadoop, map reduce, emr, glue, dbt, databricks, dataproc, data factory, airbyte, fivetran, nifi',
  ],
  [{ kind: 'redis', ...GENERIC }, 'cache, caching, session store, in memory store, lru'],
  [
    { kind: 'redis' },
    'redis, memcached, valkey, elasticache, dax, varnish, memcache, hazelcast, dragonfly, keydb, memorystore, evcache, caffeine, ehcache, guava, ignite, infinispan, gemfire, memorydb, upstash, redis sentinel cluster',
  ],
  [{ kind: 'redis', ...HEAD_ONLY }, 'l1, l2, l3, in process, in memory, local memory'],
  [
    { kind: 'postgres', ...GENERIC },
    'database, db, sql, store, dbs, data store, rdbms, persistence, data layer, oltp, operation log, transaction log, write ahead log, audit log, read model, write model, materialized view, outbox table, outbox event, outbox message, system of record',
  ],
  [
    { kind: 'postgres' },
    'relational database, postgres, postgresql, mysql, rds, aurora, mariadb, oracle, mongodb, mongo, document db, spanner, cockroachdb, tidb, yugabytedb, vitess, citus, pg, psql, sql server, mssql, cloud sql, azure sql, supabase, pgvector, postgis, alloydb, planetscale, neon, percona, galera, patroni, db2, h2, couchdb, couchbase, sqlite, cockroach, yugabyte, neo4j, neptune, graph db, graph database, clickhouse, druid, pinot, bigquery, redshift, snowflake, warehouse, hive, olap, influxdb, timescaledb, tsdb, time series db, time series database, rocksdb, leveldb, duckdb, synapse, teradata, vertica, greenplum, starrocks, doris, timestream, questdb, victoria metrics, opentsdb, janusgraph, dgraph, arangodb, tigergraph, foundationdb, tikv, singlestore, event store db, rethinkdb, ravendb, dwh',
  ],
  [
    { kind: 'postgres', ...HEAD_ONLY },
    'table, shard, replica, slave, primary, master, standby, ledger, metadata, data, repository, outbox, projection, dataset',
  ],
  [
    { kind: 'dynamodb' },
    'dynamodb, dynamodb table, dynamo, nosql, key value store, cosmos, cosmos db, firestore, aerospike, nosql db, nosql database, kv store, kv, table storage, firebase realtime database, cloud datastore',
  ],
  [
    { kind: 'cassandra' },
    'cassandra, wide-column store, cassandra cluster, scylladb, scylla, keyspaces, riak, wide column, wide column database, wide column db, apache cassandra, amazon keyspaces, datastax, astra db, column family store, hbase, bigtable',
  ],
  [
    { kind: 'opensearch' },
    'search cluster, elasticsearch, opensearch, solr, search index, search engine, inverted index, elastic, solrcloud, apache solr, amazon opensearch, opensearch service, lucene, full text search, vespa, algolia, quickwit, meilisearch, typesense, pinecone, milvus, qdrant, weaviate, chroma, chromadb, faiss, vector db, vector database, vector store, vector index, cognitive search, ai search, cloudsearch, kendra, sphinx, manticore, lancedb',
  ],
  [{ kind: 'opensearch', ...HEAD_ONLY }, 'index, es'],
  [
    { kind: 's3' },
    's3, s3 bucket, iceberg, delta lake, hudi, cloud storage, azure blob, adls, supabase storage, firebase storage, gcs, minio, r2, oss, ceph, hdfs, gfs, nfs, efs, glacier, file system, disk, volume, seaweedfs, glusterfs, fsx, ebs, nas, backblaze, cloudinary, ipfs',
  ],
  [
    { kind: 's3', ...GENERIC },
    'blob, blob store, object store, object storage, bucket, storage, blob storage, file store, media store, lake, data lake, cdn origin, model registry, model store, artifact store, image store, video store, photo store, chunk store, lakehouse',
  ],
  [{ kind: 's3', ...HEAD_ONLY }, 'file, asset, archive, backup, manifest'],
  [
    { kind: 'queue', ...GENERIC },
    'queue, message queue, mq, topic, pub sub, event bus, message bus, bus, broker, message broker, messaging system, url frontier, exchange',
  ],
  [
    { kind: 'queue' },
    'sqs queue, sqs, rabbitmq, task queue, pub/sub topic, sns, sns topic, publish subscribe, eventbridge, event grid, fanout exchange, nats, rabbit, activemq, rocketmq, bullmq, service bus, cloud tasks, amqp, amazon mq, ibm mq, artemis, zeromq, nsq, beanstalkd, queue storage, mqtt, mqtt broker, iot core, redis pub sub, iot hub, emqx, mosquitto, dlq, dlx, dead letter, dead letter queue, dead letter topic',
  ],
  [{ kind: 'stream', ...HEAD_ONLY }, 'stream'],
  [
    { kind: 'stream' },
    'kinesis stream, kinesis, event hub, kafka, kafka cluster, apache kafka, kafka topic, kafka broker, kafka queue, msk, confluent, redpanda, pulsar, redis stream, jetstream, dynamodb stream, firehose',
  ],
  [{ kind: 'stream', ...GENERIC }, 'event stream, event log, commit log, event streaming'],
  [
    { kind: 'external' },
    'external, payment provider, stripe, email provider, paypal, adyen, razorpay, visa, twilio, sendgrid, mailgun, mailchimp, ses, smtp, gmail, fcm, apns, firebase, slack, github, google map, openai, anthropic, claude, gemini, bedrock, auth0, okta, cognito, clerk, salesforce, shopify, whatsapp, WhatsApp, WhatsApp api, telegram, smtp relay, plaid, mapbox, braintree, klarna, alipay, wechat pay, mercado pago, mastercard, postmark, vonage, onesignal, discord, hubspot, zendesk, jira, docusign, entra id, azure ad, google oauth, recaptcha, mistral, cohere, groq, deepseek, hugging face',
  ],
  [
    { kind: 'external', ...GENERIC },
    'third party, external api, external service, third party api, third party service, 3rd party, 3rd party api, psp, provider, 3rd party service, stock exchange, external system, payment gateway, payment processor, sms gateway, email gateway, card network',
  ],
  [{ kind: 'external', ...HEAD_ONLY }, 'partner, bank, vendor, email, sms, llm, llm api'],
];

/** Splits text such as `OrdersDB (Postgres)` into lowercase words without their plural endings. */
const splitIntoSingularWords = (text: string): string[] =>
  text
    .replace(/(\p{Ll}|\d)(\p{Lu})/gu, '$1 $2')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase()
    .replace(/(\p{L}{2,}[^s\s])s\b/gu, '$1')
    .split(' ');

/** The keys have no spaces, so that `MySQL`, `my-sql` and `mysql` are the same term. */
const TERMS: ReadonlyMap<string, Term> = new Map(
  TERM_LISTS.flatMap(([term, list]) =>
    list.split(', ').map((phrase) => [splitIntoSingularWords(phrase).join(''), term] as const),
  ),
);
const MAX_TERM_WORDS = 4;

/** The most common words of diagrams in Chinese, Spanish and Portuguese. */
const TRANSLATIONS: readonly (readonly [RegExp, string])[] = [
  [/负载均衡器?|balancead?or(?: de carga)?/gi, 'load balancer'],
  [/数据库|[主从]库|ban[ck]o de dados|base de da[td]os/gi, 'database'],
  [/客户端|移动端|浏览器|\bclientes?\b|navegador/gi, 'client'],
  [/用户|usu[aá]rios?/gi, 'user'],
  [/网关/g, 'gateway'],
  [/缓存|caché/gi, 'cache'],
  [/队列|\b(?:fila|cola)\b/gi, 'queue'],
  [/存储/g, 'storage'],
  [/消费者/g, 'consumer'],
  [/监控|monitor(?:amento|eo)/gi, 'monitoring'],
  [/前端/g, 'frontend'],
  [/服务器?|servi(?:ço|cio|dor)/gi, 'service'],
];

/** Words that follow the head noun without changing what the box is, as in `Redis Cluster 2`. */
const TRAILING_WORD =
  /^(?:\d+|[a-z]|v\d+|az\d?|cluster|pool|fleet|farm|group|layer|tier|node|instance|pod|container|host|vm|set|system|stack|platform)$/;
/** Nouns for something that does work, as in `Cache Warmer`. */
const ACTIVITY_NOUN = /^(?!order$|folder$|counter$|number$|buffer$)[a-z]{3,}(?:er|or)$/;

const ACTIVITY: Term = { kind: 'service', ...HEAD_ONLY };

interface TermMatch {
  readonly term: Term;
  readonly start: number;
}

function findTermEndingAt(words: readonly string[], end: number): TermMatch | undefined {
  for (let start = Math.max(0, end - MAX_TERM_WORDS); start < end; start++) {
    const phrase = words.slice(start, end).join('');
    // A number that is attached to a word, as in `db2`, may be part of a product's name or count copies.
    const isNumbered = /^\p{L}{2,}\d+$/u.test(words[end - 1] ?? '');
    for (const candidate of isNumbered ? [phrase, phrase.replace(/\d+$/, '')] : [phrase]) {
      const term = TERMS.get(candidate);
      if (term) return { term, start };
    }
  }
  return undefined;
}

/** Checks whether a word only says how something is deployed or reached, as in `Redis Server` or `Stripe API`. */
function isWrapperOf(word: string, { role, isGeneric, isHeadOnly }: Term): boolean {
  if (role === 'operations') return /^(?:service|server|pipeline|dashboard|ui)$/.test(word);
  if (isHeadOnly || !/^(?:server|service|api)$/.test(word)) return false;
  return !isGeneric || word === 'server' || role === 'worker';
}

/** Returns the term of a phrase's head noun, which English puts last: `User DB` is a database. */
function recognizeHeadNoun(phrase: string): Term | undefined {
  const words = splitIntoSingularWords(phrase);
  let isHead = true;
  for (let end = words.length; end > 0; end--) {
    const word = words[end - 1] ?? '';
    const match = findTermEndingAt(words, end);
    if (match && (isHead || !match.term.isHeadOnly)) {
      const { term, start } = match;
      const before = findTermEndingAt(words, start)?.term;
      // `Backend Replicas` are copies of a service, and `Debezium MySQL` is the connector and not the database.
      if (
        before &&
        (word === 'replica' || (before.role === 'worker' && !before.isGeneric && !term.isGeneric))
      )
        return before;
      // `Postgres users` is a table, whereas `S3 uploaders` and `Kafka users` are callers.
      const isTable = /\b(?:user|customer|member)s\s*$/i.test(phrase) && before && !before.isGeneric;
      if (isTable && (before.kind === 'redis' || STORED_CONTENT[before.kind] === 'data')) return before;
      return start === end - 1 && before && isWrapperOf(word, before)
        ? before
        : refineTerm(term, recognizeProduct(words.slice(0, start)));
    }
    if (TRAILING_WORD.test(word)) continue;
    if (isHead && ACTIVITY_NOUN.test(word)) return ACTIVITY;
    isHead = false;
  }
  return undefined;
}

function recognizeProduct(words: readonly string[]): Term | undefined {
  return words
    .map((_, index) => findTermEndingAt(words, index + 1)?.term)
    .find((term) => term && !term.isGeneric);
}

/** Returns the first product that a text mentions. */
export const findProductTerm = (text: string): Term | undefined =>
  recognizeProduct(splitIntoSingularWords(text));

const STORED_CONTENT: Readonly<Partial<Record<BoxKind, 'data' | 'messages'>>> = {
  postgres: 'data',
  dynamodb: 'data',
  cassandra: 'data',
  opensearch: 'data',
  s3: 'data',
  queue: 'messages',
  stream: 'messages',
};

export const isStorage = (term: Term | undefined): boolean =>
  term !== undefined && (term.kind === 'redis' || STORED_CONTENT[term.kind] !== undefined);

/** Lets a product settle a category: a `Message Store` on Cassandra is Cassandra, but a service that uses it is not. */
export function refineTerm(term: Term, product: Term | undefined): Term {
  if (product === undefined || !term.isGeneric) return term;
  const [category, specific] = [STORED_CONTENT[term.kind], STORED_CONTENT[product.kind]];
  const isSameFamily =
    (category !== undefined && category === specific) ||
    (category === 'data' && product.kind === 'redis') ||
    (category === 'data' && term.isHeadOnly && specific === 'messages') ||
    (term.kind === 'infrastructure' && term.isHeadOnly && product.kind === 'cdn') ||
    (term.kind === 'stream' && product.role === 'processor');
  return isSameFamily ? product : term;
}

/**
 * Recognizes what a name refers to.
 *
 * @example
 * recognizeTerm('User Service')?.kind; // service
 * recognizeTerm('PostgreSQL - Users')?.kind; // postgres
 */
export function recognizeTerm(name: string): Term | undefined {
  const english = TRANSLATIONS.reduce((text, [foreign, word]) => text.replace(foreign, ` ${word} `), name);
  // In `API Gateway / Load Balancer` or `Cache for sessions`, the first part that means something counts.
  const terms = english
    .replace(/\b(pub|ci|request|ids)\s*\/\s*(sub|cd|response|ips)\b/gi, '$1 $2')
    // A firewall is a feature of whatever shares its box.
    .replace(/\bwaf\s*[/+&]|[/+&]\s*waf\b/i, '')
    .split(/[/+&,:·(（]|\s(?:[-–—]|for|of|with|on|and|or)\s/i)
    .flatMap((part) => recognizeHeadNoun(part) ?? []);
  const term =
    terms.find(({ isHeadOnly }) => !isHeadOnly) ?? terms.find((one) => one !== ACTIVITY) ?? terms[0];
  return (
    term &&
    refineTerm(
      term,
      terms.find(({ isGeneric }) => !isGeneric),
    )
  );
}
