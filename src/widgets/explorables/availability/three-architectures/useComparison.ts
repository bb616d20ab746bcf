/**
 * The settings and results of the architecture comparison. The initial results are prerendered; all others come from
 * the worker.
 */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { useJob, useLang, useLinkedSettings } from '../../../authoring.ts';
import type { ComparisonPart, ComparisonRequest } from './request.ts';
import type { ArchitectureResult, ComparisonResult } from './result.ts';
import { comparisonCodec, presetSettings, timelineOf } from './settings.ts';

/** The delay before simulating, so that typing a time does not start a job on every keystroke. */
const DEBOUNCE_MS = 400;

/**
 * The results so far. An architecture's entry is undefined until it has been simulated, and null if the faults do not
 * apply to it.
 */
export type ShownResults = Readonly<Partial<Record<Architecture, ArchitectureResult | null>>>;

/**
 * Holds the settings and simulates them whenever they change. `initial` is the prerendered result of preset F3, a
 * power cut.
 */
export function useComparison(id: string, initial: ComparisonResult) {
  const lang = useLang();
  const codec = useMemo(() => comparisonCodec(id, presetSettings('F3')), [id]);
  const linked = useLinkedSettings(codec);
  const job = useJob<ComparisonRequest, ComparisonPart>('arena');
  const timeline = timelineOf(linked.settings);
  const key = JSON.stringify(timeline);
  const isInitial = key === JSON.stringify(timelineOf(codec.initial));
  const play = () => job.run({ timeline, lang });

  // A layout effect clears the job immediately, so that it cannot cancel a run started just after the change.
  useLayoutEffect(() => {
    job.clear();
    if (isInitial || timeline.faults.length === 0) return;
    const timer = setTimeout(play, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [key, lang]);

  const played = Object.fromEntries(job.parts.map(({ architecture, result }) => [architecture, result]));
  const results: ShownResults = isInitial ? initial : played;
  return { linked, timeline, job, play, results, isInitial };
}
