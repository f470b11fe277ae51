/** The endpoints of the web app's simulator. Simulations run in the browser, so it needs the server only for recordings and predictions. */
import type { RecordingSummary } from '../../content/recordings/api.ts';
import type { QuizItemRef } from '../practice/api.ts';

export type SimulateApi = {
  'simulate/recordings': { input: Record<string, never>; output: readonly RecordingSummary[] };
  'simulate/recording': { input: { id: string; theme: 'light' | 'dark' }; output: RecordingComparison };
  /** Starts a story's prediction as a quiz of one question. `notice` says why, if it has one that this learner isn't asked. */
  'simulate/predict': {
    input: { scenarioId: string; preset: string };
    output: { item?: QuizItemRef; notice?: string };
  };
};

interface RecordingComparison {
  /** A label such as `etcd 3.4.16, recorded on 2026-01-31`. */
  readonly source: string;
  /** What the checker found. */
  readonly verdict: string;
  /** The command line that repeats the experiment. */
  readonly command: string;
  readonly recording: DiagramImage;
  readonly simulation: DiagramImage;
}

interface DiagramImage {
  /** A PNG as a data URL, with its size in pixels. */
  readonly image: { readonly url: string; readonly width: number; readonly height: number };
  readonly alt: string;
}
