/** Says which components of a design store something, and which of them copy each other. */
import { type Design, type DesignCall, getDesignComponent } from './design.ts';
import { componentKinds } from './kinds/index.ts';

export const getStorageType = (design: Design, name: string) =>
  componentKinds[getDesignComponent(design, name).kind].stores;

/** Checks whether a call copies writes from one data store to another of the same kind. */
export const isReplicationCall = (design: Design, { from, to }: DesignCall): boolean =>
  from !== to &&
  getStorageType(design, from) === 'data' &&
  getDesignComponent(design, from).kind === getDesignComponent(design, to).kind;

/** Returns the longest time, in milliseconds, that the design states for promoting a copy of a data store. */
export const getPromotionMs = (design: Design): number =>
  Math.max(
    0,
    ...design.calls
      .filter((call) => isReplicationCall(design, call))
      .map(({ to }) => getDesignComponent(design, to))
      .map(({ settings, defaultedSettings }) =>
        defaultedSettings.includes('failover') ? 0 : Number(settings.failover ?? 0),
      ),
  );
