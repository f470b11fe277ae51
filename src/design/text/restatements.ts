/** Recognizes remarks that only restate what the simulation does anyway, so that ignoring them changes nothing. */
import type { DesignComponent } from '../model/design.ts';
import type { ComponentKindId } from '../model/kinds/index.ts';

const NO_AUTOSCALING =
  /^(?:(?:there is )?(?:no|without) auto-?scal(?:ing|er)|auto-?scaling:? (?:is )?(?:off|disabled|none)|(?:fixed|static) (?:size|fleet|capacity))$/i;
const PRIORITY_ORDER =
  /^(?:(?:(?:serves?|handles?|processes|runs?) )?high(?:er|est)?[ -]priority(?: requests| traffic)?(?: (?:is |are )?served| go(?:es)?)? first|priority (?:queue(?:ing|s)?|scheduling))$/i;
const ONE_PER_PARTITION =
  /^(?:one|1)(?: (?:consumer|task|worker|instance))? (?:per|for each) (?:partition|shard)$/i;
const INSTANCE_COUNT = /^[\d,]+ (?:consumers|tasks|workers|instances)\b|^parallelism/i;
const QUERY_FAN_OUT =
  /^(?:(?:each|every|a) )?(?:[\w-]+ )?(?:quer(?:y|ies)|search(?:es)?) (?:fans? out to|hits?|go(?:es)? to|touch(?:es)?|scatters? to) (?:all|every)(?: (\d+))? shards?$/i;
/** The default behavior of each kind, in the words that people use for it. */
const DEFAULT_BEHAVIOR: Partial<Record<ComponentKindId, RegExp>> = {
  client:
    /^(?:steady|constant|flat)(?: load| traffic| rate)?$|^(?:open[ -]loop|poisson(?: arrivals)?|no spikes?)$/i,
  balancer: /^(?:cross[ -]zone(?: load balancing)?|no sticky sessions|sticky sessions (?:off|disabled))$/i,
  database: /^(?:indexed(?: (?:on|by) \w+)?|index on \w+|ACID)$/i,
};
const TOPIC_DELIVERY =
  /^(?:every|each|all) (?:subscriber|queue)s? (?:gets?|receives?) (?:a copy of )?(?:every|each|all) \w+$/i;

/** @param phrases All the phrases on the component's line. */
export const isRestatedBehavior = (
  phrase: string,
  kind: ComponentKindId,
  phrases: readonly string[],
): boolean =>
  DEFAULT_BEHAVIOR[kind]?.test(phrase) === true ||
  (NO_AUTOSCALING.test(phrase) && kind !== 'dynamodb') ||
  (PRIORITY_ORDER.test(phrase) && ['service', 'gateway', 'database'].includes(kind)) ||
  (QUERY_FAN_OUT.test(phrase) && kind === 'search') ||
  // Without a count, this phrase would be what says how many consumers there are.
  (ONE_PER_PARTITION.test(phrase) &&
    ['service', 'processor'].includes(kind) &&
    phrases.some((other) => INSTANCE_COUNT.test(other)));

/** Checks whether a line of its own says something that is already true of these components. */
export function isRestatedLine(line: string, components: readonly DesignComponent[]): boolean {
  const text = line.replace(/^[-*•]\s+|\.$/g, '');
  const fanOut = QUERY_FAN_OUT.exec(text);
  if (fanOut) {
    const sharded = components.filter(({ settings }) => Number(settings.shards) > 1);
    return (
      sharded.length > 0 &&
      sharded.every(
        ({ kind, settings }) => kind === 'search' && Number(fanOut[1] ?? settings.shards) === settings.shards,
      )
    );
  }
  if (NO_AUTOSCALING.test(text)) return components.every(({ settings }) => !settings.upTo);
  if (PRIORITY_ORDER.test(text)) return components.some(({ settings }) => settings.priority);
  return TOPIC_DELIVERY.test(text) && components.some(({ kind }) => kind === 'topic');
}
