/** Moves what a component's line says about its calls onto those calls, and the other way around. */

import { formatDesignDuration } from '@quorum/util';
import {
  type DesignCall,
  type DesignComponent,
  type DesignDoubt,
  type DesignSettingValue,
  getMeanProcessingMs,
} from '../model/design.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { createDesignCall, parseCallSettingPhrase } from './call.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import { normalizeToLowercaseWords } from './kind-names.ts';
import { parseReplicaSource } from './labels.ts';
import { isValidSettingPhrase } from './phrases.ts';
import { rewriteSettingPhrase } from './rewrites.ts';

const CALLER_SETTINGS = ['retries', 'backoff', 'budget', 'breaker', 'failureThreshold', 'hedgeDelayMs'];

interface InheritedCallSetting {
  /** Whether the setting applies to the calls `from` the component or to those `to` it. */
  readonly end: 'from' | 'to';
  readonly setting: string;
  readonly value: DesignSettingValue;
}

/**
 * Reads a call setting on a component's line. A timeout limits the calls to the component. Retries and the like
 * belong to the calls that it makes or, if it makes none, to those that it receives.
 */
export function parseInheritedCallSetting(
  kind: ComponentKindId,
  phrase: string,
  { isCaller, isCallee }: { readonly isCaller: boolean; readonly isCallee: boolean },
): InheritedCallSetting | undefined {
  const definition = componentKinds[kind];
  if (definition.stores === 'messages' || !/time|deadline|retr|back|breaker|hedg/i.test(phrase))
    return undefined;
  if (isValidSettingPhrase(definition.settings, phrase) || rewriteSettingPhrase(definition, phrase))
    return undefined;
  const parsed = parseCallSettingPhrase(phrase);
  if (!('setting' in parsed) || !['timeout', ...CALLER_SETTINGS].includes(parsed.setting)) return undefined;
  const end = isCaller && parsed.setting !== 'timeout' ? 'from' : 'to';
  return end === 'from' || isCallee ? { end, setting: parsed.setting, value: parsed.value } : undefined;
}

/** Adds the replication that `replica of orders` implies, and drops fan-outs that a search cluster does itself. */
export function applyImpliedCalls(
  components: readonly DesignComponent[],
  written: readonly DesignCall[],
): {
  readonly calls: readonly DesignCall[];
  readonly diagnostics: readonly DesignDiagnostic[];
  readonly doubts: readonly DesignDoubt[];
} {
  const diagnostics: DesignDiagnostic[] = [];
  const doubts: DesignDoubt[] = [];
  const calls = written.map((call): DesignCall => {
    const callee = components.find(({ name }) => name === call.to);
    const isToEveryShard =
      call.toAllInstances || (call.isParallel && call.times > 1 && call.times === callee?.settings.shards);
    if (callee?.kind !== 'search' || !isToEveryShard || call.requiredResponses !== undefined) return call;
    const message = `\`${call.to}\` sends each query to all of its shards, so \`${call.from}\` makes one call.`;
    diagnostics.push({ line: call.line ?? 1, kind: 'assumed', message });
    const { toAllInstances: _, ...rest } = call;
    return { ...rest, times: 1, isParallel: false };
  });
  for (const { name, kind, notes = [], line } of components)
    for (const sourceName of notes.flatMap((note) => parseReplicaSource(note) ?? [])) {
      const source = components.find((one) => one.name.toLowerCase() === sourceName.toLowerCase());
      if (source?.kind !== kind || source.name === name || componentKinds[kind].stores !== 'data') {
        const reason = `\`${name}\` is a replica of \`${sourceName}\`, which is not another data store of its type`;
        doubts.push({ reason, components: [name] });
      } else if (!calls.some(({ from, to }) => from === source.name && to === name)) {
        calls.push(
          createDesignCall(
            {
              from: source.name,
              to: name,
              label: '',
              line: Math.max(line ?? 1, ...calls.map((call) => call.line ?? 1)),
            },
            { async: true },
          ),
        );
        diagnostics.push({
          line: line ?? 1,
          kind: 'assumed',
          message: `\`${source.name}\` replicates to \`${name}\` asynchronously.`,
        });
      }
    }
  return { calls, diagnostics, doubts };
}

/** An exponentially distributed job exceeds this multiple of its mean once in 22,000 times. */
const VISIBILITY_PER_JOB_TIME = 10;

/** Lengthens a default visibility timeout that would redeliver slow jobs, which its author never asked for. */
export function inferVisibilityTimeouts(
  written: readonly DesignComponent[],
  calls: readonly DesignCall[],
): { readonly components: readonly DesignComponent[]; readonly diagnostics: readonly DesignDiagnostic[] } {
  const diagnostics: DesignDiagnostic[] = [];
  const components = written.map((component) => {
    const { name, settings, defaultedSettings, line = 1 } = component;
    if (!defaultedSettings.includes('visibilityTimeout')) return component;
    const jobTimesMs = written
      .filter((consumer) => calls.some(({ from, to }) => from === name && to === consumer.name))
      .map(getMeanProcessingMs);
    const visibilityTimeout = Math.min(
      componentKinds.queue.settings.visibilityTimeout.param.max ?? 0,
      Math.ceil((VISIBILITY_PER_JOB_TIME * Math.max(0, ...jobTimesMs)) / 1000) * 1000,
    );
    if (visibilityTimeout <= Number(settings.visibilityTimeout)) return component;
    const message = `\`${name}\` is assumed to have \`visibility timeout ${formatDesignDuration(visibilityTimeout)}\`, because its jobs are slow.`;
    diagnostics.push({ line, kind: 'assumed', message });
    return {
      ...component,
      settings: { ...settings, visibilityTimeout },
      defaultedSettings: defaultedSettings.filter((key) => key !== 'visibilityTimeout'),
    };
  });
  return { components, diagnostics };
}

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
 * @returns The calls in the same order, with `runsBeforeRouting` set where it was inferred, and a diagnostic
 *   for each.
 */
export function inferFilterCalls(
  components: readonly Pick<DesignComponent, 'name' | 'kind'>[],
  calls: readonly DesignCall[],
): { readonly calls: readonly DesignCall[]; readonly diagnostics: readonly DesignDiagnostic[] } {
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
    (call) =>
      ROUTER_KINDS.has(getKind(call.from)) && !call.runsBeforeRouting && getKind(call.to) !== 'client',
  );
  const hasRoute = (router: string) =>
    candidates.some((call) => call.from === router && !looksLikeFilter(call) && !isLookupStore(call.to));
  const filters = candidates.filter((call) => looksLikeFilter(call) && hasRoute(call.from));
  return {
    calls: calls.map((call) => (filters.includes(call) ? { ...call, runsBeforeRouting: true } : call)),
    diagnostics: filters.map(({ from, to, line = 1 }) => ({
      line,
      kind: 'assumed',
      message: `\`${from}\` is assumed to call \`${to}\` on every request, before routing it. If it is one of the routes, give it a percentage, as in \`${from} -> ${to}: 10%\`.`,
    })),
  };
}
