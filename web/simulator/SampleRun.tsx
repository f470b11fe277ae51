import { EmbeddedSimulation } from './EmbeddedSimulation.tsx';

const SAMPLE_RUN = { scenario: 'raft', preset: 'leader-crash' };

export default function SampleRun() {
  return <EmbeddedSimulation config={SAMPLE_RUN} shouldAutoplay />;
}
