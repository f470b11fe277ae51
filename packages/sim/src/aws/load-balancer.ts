/** The published limits of the Application Load Balancer. */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/elasticloadbalancing/latest/application',
  '2026-12',
);
const CHECKS = guide(
  'Health checks for Application Load Balancer target groups',
  'target-group-health-checks',
);

export const LOAD_BALANCER_LIMITS = {
  idleTimeout: defineAwsPublishedValue(
    60_000,
    'ms',
    'idle timeout for connections; the application’s keep-alive timeout should be longer',
    guide('Edit attributes for your Application Load Balancer', 'edit-load-balancer-attributes'),
  ),
  checkInterval: defineAwsPublishedValue(
    30_000,
    'ms',
    'interval between health checks of an instance',
    CHECKS,
  ),
  unhealthyAfter: defineAwsPublishedValue(
    2,
    'checks',
    'consecutive failed health checks before an instance is taken out of service',
    CHECKS,
  ),
  healthyAfter: defineAwsPublishedValue(
    5,
    'checks',
    'consecutive successful health checks before an instance returns to service',
    CHECKS,
  ),
} as const satisfies Record<string, AwsPublishedValue>;
