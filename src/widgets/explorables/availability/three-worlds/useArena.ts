/** The settings of the arena and what they have led to: the first results come with the page, all others from the worker. */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import type { Lang } from '../../../../i18n/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { useJob } from '../../../ui/job/useJob.ts';
import type { ArenaPart, ArenaRequest } from './request.ts';
import type { ArenaResult, WorldResult } from './result.ts';
import { arenaCodec, presetSettings, timelineOf } from './settings.ts';

/** A time that is being typed is not simulated letter by letter. */
const REST_MS = 400;

/** Undefined while a world has not been played. */
export type ShownResults = Readonly<Partial<Record<Architecture, WorldResult | null>>>;

/** `initial`: what F3 leads to. */
export function useArena(id: string, lang: Lang, initial: ArenaResult) {
  const codec = useMemo(() => arenaCodec(id, presetSettings('F3')), [id]);
  const linked = useLinkedSettings(codec);
  const job = useJob<ArenaRequest, ArenaPart>('arena');
  const timeline = timelineOf(linked.settings);
  const key = JSON.stringify(timeline);
  const isInitial = key === JSON.stringify(timelineOf(codec.initial));
  const play = () => job.run({ timeline, lang });

  // At once: nothing that is begun then is called off.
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
