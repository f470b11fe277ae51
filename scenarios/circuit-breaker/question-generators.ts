import type { NumericQuestionGenerator, QuestionGenerator, SimulationRun } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import type { CircuitBreakerParams } from './params.ts';

const listBreakerTransitions = (run: SimulationRun<CircuitBreakerParams>) =>
  run.events.flatMap((event) => (event.kind === 'state' && event.node === 'web' ? [event] : []));

/** Asks what a half-open breaker does next. The answer depends on how its probe calls ended in this run. */
const halfOpenQuestion: QuestionGenerator<CircuitBreakerParams> = {
  id: 'after-probes',
  topic: 'patterns',
  level: 3,
  preset: 'half-open-probes',
  generate(run) {
    const changes = listBreakerTransitions(run);
    const i = changes.findIndex((event) => event.state === 'half-open');
    const halfOpen = changes[i];
    const next = changes[i + 1];
    if (!halfOpen || !next) return undefined;
    const closes = next.state === 'closed';
    const probeCount = run.params.halfOpenCalls;
    return {
      until: halfOpen.at + 1,
      prompt: `The circuit breaker has just become half-open and allows ${probeCount} probe calls. The dependency ${halfOpen.at < run.params.degradedUntil * 1000 ? 'is still degraded' : 'has recovered'}. What does the breaker do next?`,
      choices: [
        {
          text: 'It reopens for another full wait period',
          isCorrect: !closes,
          explanation: closes
            ? 'The probes succeeded.'
            : 'The probes failed, and the usual failure threshold applies to them.',
        },
        {
          text: 'It closes and lets all traffic through',
          isCorrect: closes,
          explanation: closes
            ? 'All probes completed, and their failure rate was below the threshold.'
            : 'It closes only if the failure rate of the probes is below the threshold.',
        },
        {
          text: 'It stays half-open until a probe succeeds',
          isCorrect: false,
          explanation: 'Once its probes complete, a half-open breaker always either opens or closes.',
        },
        {
          text: 'It waits for the dependency’s health check to pass',
          isCorrect: false,
          explanation: 'A breaker sees only the results of its own calls.',
        },
      ],
      explanation:
        'A half-open breaker tests the dependency with a few probe calls, so a recovering service is not flooded. It closes if they succeed and reopens if they fail.',
    };
  },
};

const openBreakerQuestion: QuestionGenerator<CircuitBreakerParams> = {
  id: 'call-while-open',
  topic: 'patterns',
  level: 2,
  preset: 'trip-and-recover',
  generate(run) {
    const open = listBreakerTransitions(run).find((event) => event.state === 'open');
    if (!open) return undefined;
    return {
      until: open.at + 1,
      prompt: `The circuit breaker opened at ${Math.round(open.at / 1000)} ms and stays open for ${run.params.openFor} ms. A call arrives 100 ms after it opened. What happens to the call?`,
      choices: [
        {
          text: 'It fails fast without a network call',
          isCorrect: true,
          explanation: 'Failing fast frees up the caller and gives the dependency time to recover.',
        },
        {
          text: `It fails after the ${run.params.timeout} ms timeout`,
          isCorrect: false,
          explanation: 'That is what would happen with a timeout but no breaker.',
        },
        {
          text: 'It is queued until the breaker closes',
          isCorrect: false,
          explanation:
            'A breaker does not queue calls. A backlog would hit the dependency all at once when it recovered.',
        },
        {
          text: 'It is sent to the dependency as a probe',
          isCorrect: false,
          explanation: 'Probes are sent only after the open period has ended.',
        },
      ],
      explanation:
        'An open breaker turns slow failures into fast ones. The caller then uses a fallback, such as a default value, a cached response, or an error message.',
    };
  },
};

export const circuitBreakerQuestionGenerators = [halfOpenQuestion, openBreakerQuestion];

const callsBeforeOpening: NumericQuestionGenerator<CircuitBreakerParams> = {
  id: 'calls-before-opening',
  topic: 'patterns',
  level: 4,
  preset: 'trip-and-recover',
  chooseSettings: (pickOne) => ({
    arrivals: `constant:${pickOne(20, 30, 40)}`,
    window: pickOne(20, 30),
    failureThreshold: pickOne(0.3, 0.5, 0.8),
    timeout: pickOne(300, 500, 800, 1000),
    degradedFrom: 1610,
    degradedUntil: 4200,
    degradedErrorRate: 0,
    degradedService: 'fixed:5000',
    clientErrors: 0,
    simSeconds: 4.2,
  }),
  generate(run) {
    const {
      arrivals: { rate },
      window,
      failureThreshold,
      timeout,
      degradedFrom,
    } = run.params;
    const opened = getEventsOfKind(run, 'state').find((event) => event.state === 'open');
    const [failuresNeeded, callsDuringTimeout] = [
      Math.round(window * failureThreshold),
      (rate * timeout) / 1000,
    ];
    return {
      prompt: `A circuit breaker opens when ${failureThreshold * 100}% of the last ${window} completed calls have failed. Every call has succeeded so far, but now the dependency hangs. Calls start concurrently at a steady ${rate} per second and time out after ${timeout} ms. About how many more calls are sent before the breaker opens?`,
      answer: failuresNeeded + callsDuringTimeout,
      tolerance: 1,
      measured:
        opened &&
        getEventsOfKind(run, 'send').filter(
          (event) => event.type === 'Call' && event.at >= degradedFrom * 1000 && event.at <= opened.at,
        ).length,
      explanation: `The breaker needs ${failuresNeeded} failures, and it learns of the last one ${timeout} ms after that call started. Another ${callsDuringTimeout} calls are sent in the meantime. A breaker cannot react faster than the timeout, so you also need a concurrency limit.`,
    };
  },
};

export const circuitBreakerCalculations = [callsBeforeOpening];
