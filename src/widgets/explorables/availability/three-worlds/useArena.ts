/**
 * The settings and results of the architecture comparison. The initial results are prerendered; all others come from
 * the worker.
 */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import type { Lang } from '../../../../i18n/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { useJob } from '../../../ui/job/useJob.ts';
import type { ArenaPart, ArenaRequest } from './request.ts';
import type { ArenaResult, WorldResult } from './result.ts';
import { arenaCodec, presetSettings, timelineOf } from './settings.ts';

/** Avoids a simulation for every keystroke while a time is typed. */
const REST_MS = 400;

/** An architecture's entry is undefined until it has been simulated. */
export type ShownResults = Readonly<Partial<Record<Architecture, WorldResult | null>>>;

/** `initial` is the prerendered result of preset F3. */
export function useArena(id: string, lang: Lang, initial: ArenaResult) {
  const codec = useMemo(() => arenaCodec(id, presetSettings('F3')), [id]);
  const linked = useLinkedSettings(codec);
  const job = useJob<ArenaRequest, ArenaPart>('arena');
  const timeline = timelineOf(linked.settings);
  const key = JSON.stringify(timeline);
  const isInitial = key === JSON.stringify(timelineOf(codec.initial));
  const play = () => job.run({ timeline, lang });

  // A layout effect clears the job immediately, so that it cannot cancel a run started just after the change.
  useLayoutEffect(() => {
    job.clear();
    if (isInitial || timeline.faults.length === 0) return;
    const timer = setTimeout(play, REST_MS);
    return () => clearTimeout(timer);
  }, [key, lang]);

  const played = Object.fromEntries(job.parts.map(({ architecture, result }) => [architecture, result]));
  const results: ShownResults = isInitial ? initial : played;
  return { linked, timeline, job, play, results, isInitial };
}
