/**
 * The services as a view sees them: without any method that writes or sends. A method's name says whether it only reads,
 * and the architecture test checks that the name is true.
 */

import type { Messenger } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';

type ReadingVerb =
  | 'check'
  | 'count'
  | 'export'
  | 'find'
  | 'get'
  | 'has'
  | 'is'
  | 'list'
  | 'load'
  | 'preview'
  | 'read'
  | 'sum'
  | 'to'
  | 'was';

/** Keeps `get` and `getItem`, but neither `getOrCreate` nor `issueCode`. */
type ReadingName<Name> = Name extends `getOr${Capitalize<string>}`
  ? never
  : Name extends ReadingVerb | `${ReadingVerb}${Capitalize<string>}`
    ? Name
    : never;

/** A repository or service with only its data and the methods that read. */
export type Reads<Service> = {
  readonly [Name in keyof Service as NonNullable<Service[Name]> extends (...args: never) => unknown
    ? ReadingName<Name>
    : Name]: Service[Name];
};

/** A store without `transaction`, whose repositories only read. */
export type ReadOnlyStore<Store> = { readonly [Name in keyof Reads<Store>]: Reads<Reads<Store>[Name]> };

/** The services besides the store that can change something, or spend a budget. */
type WritingService =
  | 'assistantTokens'
  | 'cluster'
  | 'grading'
  | 'guestSessions'
  | 'interviewerModel'
  | 'issuer'
  | 'learning'
  | 'model'
  | 'planAdvisor'
  | 'translatorModel';

/**
 * Narrows a feature's services or context for its `views/`. A caller passes the full services, and the compiler refuses
 * any write in the view, or in whatever the view passes them to.
 */
export type ReadOnly<Services> = {
  readonly [Name in keyof Services as Exclude<
    Name,
    'cancelOtherRequests' | 'clearRejectedForms'
  >]: Name extends 'store'
    ? ReadOnlyStore<Services[Name]>
    : Name extends WritingService
      ? Reads<Services[Name]>
      : Name extends 'messenger'
        ? (platform: Platform) => Reads<Messenger> | undefined
        : Services[Name];
};
