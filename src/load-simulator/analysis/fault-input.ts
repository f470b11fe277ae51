import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import type { Design, DesignComponent, DesignFault } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { listFailureDomains } from '../model/regions.ts';
import { formatZoneOrRegion } from '../model/wording.ts';
import { MAX_FAULT_SECONDS } from '../text/stated-faults.ts';
import { DESIGN_FAULT_TYPES } from './fault-types.ts';
import { chooseSimulationSeconds } from './trial.ts';

/**
 * Parses a fault such as `slow:bank` or `traffic::30`, which gives its type, its component and its seconds. It
 * starts a third of the way into the run, and lasts for another third unless the seconds are given.
 *
 * @throws InvalidInputError if the component does not exist or the fault does not apply to it.
 */
export function parseDesignFault(design: Design, text: string): DesignFault {
  const [faultType = '', componentName = '', duration = ''] = text.split(':');
  const thirdMs = Math.round(chooseSimulationSeconds(design, []) / 3) * 1000;
  return {
    atMs: thirdMs,
    durationMs: duration === '' ? thirdMs : parseDurationMs(duration),
    effect: parseFaultEffect(design, faultType, componentName),
  };
}

function parseDurationMs(input: string): number {
  const seconds = Number(input.replace(/\s*s(?:ec(?:ond)?s?)?$/i, ''));
  if (seconds >= 1 && seconds <= MAX_FAULT_SECONDS) return Math.round(seconds * 1000);
  throw new InvalidInputError(
    `The duration must be between 1 and ${MAX_FAULT_SECONDS} seconds, but you entered \`${input.slice(0, 40)}\`.`,
  );
}

/** A component without a zone is spread over all zones, with its first instance in the first zone. */
function resolveZone(design: Design, input: string, component: DesignComponent | undefined): string {
  const zones = listFailureDomains(design);
  if (component !== undefined || input === '') return component?.zone ?? getElementOrThrow(zones, 0);
  const match = zones.find((zone) =>
    ` ${formatZoneOrRegion(zone)}`.toLowerCase().endsWith(` ${input.toLowerCase()}`),
  );
  if (match !== undefined) return match;
  throw new InvalidInputError(
    `Choose a zone or name a component in it. The zones are: ${zones.map(formatZoneOrRegion).join(', ')}.`,
  );
}

function parseFaultEffect(design: Design, faultType: string, componentName: string): DesignFault['effect'] {
  const type = DESIGN_FAULT_TYPES.find((one) => one === faultType);
  if (type === undefined)
    throw new InvalidInputError(
      `Unknown fault. Choose one of these: ${DESIGN_FAULT_TYPES.map((one) => `\`${one}\``).join(', ')}.`,
    );
  if (type === 'traffic') return { kind: 'traffic', factor: 10 };
  const component = design.components.find((c) => c.name.toLowerCase() === componentName.toLowerCase());
  if (type === 'lose-zone') return { kind: 'lose-zone', zone: resolveZone(design, componentName, component) };
  if (component === undefined || component.kind === 'client')
    throw new InvalidInputError(
      `Choose a component for this fault: ${design.components
        .filter((c) => c.kind !== 'client')
        .map((c) => `\`${c.name}\``)
        .join(', ')}.`,
    );
  const { name, kind } = component;
  const requireKind = (requiredKind: string, kindLabel: string) => {
    if (kind !== requiredKind)
      throw new InvalidInputError(
        `\`${name}\` is not a ${kindLabel}. Choose a ${kindLabel} or a different fault.`,
      );
  };
  switch (type) {
    case 'kill':
      return { kind: 'kill', component: name };
    case 'kill-one':
      return { kind: 'kill', component: name, instances: 1 };
    case 'slow':
      return { kind: 'slow', component: name, factor: 10 };
    case 'errors':
      return { kind: 'errors', component: name, share: 0.5 };
    case 'cold-cache':
      requireKind('cache', 'cache');
      return { kind: 'cold-cache', component: name };
    case 'poison':
      if (componentKinds[kind].stores !== 'messages') requireKind('queue', 'queue');
      return { kind: 'poison', component: name };
  }
}
