/** The network parameters that scenarios share, so that a name has the same meaning and range in all of them. */
import { distributionParam, numberParam } from './params.ts';
import type { NetworkConfig } from './scenario.ts';

/**
 * Defines the one-way latency of a message.
 * @param defaultMs A distribution in ms, such as `uniform:5:15`.
 */
export const latencyParam = (defaultMs: string, description = 'one-way network latency') =>
  distributionParam({ description, default: defaultMs });

/** Defines a parameter between 0 and 1. */
export const fractionParam = (description: string, defaultValue = 0) =>
  numberParam({ description, default: defaultValue, min: 0, max: 1, unit: 'share' });

export const LOSS_PARAM = fractionParam('fraction of messages that are lost');
export const DUPLICATE_PARAM = fractionParam('fraction of messages that are delivered twice');

/**
 * Defines `latency`, `loss` and `duplicate`. A scenario that needs only some of them uses the definitions above.
 * @example
 * const params = { ...createNetworkParams({ latency: 'uniform:5:15' }), nodes: nodesParam };
 */
export const createNetworkParams = ({ latency }: { readonly latency: string }) => ({
  latency: latencyParam(latency),
  loss: LOSS_PARAM,
  duplicate: DUPLICATE_PARAM,
});

/** Builds a scenario's `network` from whichever of `latency`, `loss` and `duplicate` it has as parameters. */
export const getNetworkConfig = ({
  latency,
  loss,
  duplicate,
}: Pick<NetworkConfig, 'latency' | 'loss' | 'duplicate'>): NetworkConfig => ({ latency, loss, duplicate });
