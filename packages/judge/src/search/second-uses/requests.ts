/** The requests from which stories are made: each operation, as each of three clients who contend for one key would send it. */
import { difference, intersection, isSubset, minBy, omit, pick, uniqBy } from 'es-toolkit';
import type { Program } from '../../interpreter/program.ts';
import { listStatements } from '../../notation/names.ts';
import { CLIENTS, getReplyKey, type History } from '../../problem/history.ts';
import type { Client, Fields, Request, Script, Situation } from '../../problem/specification.ts';
import { type Actor, agreeOn, Cast, identifySend, type Send, type Visit } from '../../problem/text/cast.ts';
import { canSend } from '../../problem/text/conditions.ts';
import { listFields, type Operation, type ProblemModel } from '../../problem/text/model.ts';
import { listContrasts, listDataFields, listVariations, omitRepeats } from '../../problem/text/outlines.ts';
import { listGivers, sendBack } from '../../problem/text/replies.ts';
import { createClockReader } from '../../problem/text/times.ts';

export interface StoryRequest extends Send {
  readonly actor: Actor;
  readonly client: Client;
  /** Its name in its client's script, and the key of its reply. */
  readonly as: string;
  readonly key: string;
  readonly identity: string;
  /** It is a retry of a request that has succeeded. */
  readonly isRepeat: boolean;
}

/** What the clients of some stories have in common, and what they may send. */
export interface Setting {
  readonly cast: Cast;
  readonly requests: readonly StoryRequest[];
  /** The call that is refused for A. */
  readonly refusedCall?: string;
  /** Whether C sends other values than B, and so can do something that B can't. */
  readonly hasContrast: boolean;
}

export const toVisit = ({ client, operation, values }: StoryRequest): Visit => ({
  client,
  sends: [{ operation, values }],
});

/** Whether two requests can be in one story. One that only prepares for another, such as opening an auction, is sent once. */
export const canFollow = (request: StoryRequest, earlier: readonly StoryRequest[]): boolean =>
  omitRepeats(toVisit(request), earlier.map(toVisit)).sends.length > 0;

/** Whether a request is what another comes `only after`. */
export const isPredecessor = (model: ProblemModel, earlier: Send, { operation, values }: Send): boolean =>
  earlier.operation.name === operation.predecessor &&
  agreeOn(
    difference(intersection(earlier.operation.fields, operation.fields), model.listChangedFields(operation)),
    earlier.values,
    values,
  );

function listRequests(cast: Cast, actor: Actor, operation: Operation): StoryRequest[] {
  const { model } = cast;
  const { client } = actor;
  const followers = model
    .list('operation')
    .filter((one) => model.listJourney(one).slice(0, -1).includes(operation));
  const [send = { operation, values: actor.values }] = cast.createVisit(actor, [
    operation,
    ...followers,
  ]).sends;
  return (operation.identifier ? [false, true] : [false]).map((isRepeat) => {
    const as = `${operation.name}${isRepeat ? ' again' : ''}`;
    const key = getReplyKey(client, as);
    return {
      ...send,
      actor,
      client,
      as,
      key,
      identity: operation.identifier ? identifySend(send) : key,
      isRepeat,
    };
  });
}

function createSetting(
  model: ProblemModel,
  key: readonly string[],
  fields?: Fields,
  refusedCall?: string,
): Setting {
  const cast = new Cast(model);
  const [, contrast = {}] = listContrasts(model, model.list('operation'), key);
  for (const client of CLIENTS) cast.add(client, key, { fields: { A: fields, B: {}, C: contrast }[client] });
  const requests = cast.actors.flatMap((actor) =>
    model.list('operation').flatMap((operation) => listRequests(cast, actor, operation)),
  );
  return { cast, requests, refusedCall, hasContrast: Object.keys(contrast).length > 0 };
}

/** If these values are amounts, such as a stock, returns the key with which clients share them and the least else. */
function findKeyOfAmount(keys: readonly string[][], values: Fields): string[] | undefined {
  if (Object.values(values).some((value) => typeof value !== 'number')) return undefined;
  const candidates = keys.filter((key) => isSubset(key, Object.keys(values)));
  return minBy(candidates, ({ length }) => length);
}

/**
 * The clients first share all the keys, and then each alone. The first of those also comes with each call refused, and
 * with the next example of what exists from the start, such as two rooms in place of one. Another key, such as the guest,
 * can keep the second room from being taken, so such an amount also comes with only its own key.
 */
export function listSettings({ design }: Program, model: ProblemModel): Setting[] {
  const contended = model.keys.filter((key) => !model.isIdentifying(key));
  const keys = uniqBy([model.addDetermined(contended.flat()).sort(), ...contended], String);
  const [first = [], ...others] = keys.filter((key) => !model.isIdentifying(key));
  const refusable = model
    .list('call')
    .filter(
      ({ name, canBeRefused }) =>
        canBeRefused && listStatements(design).some((one) => one.verb === 'call' && one.name === name),
    );
  const existing = intersection([...listDataFields(model), ...first], listFields(model.list('data')));
  const variations = listVariations(model, existing).slice(0, 1);
  return [
    createSetting(model, first),
    ...refusable.map(({ name }) => createSetting(model, first, undefined, name)),
    ...variations.map((fields) => createSetting(model, first, fields)),
    ...others.map((key) => createSetting(model, key)),
    ...variations.flatMap((fields) => {
      const key = findKeyOfAmount(others, fields);
      return key ? createSetting(model, key, fields) : [];
    }),
  ];
}

/**
 * Returns a situation in which each request is a script of its own, so that they can be sent in any order.
 *
 * @param getValues Returns the values of a request that is about to be sent, in a problem that has a schedule.
 */
export function createSituation(
  { cast, requests, refusedCall }: Setting,
  getValues: (request: StoryRequest) => Fields,
): Situation {
  const { model } = cast;
  const clients = requests.map((request): Script => {
    const { client, operation, values, as, isRepeat } = request;
    const isSendable = (history: History) => isRepeat || canSend(model, request, requests, history);
    const getFields = (all: Fields) =>
      sendBack(pick(all, operation.fields), listGivers(model, request, requests));
    const getScheduledFields: Exclude<Request, string>['fields'] = (...replies) => {
      const fields = getFields(getValues(request));
      return typeof fields === 'function' ? fields(...replies) : (fields ?? {});
    };
    return [
      client,
      {
        operation: operation.name,
        as,
        fields: model.schedule ? getScheduledFields : getFields(values),
        readClock: createClockReader(model, request),
        canSend: operation.sendingCondition && isSendable,
        // Which run a request is about depends on the story, and a story has waited for the work of all that are due.
        ...model.getAwaitedCall(
          operation,
          omit(values, [model.schedule?.startField ?? '', model.schedule?.timeField ?? '']),
        ),
      },
    ];
  });
  return {
    fields: cast.actors[0]?.values,
    data: cast.createData(),
    clients,
    refusedCalls: refusedCall ? { [refusedCall]: ['A'] } : undefined,
    // Third parties remember their refusals only for an observer.
    observer: { observeRequest() {}, observeCall() {} },
  };
}
