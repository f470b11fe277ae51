import type { StatesByRole } from '../../src/sim/scenario.ts';
import { rowReaderClient, transactionClient } from './clients.ts';
import { createCommitCoordinatorProtocol } from './coordinator.ts';
import { createCommitParticipantProtocol } from './participant.ts';

export const twoPhaseCommitRoles = {
  coordinator: createCommitCoordinatorProtocol(),
  participant: createCommitParticipantProtocol(),
  application: transactionClient,
  reader: rowReaderClient,
};

export type TwoPhaseCommitStates = StatesByRole<typeof twoPhaseCommitRoles>;
