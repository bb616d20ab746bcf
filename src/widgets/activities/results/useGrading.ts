/** Grades the hand-ins (the learners' submitted work) that have no result yet, in batches in a web worker. */
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assignment } from '#course/assignment/assignment.ts';
import { Gradebook, nextBatch } from '#course/assignment/gradebook.ts';
import type { ReceivedHandIn } from '#course/assignment/received.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import {
  type GradePart,
  type GradeRequest,
  type GradingMaterial,
  loadMaterial,
} from '../../study/grading/grading.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { type Phase, useJob } from '../../ui/job/useJob.ts';

/**
 * The interval at which new results are rendered. They are batched because each render totals the whole table and
 * allocates memory.
 */
const REDRAW_MS = 1000;

/**
 * The reason why grading stopped: the trainer `cancelled` it, the worker failed (`broken`), or the course's exercises
 * or questions could not be downloaded (`unloaded`).
 */
type StopReason = 'cancelled' | 'broken' | 'unloaded';

interface Input {
  readonly tickets: readonly TicketEntry[];
  readonly assignment: Assignment;
  readonly handIns: readonly ReceivedHandIn[];
}

export function useGrading({ tickets, assignment, handIns }: Input) {
  const lang = useLang();
  const [book] = useState(() => new Gradebook());
  /** Incremented whenever the gradebook changes. */
  const [revision, setRevision] = useState(0);
  const [stop, setStop] = useState<StopReason>();
  const [batch, setBatch] = useState<readonly ReceivedHandIn[]>();
  const [loaded, setLoaded] = useState<{
    readonly assignment: Assignment;
    readonly material: GradingMaterial;
  }>();
  const material = loaded?.assignment === assignment ? loaded.material : undefined;
  const job = useJob<GradeRequest, GradePart>('grade', { keepsWorker: false });
  const parts = useRef(job.parts);
  parts.current = job.parts;
  const ungraded = useMemo(() => book.ungraded(handIns, assignment.tasks), [handIns, assignment, revision]);

  useEffect(() => {
    if (material || stop === 'unloaded') return undefined;
    let isWanted = true;
    loadMaterial(assignment, lang, tickets).then(
      (arrived) => isWanted && setLoaded({ assignment, material: arrived }),
      () => isWanted && setStop('unloaded'),
    );
    return () => {
      isWanted = false;
    };
  }, [assignment, material, stop === 'unloaded']);

  useLayoutEffect(() => {
    if (ungraded.length === 0 && stop !== 'unloaded') setStop(undefined);
    if (!material || batch || stop || ungraded.length === 0) return;
    const next = nextBatch(ungraded);
    setBatch(next);
    job.run({ material, handIns: next.map((received) => book.remainingWork(received)) });
  }, [material, batch, stop, ungraded]);

  useLayoutEffect(() => {
    if (!batch) return undefined;
    let taken = 0;
    const take = () => {
      const fresh = parts.current.slice(taken);
      taken += fresh.length;
      for (const { handIn, result } of fresh) if (batch[handIn]) book.add(batch[handIn], result);
      if (fresh.length > 0) setRevision((before) => before + 1);
    };
    if (job.phase === 'running') {
      const timer = setInterval(take, REDRAW_MS);
      return () => clearInterval(timer);
    }
    take();
    if (job.phase === 'broken') setStop('broken');
    setBatch(undefined);
    job.clear();
    return undefined;
  }, [batch, job.phase]);

  const stoppedPhase: Phase = stop === 'cancelled' ? 'cancelled' : 'broken';
  const activePhase: Phase = ungraded.length > 0 ? 'running' : 'done';
  return {
    material,
    revision,
    stop,
    gradesOf: book.gradesOf,
    graded: handIns.length - ungraded.length,
    phase: stop ? stoppedPhase : activePhase,
    resume: () => setStop(undefined),
    cancel: () => {
      setStop('cancelled');
      job.cancel();
    },
  };
}
