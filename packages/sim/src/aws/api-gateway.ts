/** The published limits of Amazon API Gateway. */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/apigateway/latest/developerguide',
  '2026-12',
);
const QUOTAS = guide('Amazon API Gateway quotas', 'limits');

export const API_GATEWAY_LIMITS = {
  rate: defineAwsPublishedValue(
    10_000,
    'requests per second',
    'request rate across all of an account’s APIs in a Region (2,500 in some newer Regions); excess requests get 429 Too Many Requests',
    QUOTAS,
  ),
  burst: defineAwsPublishedValue(5000, 'requests', 'burst size of the token bucket, which AWS sets', QUOTAS),
  restTimeout: defineAwsPublishedValue(
    29_000,
    'ms',
    'maximum integration timeout for a REST API; Regional and private APIs can request more in exchange for lower throughput',
    {
      source: 'Amazon API Gateway integration timeout limit increase beyond 29 seconds',
      url: 'https://aws.amazon.com/about-aws/whats-new/2024/06/amazon-api-gateway-integration-timeout-limit-29-seconds/',
      accessedOn: '2026-12',
    },
  ),
  httpTimeout: defineAwsPublishedValue(30_000, 'ms', 'maximum integration timeout for an HTTP API', {
    source: 'AWS::ApiGatewayV2::ApiGatewayManagedOverrides IntegrationOverrides (TimeoutInMillis)',
    url: 'https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-properties-apigatewayv2-apigatewaymanagedoverrides-integrationoverrides.html',
    accessedOn: '2026-12',
  }),
} as const satisfies Record<string, AwsPublishedValue>;
