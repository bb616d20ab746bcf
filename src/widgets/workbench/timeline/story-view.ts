/**
 * Builds the timeline's localised view model: a run's events and its last story. A story is a fault and the events
 * (steps) that follow from it. Loaded lazily with the simulator.
 */

import { clockText, spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { typedLine } from '#shell/typed-line.ts';
import type { ShellWorld } from '#shell/types.ts';
import { lostRecords } from '#simulator/guests/heartbeat.ts';
import { clockSpanMs } from '#simulator/os/wall-clock.ts';
import type { StoryFormatOptions } from '#simulator/story/format.ts';
import { linkNetwork } from '#simulator/story/link-network.ts';
import { type NodeSpan, nodeSpans } from '#simulator/story/node-spans.ts';
import { guestLabel, type Outage, outagesOf } from '#simulator/story/outages.ts';
import { isPlanned } from '#simulator/story/planned-outage.ts';
import type { StepKind, StoryStep } from '#simulator/story/step.ts';
import { type Story, splitIntoStories, storiesOf } from '#simulator/story/stories.ts';
import { type Phase, phasesOf } from './phases.ts';
import { runEvents } from './run-events.ts';
import { describeStoryStep, type ShownStep } from './shown-step.ts';
import { timelineTexts } from './texts.ts';

export interface ShownOutage {
  readonly vmid: string;
  readonly label: string;
  readonly sinceMs: number;
  /** The time at which the outage ended; absent while it lasts. */
  readonly untilAtMs?: number;
  readonly span: string;
  /** The number of records that the guest's simulated client could not write during the outage. */
  readonly records: number;
  /** The time span of acknowledged writes that were lost; absent if none were. */
  readonly lost?: string;
  readonly isPlanned?: true;
}

export interface ShownNode {
  readonly name: string;
  readonly spans: readonly NodeSpan[];
}

export interface StoryView {
  /** The virtual time at which the workbench's clock shows zero. */
  readonly originMs: number;
  /** The phases of the whole run, not only of its last fault. */
  readonly phases: readonly Phase[];
  /** Faults and operations, from the last fault on. */
  readonly events: readonly ShownStep[];
  /** The virtual time of the fault. */
  readonly startMs: number;
  readonly nowMs: number;
  /** The last fault and what followed from it. Empty while nothing has failed. */
  readonly steps: readonly ShownStep[];
  readonly nodes: readonly ShownNode[];
  readonly outages: readonly ShownOutage[];
}

function describeOutage(world: ShellWorld, outage: Outage, lang: Lang): ShownOutage {
  const { vmid, sinceMs, untilAtMs, lost } = outage;
  const { nowMs } = world.kernel;
  return {
    vmid,
    label: guestLabel(world, vmid),
    sinceMs,
    ...(untilAtMs === undefined ? {} : { untilAtMs }),
    span: spanText(clockSpanMs(sinceMs, untilAtMs ?? nowMs), lang),
    records: lostRecords({ sinceMs, ...(untilAtMs === undefined ? {} : { untilAtMs }) }, nowMs),
    ...(lost ? { lost: spanText(clockSpanMs(lost.fromMs, lost.untilMs), lang) } : {}),
    ...(isPlanned(world, outage) ? { isPlanned: true } : {}),
  };
}

/** Returns the last story, merged with earlier ones whose downtime was still ongoing when its fault occurred. */
function lastIncident(world: Readonly<ShellWorld>, stories: readonly Story[]): Story | undefined {
  const last = stories.at(-1);
  const atMs = last?.faults[0]?.atMs ?? 0;
  const from = stories.findIndex((story) =>
    outagesOf(world, story).some(({ untilAtMs = atMs }) => untilAtMs >= atMs),
  );
  const first = stories[from];
  if (!first) return last;
  const later = stories.slice(from + 1).flatMap(({ faults, steps }) => [...faults, ...steps]);
  return { ...first, steps: [...first.steps, ...later].sort((a, b) => a.seq - b.seq) };
}

/**
 * Returns the run's stories. If the setup injected a fault, its consequences during the run (such as its repair) are
 * prepended as another story. Events of the setup itself are omitted.
 */
function runStories(world: Readonly<ShellWorld>, storiesAfterSetup: readonly Story[]): readonly Story[] {
  const { events, firstRunSeq = 0 } = world;
  const setup = events.slice(0, Math.max(0, firstRunSeq - (events[0]?.seq ?? 0)));
  const hasSetupFault = setup.some(({ atMs, type }) => atMs >= 0 && type.startsWith('hardware.'));
  if (!hasSetupFault) return storiesAfterSetup;
  const untilSeq = storiesAfterSetup[0]?.faults[0]?.seq ?? Number.POSITIVE_INFINITY;
  const [first, ...steps] = storiesOf({ events }, typedLine)
    .flatMap((story) => story.steps)
    .filter(({ seq }) => seq >= firstRunSeq && seq < untilSeq)
    .sort((a, b) => a.seq - b.seq);
  return first ? [{ faults: [first], before: [], steps }, ...storiesAfterSetup] : storiesAfterSetup;
}

/** The steps that are worth showing while nothing has failed. */
const HEALTHY_STEPS: ReadonlySet<StepKind> = new Set([
  'guest-starts',
  'guest-answers',
  'guest-moved',
  'device-state',
  'resilver-begins',
  'resilver-ends',
  'votes-expected',
] satisfies StepKind[]);

/** Describes a step that precedes any fault. A guest that comes up is then not called "reachable again". */
function describeHealthyStep(step: StoryStep, formatOptions: StoryFormatOptions): ShownStep {
  const shown = describeStoryStep(step, formatOptions);
  if (shown.kind !== 'guest-answers') return shown;
  return {
    ...shown,
    text: timelineTexts(formatOptions.lang)('event.guest-up', { name: shown.about.join(', ') }),
  };
}

/** Builds the timeline's view model. Returns undefined while nothing has happened in the run. */
export function storyView(world: Readonly<ShellWorld>, lang: Lang, originMs = 0): StoryView | undefined {
  const clock = (atMs: number) => `${atMs < originMs ? '−' : '+'}${clockText(Math.abs(atMs - originMs))}`;
  const formatOptions: StoryFormatOptions = {
    lang,
    clock,
    guest: (vmid) => guestLabel(world, vmid),
    network: (link) => linkNetwork(world, link),
  };
  const run = splitIntoStories(world, typedLine);
  const stories = runStories(world, run.stories);
  const shown = ({ faults, steps }: Story) =>
    [...faults, ...steps].map((step) => describeStoryStep(step, formatOptions));
  const faultSteps = stories.flatMap(shown);
  const healthy = run.prelude
    .filter(({ seq, what }) => HEALTHY_STEPS.has(what.kind) && !faultSteps.some(({ key }) => key === seq))
    .map((step) => describeHealthyStep(step, formatOptions));
  const all = runEvents(world, [...healthy, ...faultSteps], originMs, formatOptions);
  if (all.length === 0) return undefined;
  const story = lastIncident(world, stories);
  const first = story?.faults[0];
  return {
    originMs,
    phases: phasesOf(all, originMs),
    events: all.filter(({ key }) => key >= (first?.seq ?? 0)),
    startMs: first?.atMs ?? originMs,
    nowMs: world.kernel.nowMs,
    steps: story ? shown(story) : [],
    nodes: Object.keys(world.pmxcfs.hosts).map((name) => ({ name, spans: nodeSpans(world, name) })),
    outages: story ? outagesOf(world, story).map((outage) => describeOutage(world, outage, lang)) : [],
  };
}
