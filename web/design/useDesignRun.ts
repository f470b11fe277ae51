import { useEffect, useRef, useState } from 'react';
import type { DesignExperiment, DesignRunResult } from '../../src/features/design/api.ts';
import { useJsonDraft } from '../lib/drafts.ts';
import { designApi } from './api.ts';

export interface CompletedDesignRun {
  /** The design as it was when it ran. */
  readonly text: string;
  readonly experiment: DesignExperiment;
  readonly result: DesignRunResult;
}

const isCompletedRun = ({ text, experiment, result }: CompletedDesignRun): boolean =>
  [text, experiment.type, result.headline, result.cost.total].every((part) => typeof part === 'string') &&
  [
    result.faults,
    result.targets,
    result.clients,
    result.fixes,
    result.warnings,
    result.diagram.components,
  ].every(Array.isArray);

/** Runs experiments on the server, one at a time, and keeps the last result across reloads. */
export function useDesignRun(storageKey: string) {
  const [lastRun, setLastRun] = useJsonDraft(`design-result/${storageKey}`, isCompletedRun);
  const [pending, setPending] = useState<DesignExperiment>();
  const [error, setError] = useState<unknown>();
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);

  const cancel = () => {
    controller.current?.abort();
    setPending(undefined);
  };
  async function start(text: string, experiment: DesignExperiment): Promise<void> {
    cancel();
    controller.current = new AbortController();
    const { signal } = controller.current;
    setPending(experiment);
    setError(undefined);
    try {
      const result = await designApi.callSlow('design/run', { text, experiment }, { signal });
      setLastRun({ text, experiment, result });
    } catch (reason) {
      if (!signal.aborted) setError(reason);
    }
    if (!signal.aborted) setPending(undefined);
  }
  return { lastRun, pending, error, start, cancel };
}
