/** Estimates the traffic that reaches each component on a normal day, without simulating it. */

import type { Design, DesignCall, DesignComponent } from '../model/design.ts';
import client, { getClientSettings } from '../model/kinds/client.ts';
import type { UsualRequestsPerSecond } from '../model/mechanisms/station.ts';
import { listRequestCalls } from '../model/pushes.ts';

const NO_TRAFFIC: UsualRequestsPerSecond = { reads: 0, writes: 0, unclassified: 0 };
const ROUTER_KINDS = ['balancer', 'gateway', 'dns'];

/**
 * Returns the rate at a component if nothing upstream is overloaded. It includes a daily peak but no spike or ramp.
 * Retries and calls that close a cycle are left out.
 */
export function estimateUsualTraffic(design: Design, name: string): UsualRequestsPerSecond {
  const calls = listRequestCalls(design);
  const byName = new Map(design.components.map((component) => [component.name, component]));
  const known = new Map<string, UsualRequestsPerSecond>();
  const getCallsPerRequest = (call: DesignCall, isRead: boolean): number => {
    const siblings = calls.filter(({ from }) => from === call.from);
    const routes = siblings.filter(
      ({ runsBeforeRouting, operation }) => !runsBeforeRouting && operation === call.operation,
    );
    const isRoute = ROUTER_KINDS.includes(byName.get(call.from)?.kind ?? '') && !call.runsBeforeRouting;
    const total = isRoute
      ? Math.max(
          1,
          routes.reduce((sum, { share }) => sum + share, 0),
        )
      : 1;
    const caches = [call.from, ...(call.onMiss ? siblings.map(({ to }) => to) : [])];
    const hitRate = caches.map((one) => byName.get(one)?.settings.hitRate).find((hits) => hits !== undefined);
    return (call.share / total) * call.times * (isRead ? 1 - Number(hitRate ?? 0) : 1);
  };
  const estimate = (component: DesignComponent | undefined): UsualRequestsPerSecond => {
    if (component === undefined) return NO_TRAFFIC;
    if (component.kind === 'client') return getClientTraffic(component);
    const earlier = known.get(component.name);
    if (earlier !== undefined) return earlier;
    const total = { ...NO_TRAFFIC };
    known.set(component.name, NO_TRAFFIC);
    for (const call of calls.filter(({ to }) => to === component.name)) {
      const { reads, writes, unclassified } = estimate(byName.get(call.from));
      if (call.operation !== 'writes') total.reads += reads * getCallsPerRequest(call, true);
      if (call.operation !== 'reads') total.writes += writes * getCallsPerRequest(call, false);
      total[call.operation ?? 'unclassified'] += unclassified * getCallsPerRequest(call, true);
    }
    known.set(component.name, total);
    return total;
  };
  return estimate(byName.get(name));
}

function getClientTraffic(component: DesignComponent): UsualRequestsPerSecond {
  const { workload } = client.station(getClientSettings(component));
  if (workload === undefined) return NO_TRAFFIC;
  const { arrivals, readShare, schedule } = workload;
  const rate = arrivals.rate * (schedule?.getMeanFactor(0, 1) ?? 1);
  return readShare === undefined
    ? { ...NO_TRAFFIC, unclassified: rate }
    : { reads: rate * readShare, writes: rate * (1 - readShare), unclassified: 0 };
}
