/** A long computation in a worker: the page goes on, shows each part as it comes, and may call it off. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { waitForRetry } from '../frame/download-notice.ts';
import type { JobMessage, JobName, JobRequest } from './messages.ts';

/** `broken`: the worker stopped with an error. */
export type Phase = 'idle' | 'running' | 'done' | 'cancelled' | 'broken';

interface State<Part> {
  readonly phase: Phase;
  readonly parts: readonly Part[];
}

export interface Job<Request, Part> extends State<Part> {
  /** Begins anew; what was running is forgotten. */
  run(request: Request): void;
  cancel(): void;
  /** Calls it off without leaving anything to show. */
  clear(): void;
}

/** The worker is kept for the next request when it has ended its work. Without `keepsWorker` its memory is freed instead. */
export function useJob<Request, Part>(name: JobName, { keepsWorker = true } = {}): Job<Request, Part> {
  const [state, setState] = useState<State<Part>>({ phase: 'idle', parts: [] });
  const worker = useRef<{ readonly worker: Worker; isBusy: boolean } | undefined>(undefined);

  const stop = () => {
    worker.current?.worker.terminate();
    worker.current = undefined;
  };
  useEffect(() => stop, []);

  const start = (retry: () => void) => {
    const fresh = {
      worker: new Worker(new URL('../../worker.ts', import.meta.url), { type: 'module' }),
      isBusy: false,
    };
    fresh.worker.addEventListener('message', ({ data }: MessageEvent<JobMessage<Part>>) => {
      if (data.isDone) fresh.isBusy = false;
      if (data.isDone && !keepsWorker) stop();
      setState((before) => ({
        phase: data.isDone ? 'done' : 'running',
        parts: data.isDone ? before.parts : [...before.parts, data.part],
      }));
    });
    fresh.worker.addEventListener('error', async (event: Event) => {
      if (event instanceof ErrorEvent) {
        stop();
        setState((before) => ({ ...before, phase: 'broken' }));
        return;
      }
      // A plain event means that the script could not be downloaded.
      await waitForRetry(false);
      if (worker.current === fresh) retry();
    });
    worker.current = fresh;
    return fresh;
  };

  const run = (request: Request) => {
    if (worker.current?.isBusy) stop();
    const ready = worker.current ?? start(() => run(request));
    ready.isBusy = true;
    setState({ phase: 'running', parts: [] });
    ready.worker.postMessage({ name, request } satisfies JobRequest<JobName, Request>);
  };

  const end = (phase: Phase) => {
    if (worker.current?.isBusy) stop();
    setState((before) => ({ phase, parts: phase === 'idle' ? [] : before.parts }));
  };
  return {
    ...state,
    run,
    cancel: () => end('cancelled'),
    clear: () => end('idle'),
  };
}
