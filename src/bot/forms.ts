/** A platform closes a form when it is handed in. One that was refused opens again, filled in as it was. */

import { createHash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import type { Peers } from '../chat/cluster.ts';
import {
  accountOf,
  type Block,
  buttons,
  code,
  deliveryKey,
  type Field,
  type Form,
  type Incoming,
  text,
} from '../chat/index.ts';
import type { Pressed } from './route.ts';

type Submit = Extract<Incoming, { readonly kind: 'submit' }>;

export interface Forms {
  /** that form opens in front of who pressed */
  opened(incoming: Incoming, form: Form): void;
  /** what somebody wrote into a form that was refused, and the way back to it; nothing after anything else */
  back(incoming: Incoming): readonly Block[];
  /** the form behind that button; undefined for anybody else, and after a restart */
  again(incoming: Pressed): Form | undefined;
}

/** Held for people to come back to, for an hour (ms). Nothing is written down: what somebody wrote is also told in words. */
const HELD = { max: 500, ttl: 3_600_000 };

/** A form opens at once, in whichever process the press reaches: so each holds them all. */
function held(topic: string, cluster: Peers) {
  const forms = new LRUCache<string, Form>(HELD);
  cluster.hear<[string, Form]>(topic, ([key, form]) => forms.set(key, form));
  return {
    get: (key: string) => forms.get(key),
    set(key: string, form: Form) {
      forms.set(key, form);
      void cluster.tell(topic, [key, form]);
    },
  };
}

export function createForms(cluster: Peers): Forms {
  const open = held('form opened', cluster);
  const refused = held('form refused', cluster);
  const key = ({ person }: Incoming, action: string) => `${accountOf(person)}:${action}`;
  return {
    opened(incoming, form) {
      open.set(key(incoming, form.action), form);
    },
    back(incoming) {
      if (incoming.kind !== 'submit') return [];
      const form = open.get(key(incoming, incoming.action));
      const words = written(incoming, form);
      if (form === undefined) return words;
      const action = `form:${createHash('sha256').update(deliveryKey(incoming)).digest('hex').slice(0, 24)}`;
      refused.set(key(incoming, action), {
        ...form,
        fields: form.fields.map((field) => filled(field, incoming)),
      });
      return [...words, buttons({ action, label: 'Back to the form', style: 'primary' })];
    },
    again: (incoming) => refused.get(key(incoming, incoming.action)),
  };
}

function filled(field: Field, { fields }: Submit): Field {
  const given = fields[field.name];
  if (given === undefined || field.kind === 'file' || field.kind === 'people') return field;
  return 'options' in field
    ? { ...field, value: [given].flat() }
    : { ...field, value: typeof given === 'string' ? given : '' };
}

/** Whole, since nobody else has it; without what the form had begun with. */
function written({ fields }: Submit, form: Form | undefined): Block[] {
  const begun = new Map(form?.fields.map(({ name, value }) => [name, [value].flat().join()]));
  const own = Object.entries(fields).flatMap(([name, value]): [string, string][] =>
    typeof value === 'string' && value.trim() !== '' && value !== begun.get(name)
      ? [[name, value.trim()]]
      : [],
  );
  const short = own.filter(([, value]) => !value.includes('\n'));
  const long = own.filter(([, value]) => value.includes('\n'));
  if (own.length === 0) return [];
  const label = (name: string) => form?.fields.find((field) => field.name === name)?.label ?? name;
  return [
    text(['You wrote:', ...short.map(([name, value]) => `**${label(name)}** ${value}`)].join('\n')),
    ...long.map(([, value]) => code(value)),
  ];
}
