/** Maps the service names used in problem files to AWS limits, which are defined in `src/sim/aws`. */
import { API_GATEWAY_LIMITS } from '../../sim/aws/api-gateway.ts';
import { CLOUDFRONT_LIMITS } from '../../sim/aws/cloudfront.ts';
import type { AwsPublishedValue } from '../../sim/aws/constant.ts';
import { DYNAMODB_CAPACITY_LIMITS, DYNAMODB_REPLICATION_LIMITS } from '../../sim/aws/dynamodb.ts';
import { ELASTICACHE_LIMITS } from '../../sim/aws/elasticache.ts';
import { KINESIS_LIMITS } from '../../sim/aws/kinesis.ts';
import { LAMBDA_LIMITS } from '../../sim/aws/lambda.ts';
import { LOAD_BALANCER_LIMITS } from '../../sim/aws/load-balancer.ts';
import { RDS_LIMITS } from '../../sim/aws/rds.ts';
import { S3_LIMITS } from '../../sim/aws/s3.ts';
import { SQS_DEFAULTS, SQS_QUOTAS, SQS_VISIBILITY_AND_RECEIVE_LIMITS } from '../../sim/aws/sqs.ts';
import { EXPRESS_WORKFLOW_LIMITS, STANDARD_WORKFLOW_LIMITS } from '../../sim/aws/step-functions.ts';

interface AwsService {
  readonly title: string;
  readonly limits: Readonly<Record<string, AwsPublishedValue>>;
}

export const AWS_SERVICE_LIMITS: Readonly<Record<string, AwsService>> = {
  'api-gateway': { title: 'API Gateway', limits: API_GATEWAY_LIMITS },
  cloudfront: { title: 'CloudFront', limits: CLOUDFRONT_LIMITS },
  dynamodb: { title: 'DynamoDB', limits: { ...DYNAMODB_CAPACITY_LIMITS, ...DYNAMODB_REPLICATION_LIMITS } },
  elasticache: { title: 'ElastiCache', limits: ELASTICACHE_LIMITS },
  kinesis: { title: 'Kinesis Data Streams', limits: KINESIS_LIMITS },
  lambda: { title: 'Lambda', limits: LAMBDA_LIMITS },
  'load-balancer': { title: 'Application Load Balancer', limits: LOAD_BALANCER_LIMITS },
  rds: { title: 'RDS and Aurora', limits: RDS_LIMITS },
  s3: { title: 'S3', limits: S3_LIMITS },
  sqs: { title: 'SQS', limits: { ...SQS_VISIBILITY_AND_RECEIVE_LIMITS, ...SQS_QUOTAS, ...SQS_DEFAULTS } },
  'step-functions': { title: 'Step Functions', limits: STANDARD_WORKFLOW_LIMITS },
  'step-functions-express': { title: 'Step Functions Express', limits: EXPRESS_WORKFLOW_LIMITS },
};
