/**
 * Converts each architecture's run into a localised result. It needs the simulator, so it runs in the worker or at
 * build time.
 */
import type { Architecture } from '#course/three-architectures/architectures.ts';
import type { TimelineRun } from '#course/three-architectures/run.ts';
import { clockText, spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { typedLine } from '#shell/typed-line.ts';
import { downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';
import type { Span } from '#simulator/guests/client-reach.ts';
import { obstacleText, type StoryFormatOptions, stepText, waitText } from '#simulator/story/format.ts';
import { guestLabel } from '#simulator/story/outages.ts';
import type { StoryStep } from '#simulator/story/step.ts';
import { storiesOf } from '#simulator/story/stories.ts';
import { describeStoryStep, type ShownStep } from '../../../workbench/timeline/shown-step.ts';
import { comparisonTexts } from './texts.ts';

/** A period, in seconds since the timeline began. */
export interface TimeRange {
  readonly sinceS: number;
  readonly untilS: number;
}

export interface ArchitectureResult {
  readonly downtimeS: number;
  readonly downtime: string;
  readonly lostRecords: number;
  readonly lostTime: string;
  readonly outages: readonly TimeRange[];
  /** The periods in which the simulated client wrote records that were later lost. */
  readonly lost: readonly TimeRange[];
  /** False if the guest was still down at the end. */
  readonly isBack: boolean;
  /** The main cause of the downtime. */
  readonly reason?: string;
  /** The sequence of events, with times relative to the start of the timeline. */
  readonly steps: readonly ShownStep[];
}

/** The result for each architecture. `null` means that the faults do not apply to it. */
export type ComparisonResult = Readonly<Record<Architecture, ArchitectureResult | null>>;

function downtimeReason(
  { client, obstacles }: TimelineRun,
  steps: readonly StoryStep[],
  formatOptions: StoryFormatOptions,
): string | undefined {
  const [outage] = client.outages;
  if (outage === undefined) return undefined;
  const obstacle = obstacles.find(({ kind }) => kind === 'no-quorum') ?? obstacles[0];
  const repair = steps.find(({ what, atMs }) => what.kind === 'powered-on' && atMs > outage.sinceMs);
  if (obstacle?.kind === 'all-off' && repair) return comparisonTexts(formatOptions.lang)('untilRepair');
  if (obstacle?.kind === 'stopped-on-request' || obstacle?.kind === 'not-started')
    return comparisonTexts(formatOptions.lang)('stopped');
  if (obstacle) return obstacleText(obstacle, formatOptions);
  const [longest] = steps.flatMap(({ waitedFor }) => waitedFor ?? []).toSorted((a, b) => b.ms - a.ms);
  if (longest?.what === 'lock-lifetime')
    return comparisonTexts(formatOptions.lang)('lockWait', {
      time: spanText(longest.ms, formatOptions.lang),
    });
  if (longest) return waitText(longest, formatOptions);
  const first = steps[0];
  return first && stepText(first, formatOptions);
}

function secondsSince(startMs: number) {
  return ({ sinceMs, untilMs }: Span): TimeRange => ({
    sinceS: (sinceMs - startMs) / 1000,
    untilS: (untilMs - startMs) / 1000,
  });
}

/** Formats a time relative to the start of a timeline: `+04:00`, `+8:04:00`, or `−00:02` for a time before it. */
export function momentText(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${clockText(Math.abs(ms))}`;
}

/** Summarises a run as figures and localised text; `null` if there was no run. */
export function summariseRun(run: TimelineRun | undefined, lang: Lang): ArchitectureResult | null {
  if (!run) return null;
  const { world, startMs, client } = run;
  const formatOptions: StoryFormatOptions = {
    lang,
    clock: (atMs) => momentText(atMs - startMs),
    guest: (vmid) => guestLabel(world, vmid),
  };
  const steps = storiesOf(world, typedLine)
    .flatMap((story) => [...story.faults, ...story.steps])
    .filter(({ atMs }) => atMs >= startMs);
  const downtimeS = downtimeMs(client) / 1000;
  const lostRecords = missingRecords(client);
  const reason = downtimeReason(run, steps, formatOptions);
  return {
    downtimeS,
    downtime: spanText(Math.round(downtimeS) * 1000, lang),
    lostRecords,
    lostTime: spanText(lostRecords * 1000, lang),
    outages: client.outages.map(secondsSince(startMs)),
    lost: client.lost.map(secondsSince(startMs)),
    isBack: client.isAnswered,
    ...(reason === undefined ? {} : { reason }),
    steps: steps.map((step) => ({ ...describeStoryStep(step, formatOptions), atMs: step.atMs - startMs })),
  };
}
