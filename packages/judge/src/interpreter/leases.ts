/** Leases with fencing tokens. Owns the built-in table `leases`, and a run's `lease`. */
import { getTable } from '../notation/names.ts';
import { findLease } from '../notation/queries.ts';
import { LEASES_TABLE } from '../notation/syntax.ts';
import type { Frame } from './frame.ts';
import { getAddress } from './storage.ts';
import { toSingle } from './values.ts';

/** Returns false if the run must wait for the lease. */
export function acquireLease(frame: Frame): boolean {
  const { program, world, layout, flow, run } = frame;
  const name = toSingle(run.names[findLease(flow)?.name ?? '']);
  const address = getAddress(getTable(program.design, LEASES_TABLE), { name });
  const leases = layout.getRows(LEASES_TABLE);
  const { token = 1, isHeld } = world.get(leases, address) ?? {};
  if (isHeld || world.get(layout.locked, address) !== undefined) return false;
  world.set(leases, address, { name, token, isHeld: 1 });
  run.lease = address;
  frame.addNames({ token });
  frame.events.push({ kind: 'acquire lease', run: frame.before });
  return true;
}

/** The token changes only when a holder is replaced against its will, since only then can two believe that they hold it. */
export function releaseLease({ world, layout, run }: Frame, cause: 'finished' | 'lost'): void {
  if (!run.lease) return;
  const leases = layout.getRows(LEASES_TABLE);
  const { name = null, token } = world.get(leases, run.lease) ?? {};
  world.set(leases, run.lease, { name, token: Number(token) + (cause === 'lost' ? 1 : 0) });
  run.lease = undefined;
}
