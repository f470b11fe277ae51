/** The published limits of Amazon CloudFront for pay-as-you-go distributions. */
import { type AwsPublishedValue, defineAwsPublishedValue } from './constant.ts';

const citeSdkPage = (source: string, page: string) => ({
  source: `AWS SDK for Kotlin, CloudFront: ${source}`,
  url: `https://docs.aws.amazon.com/sdk-for-kotlin/api/latest/cloudfront/aws.sdk.kotlin.services.cloudfront.model/${page}.html`,
  accessedOn: '2026-12',
});

export const CLOUDFRONT_LIMITS = {
  responseTimeout: defineAwsPublishedValue(
    30_000,
    'ms',
    'default origin response timeout, configurable up to 120 s',
    citeSdkPage('originReadTimeout', '-s3-origin-config/origin-read-timeout'),
  ),
  connectTimeout: defineAwsPublishedValue(
    10_000,
    'ms',
    'origin connection timeout',
    citeSdkPage('connectionTimeout', '-origin/-builder/connection-timeout'),
  ),
  connectAttempts: defineAwsPublishedValue(3, 'tries', 'number of attempts to connect to the origin', {
    source: 'AWS CDK, HttpOriginProps: connectionAttempts',
    url: 'https://docs.aws.amazon.com/cdk/api/v2/docs/aws-cdk-lib.aws_cloudfront_origins.HttpOriginProps.html',
    accessedOn: '2026-12',
  }),
} as const satisfies Record<string, AwsPublishedValue>;
