/** Holds the settings of the thousand-year simulation, runs it in the worker and collects the results. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { useJob, useLinkedSettings } from '../../../authoring.ts';
import { expectations, summarise, type YearsPart } from './model.ts';
import { requestOf, type YearsRequest, yearsCodec } from './settings.ts';

export function useYears(id: string) {
  const linked = useLinkedSettings(yearsCodec(id));
  const job = useJob<YearsRequest, YearsPart>('years');
  const [seed, setSeed] = useState(1);
  const request = requestOf(linked.settings, seed);
  // A layout effect clears the job immediately, so that it cannot cancel a run started just after the change.
  useLayoutEffect(job.clear, [JSON.stringify(request.rates), request.years]);
  const downtimesOf = (architecture: Architecture) =>
    job.parts.filter((part) => part.architecture === architecture).flatMap(({ downtimes }) => downtimes);
  const rows = expectations(linked.settings).map((expectation) => {
    const downtimes = downtimesOf(expectation.architecture);
    return { ...expectation, downtimes, simulated: summarise(downtimes) };
  });
  /**
   * Starts the simulation. It keeps the seed after a change of settings, and uses a new one when repeating a finished
   * run.
   */
  const play = () => {
    const next = job.phase === 'done' ? seed + 1 : seed;
    setSeed(next);
    // Report the start as a change of settings, because the lesson's prediction question waits for an action by the
    // reader.
    linked.change(linked.settings);
    job.run({ ...request, seed: next });
  };
  return { linked, job, rows, request, play };
}
