/** Runs a long computation in a Web Worker, streams its partial results and lets the page cancel it. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { isDownloadError, loadWithRetry } from '../frame/import-with-retry.ts';
import type { JobMessage, JobName, JobRequest } from './messages.ts';

/** The state of a job. `broken` means that the worker stopped with an error. */
export type Phase = 'idle' | 'running' | 'done' | 'cancelled' | 'broken';

interface State<Part> {
  readonly phase: Phase;
  readonly parts: readonly Part[];
}

export interface Job<Request, Part> extends State<Part> {
  /** Starts a new run and discards any that is in progress. */
  run(request: Request): void;
  cancel(): void;
  /** Cancels the job and discards its results. */
  clear(): void;
}

/**
 * Returns the state and controls of the worker job `name`. A finished worker is reused for the next request or, if
 * `keepsWorker` is false, terminated to free its memory.
 */
export function useJob<Request, Part>(name: JobName, { keepsWorker = true } = {}): Job<Request, Part> {
  const [state, setState] = useState<State<Part>>({ phase: 'idle', parts: [] });
  const worker = useRef<{ readonly worker: Worker; isBusy: boolean } | undefined>(undefined);

  const stop = () => {
    worker.current?.worker.terminate();
    worker.current = undefined;
  };
  useEffect(() => stop, []);

  const start = () => {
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
    worker.current = fresh;
    return fresh;
  };

  const run = (request: Request) => {
    if (typeof Worker === 'undefined') return setState({ phase: 'broken', parts: [] });
    let activeWorker = worker.current;
    const send = (onDone: () => void, onFailed: (event: Event) => void) => {
      // The job was cancelled or replaced while it waited for a retry.
      if (worker.current !== activeWorker) return onDone();
      if (activeWorker?.isBusy) stop();
      activeWorker = worker.current ?? start();
      activeWorker.isBusy = true;
      activeWorker.worker.onmessage = ({ data }: MessageEvent<JobMessage<Part>>) => data.isDone && onDone();
      activeWorker.worker.onerror = (event: Event) => {
        // A plain event means that the script could not be downloaded.
        if (!(event instanceof ErrorEvent) || isDownloadError(new Error(event.message)))
          return onFailed(event);
        stop();
        setState((before) => ({ ...before, phase: 'broken' }));
      };
      setState({ phase: 'running', parts: [] });
      activeWorker.worker.postMessage({ name, request } satisfies JobRequest<JobName, Request>);
    };
    void loadWithRetry(() => new Promise<void>(send));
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
