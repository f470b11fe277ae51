import { getOrThrow } from '@quorum/util';
import type { Design, DesignComponent } from '../../model/design.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import { isCallImplicitlyAsync } from '../build.ts';
import { formatCallSettingPhrases } from '../call.ts';
import { formatComponentDefinition } from '../component.ts';
import { formatDesignTarget } from '../targets.ts';

/**
 * The design as a Mermaid flowchart that draws anywhere, and that `parse` reads as the same design: settings stand in the
 * boxes, targets in comments.
 */
export function formatDesignAsMermaid(design: Design): string {
  const { title, components, calls, targets } = design;
  const ids = idsOf(components);
  const id = (name: string) => getOrThrow(ids, name);
  return [
    '---',
    `title: ${JSON.stringify(title)}`,
    '---',
    'flowchart TB',
    ...components.map((c) => `  ${id(c.name)}${box(c)}`),
    ...groups(components).flatMap(([group, members]) => [
      `  subgraph ${JSON.stringify(group)}`,
      ...members.map((c) => `    ${id(c.name)}`),
      '  end',
    ]),
    ...calls.map((call) => {
      const implied = isCallImplicitlyAsync(call, components);
      const phrases = [
        call.label,
        ...formatCallSettingPhrases({ ...call, async: false }, { async: implied }),
      ].filter((s) => s !== '');
      const arrow = call.async && !implied ? '-.->' : '-->';
      return `  ${id(call.from)} ${arrow}${phrases.length === 0 ? '' : `|"${escaped(phrases.join(', '))}"|`} ${id(call.to)}`;
    }),
    ...targets.map((target) => `  %% ${formatDesignTarget(target)}`),
  ].join('\n');
}

const escaped = (text: string) => text.replaceAll('"', '#quot;').replaceAll('|', '/');

/** People are round, what keeps data is a cylinder, what keeps messages a pipe of two lines. */
function box(component: DesignComponent): string {
  const { kind, name } = component;
  const [open, close] =
    componentKinds[kind].stores === 'data'
      ? ['[(', ')]']
      : componentKinds[kind].stores === 'messages'
        ? ['[[', ']]']
        : 'requestRate' in componentKinds[kind].settings
          ? ['([', '])']
          : ['[', ']'];
  const text = `${name}<br>${formatComponentDefinition({ ...component, group: undefined })}`;
  return `${open}"${escaped(text)}"${close}`;
}

function groups(
  components: readonly DesignComponent[],
): readonly (readonly [string, readonly DesignComponent[]])[] {
  const names = new Set(components.flatMap((c) => (c.group === undefined ? [] : [c.group])));
  return [...names].map((name) => [name, components.filter((c) => c.group === name)]);
}

/** Words that mean something to Mermaid. */
const TAKEN = new Set([
  'end',
  'graph',
  'flowchart',
  'subgraph',
  'style',
  'class',
  'click',
  'default',
  'direction',
  'linkstyle',
  'classdef',
]);

function idsOf(components: readonly DesignComponent[]): ReadonlyMap<string, string> {
  const taken = new Set(TAKEN);
  return new Map(
    components.map(({ name }, i) => {
      const plain = name
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '_')
        .replace(/^_+|_+$/g, '');
      const id = /^[a-z]/.test(plain) && !taken.has(plain) ? plain : `part_${i + 1}`;
      taken.add(id);
      return [name, id];
    }),
  );
}
