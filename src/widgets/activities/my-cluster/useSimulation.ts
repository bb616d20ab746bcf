import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { ReportPart, Row } from '#my-cluster/report/types.ts';
import { type Phase, useJob } from '../../ui/job/useJob.ts';

export interface FailureSimulation {
  /** The job's phase. It is `done` only if every failure was simulated. */
  readonly phase: Phase;
  /** One result per simulated failure. Empty while the job runs; incomplete after a cancellation or an error. */
  readonly rows: readonly Row[];
  readonly done: number;
  readonly total?: number;
  readonly error?: string;
  readonly run: () => void;
  readonly cancel: () => void;
}

/** The delay before simulating again, so that editing an assumption does not start a job on every keystroke. */
const DEBOUNCE_MS = 300;
const NOTHING: readonly never[] = [];

/** Simulates the cluster's failures in a web worker, and restarts whenever the cluster changes. */
export function useSimulation(cluster: Cluster): FailureSimulation {
  const job = useJob<Cluster, ReportPart>('my-cluster');
  const [simulated, setSimulated] = useState<Cluster>();
  const run = () => {
    setSimulated(cluster);
    job.run(cluster);
  };
  useEffect(() => {
    job.clear();
    const timeout = setTimeout(run, simulated ? DEBOUNCE_MS : 0);
    return () => clearTimeout(timeout);
  }, [cluster]);
  // Until the effect has run, the job still holds the result for the previous cluster.
  const isCurrent = simulated === cluster;
  const parts = isCurrent ? job.parts : NOTHING;
  const rows = useMemo(() => parts.flatMap((part) => (part.kind === 'row' ? [part.row] : [])), [parts]);
  const error = parts.find((part) => part.kind === 'error')?.message;
  const phase = isCurrent ? job.phase : 'idle';
  return {
    phase: error === undefined ? phase : 'broken',
    rows: phase === 'running' ? NOTHING : rows,
    done: rows.length,
    total: parts.find((part) => part.kind === 'started')?.rows,
    error,
    run,
    cancel: job.cancel,
  };
}
