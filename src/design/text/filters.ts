/** Tells the checks that a gateway makes on every request from the routes that it chooses between. */
import type { DesignCall, DesignComponent } from '../model/design.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { normalizeToLowercaseWords } from './names.ts';
import type { DesignDiagnostic } from './remark.ts';

const ROUTER_KINDS: ReadonlySet<ComponentKindId> = new Set(['gateway', 'balancer', 'limiter']);
const FILTER_NAME =
  /\b(?:o?auth[nz2]?|authenticat\w+|authori[sz]\w+|identity|idp|iam|sso|oidc|jwt|cognito|keycloak|okta|auth0|rate ?limit\w*|throttl\w+|waf|rbac|acl|access control|service (?:discovery|registry))\b/;
const FILTER_LABEL =
  /\b(?:authenticat\w+|authori[sz]\w+|rate ?limit\w*|(?:check|verif|validat)\w* (?:\w+ )?(?:auth|token|jwt|session|key|quota|limit|permission)s?|(?:auth|token|jwt|session|quota) (?:check|validation|verification))\b/;
/** A label such as `/auth/*` or `POST /login` names a route, even if it leads to the auth service. */
const ROUTE_LABEL = /(?:^|\s)\/\w|^(?:log ?in|sign ?(?:in|up)|register)\b/i;

/**
 * Marks the calls that a gateway, load balancer or rate limiter evidently makes on every request before it
 * routes: those to an auth service, to a rate limiter, or to a cache or database drawn beside services. A call
 * with a percentage or a request class stays a route, and so do all calls if no other route would remain.
 *
 * @returns The calls in the same order, with `isFilter` set where it was inferred, and a remark for each.
 */
export function inferFilterCalls(
  components: readonly Pick<DesignComponent, 'name' | 'kind'>[],
  calls: readonly DesignCall[],
): { readonly calls: readonly DesignCall[]; readonly remarks: readonly DesignDiagnostic[] } {
  const kinds = new Map(components.map(({ name, kind }) => [name, kind]));
  const getKind = (name: string) => kinds.get(name) ?? 'service';
  // A bucket or a search index beside services usually serves requests of its own, so it is a route.
  const isLookupStore = (name: string) =>
    getKind(name) === 'cache' ||
    (componentKinds[getKind(name)].stores === 'data' && !['s3', 'search'].includes(getKind(name)));
  const forwardsRequests = (name: string) =>
    calls.some(({ from, to }) => from === name && !isLookupStore(to));
  const looksLikeFilter = ({ to, label, share, onMiss, operation }: DesignCall): boolean => {
    if (share < 1 || onMiss || operation !== undefined || ROUTE_LABEL.test(label)) return false;
    if (isLookupStore(to) || getKind(to) === 'limiter') return !forwardsRequests(to);
    return (
      FILTER_NAME.test(normalizeToLowercaseWords(to)) || FILTER_LABEL.test(normalizeToLowercaseWords(label))
    );
  };
  const candidates = calls.filter(
    (call) => ROUTER_KINDS.has(getKind(call.from)) && !call.isFilter && getKind(call.to) !== 'client',
  );
  const hasRoute = (router: string) =>
    candidates.some((call) => call.from === router && !looksLikeFilter(call) && !isLookupStore(call.to));
  const filters = candidates.filter((call) => looksLikeFilter(call) && hasRoute(call.from));
  return {
    calls: calls.map((call) => (filters.includes(call) ? { ...call, isFilter: true } : call)),
    remarks: filters.map(({ from, to, line = 1 }) => ({
      line,
      kind: 'assumed',
      words: `\`${from}\` is assumed to call \`${to}\` on every request, before routing it. If it is one of the routes, give it a percentage, as in \`${from} -> ${to}: 10%\`.`,
    })),
  };
}
