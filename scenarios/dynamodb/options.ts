import { choiceParam } from '@quorum/sim';

/**
 * Selects the DynamoDB scenario to run: `capacity`, or one of the four that the `copies` parameter chooses
 * from.
 */
export const dynamoDbScenarioChoiceParam = choiceParam({
  description: 'what to simulate: table capacity under load (capacity) or data replication (copies)',
  choices: ['capacity', 'copies'],
  default: 'capacity',
});

export const replicationScenarioChoiceParam = choiceParam({
  description:
    'what to simulate with view=copies: a partition’s three replicas, a global secondary index, transactions across three items, or a global table in three Regions',
  choices: ['partition', 'index', 'transactions', 'regions'],
  default: 'partition',
});
