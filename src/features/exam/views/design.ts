import { getCatalog, VCPUS } from '@quorum/judge/catalog';
import { type AwsPriceId, estimateMonthlyCost, HOURS_PER_MONTH } from '@quorum/sim/aws/cost';
import { formatDollars, formatThousands } from '@quorum/util';

const formatPrice = (price: AwsPriceId, quantity: number): string =>
  formatDollars(estimateMonthlyCost([{ component: '', price, quantity }]).dollars);

/** Returns the part of the judge's catalog that most designs need, so that a candidate can size one from the task alone. */
export function listCatalogFigures(): string[] {
  const catalog = getCatalog();
  return [
    `A service instance has ${VCPUS.service} vCPUs and costs ${formatPrice('ec2.m7g.vcpu', VCPUS.service * HOURS_PER_MONTH)} per month. Each run of a flow takes ${catalog.serviceRunCpuMs} ms of CPU time, besides its calls.`,
    `A PostgreSQL vCPU costs ${formatPrice('rds.postgresql.m6g.vcpu', HOURS_PER_MONTH)} per month, and as much again in each standby or replica. A query takes ${catalog.postgresReadCpuMs} ms of CPU time, and a write ${catalog.postgresWriteCpuMs} ms. A commit keeps its rows locked for ${catalog.postgresCommitMs} ms.`,
    `DynamoDB charges ${formatPrice('dynamodb.writes', 1e9)} per billion writes and ${formatPrice('dynamodb.reads', 1e9)} per billion reads. One partition key takes ${formatThousands(catalog.dynamodbKeyWriteUnits)} writes and ${formatThousands(catalog.dynamodbKeyReadUnits)} reads per second. In a transaction, each counts twice. A read without \`consistent\` counts half, and can be stale.`,
    `A Redis node has one thread, and takes ${catalog.redisCommandCpuMs} ms per command. A \`local\` cache is free, but the judge assumes that it has ${catalog.localCopies} copies, each of which misses separately.`,
    'The judge’s catalog in Quorum’s documentation has the other components.',
  ];
}
