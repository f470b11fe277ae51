import type { Design, DesignCall } from './design.ts';

/** These kinds forward a client's requests, so whatever they send to a WebSocket gateway is inbound. */
const INBOUND_KINDS: ReadonlySet<string> = new Set(['client', 'dns', 'cdn', 'balancer', 'gateway']);

/**
 * Checks whether a call delivers a message to users instead of starting a new request. That is true of every
 * call to a client, and of a call from the backend to a WebSocket gateway that users also send requests to.
 */
export function isPushCall(
  { components, calls }: Pick<Design, 'components' | 'calls'>,
  call: DesignCall,
): boolean {
  const getKind = (name: string) => components.find((component) => component.name === name)?.kind ?? '';
  const isInbound = ({ from }: DesignCall) => INBOUND_KINDS.has(getKind(from));
  if (getKind(call.to) !== 'websocket') return getKind(call.to) === 'client';
  return !isInbound(call) && calls.some((other) => other.to === call.to && isInbound(other));
}

/** Lists the calls after which the callee goes on to make its own calls, which excludes pushes. */
export const listRequestCalls = (design: Pick<Design, 'components' | 'calls'>): readonly DesignCall[] =>
  design.calls.filter((call) => !isPushCall(design, call));
