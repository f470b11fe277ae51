/** The published limits of Amazon API Gateway. */
import { type AwsPublishedValue, defineAwsPublishedValue } from './constant.ts';

export const API_GATEWAY_LIMITS = {
  httpTimeout: defineAwsPublishedValue(30_000, 'ms', 'maximum integration timeout for an HTTP API', {
    source: 'AWS::ApiGatewayV2::ApiGatewayManagedOverrides IntegrationOverrides (TimeoutInMillis)',
    url: 'https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-properties-apigatewayv2-apigatewaymanagedoverrides-integrationoverrides.html',
    accessedOn: '2026-12',
  }),
} as const satisfies Record<string, AwsPublishedValue>;
