import type { AnyProtocol, LiveSimulationState, StateChange, StatesByRole } from '@quorum/sim';
import { describe, expectTypeOf, it } from 'vitest';
import type { LockClientState } from '../../../scenarios/lock/client.ts';
import type { LockStates } from '../../../scenarios/lock/roles.ts';

// tests/unit/sim/type-assertions.test.ts has the compiler check the assertions about types.
describe('the states that monitors see', () => {
  it('have the type of the role’s protocol', () => {
    type ClientChange = Extract<StateChange<LockStates>, { role: 'client' }>;
    expectTypeOf<ClientChange['after']>().toEqualTypeOf<LockClientState | undefined>();
    expectTypeOf((world: LiveSimulationState<LockStates>) => world.getState('client')).returns.toEqualTypeOf<
      LockClientState | undefined
    >();
  });

  it('are never `any`, even if the protocol’s type was erased', () => {
    expectTypeOf<StatesByRole<{ node: AnyProtocol }>['node']>().toBeUnknown();
    expectTypeOf<StateChange['after']>().toBeUnknown();
  });
});
