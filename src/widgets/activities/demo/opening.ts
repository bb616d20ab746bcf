/**
 * Encodes the position at which the demo opens as link fields, without a recorded run:
 * `step:plug,phase:done,form:click,version:short`.
 */
import lists from 'virtual:exercise-demo-lists';
import { chosenIndexes, type DemoPlan } from '#course/demo/plan.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { type PlaybackStatus, shownIndex } from './model.ts';
import type { OutlineStep } from './outline.ts';

export const VERSIONS = ['short', 'whole'] as const;
export type Version = (typeof VERSIONS)[number];

export type OpeningPosition = Pick<PlaybackStatus, 'stepIndex' | 'phase'>;

/** The short version begins with the power cut. In a lesson, it has the lesson's steps in the script's order. */
export function planOfVersion(version: Version, lessonStepIds?: readonly string[]): DemoPlan {
  if (version === 'whole') return {};
  return lessonStepIds ? { steps: lessonStepIds } : { steps: lists.page, wraps: true };
}

/** Parses the opening position from link fields. Returns undefined if they name no step of this script. */
export function openingOf(
  steps: readonly OutlineStep[],
  fields: Fields | undefined,
): OpeningPosition | undefined {
  const index = steps.findIndex(({ id }) => id === fields?.step);
  if (index < 0) return undefined;
  return fields?.phase === 'done'
    ? { stepIndex: index + 1, phase: 'done' }
    : { stepIndex: index, phase: 'ready' };
}

/** Whether a link without a run names a step, phase, form or version that does not exist. */
export function isDamagedOpening(steps: readonly OutlineStep[], fields: Fields | undefined): boolean {
  if (!fields || fields.run !== undefined) return false;
  const known: Readonly<Record<string, readonly string[]>> = {
    step: steps.map(({ id }) => id),
    phase: ['ready', 'running', 'done'],
    form: ['click', 'type'],
    version: VERSIONS,
  };
  return Object.entries(known).some(
    ([name, values]) => name in fields && !values.includes(fields[name] ?? ''),
  );
}

/**
 * Chooses the demo's version for a link: the short one, unless the link asks for the whole demo or for a step that
 * the short one omits. A run without a step may be anywhere in the whole demo.
 */
export function versionOf(
  steps: readonly OutlineStep[],
  fields: Fields | undefined,
  lessonStepIds?: readonly string[],
): Version {
  const opening = openingOf(steps, fields);
  const isShort = opening
    ? chosenIndexes(steps, planOfVersion('short', lessonStepIds).steps).includes(shownIndex(opening))
    : fields?.run === undefined;
  return isShort && fields?.version !== 'whole' ? 'short' : 'whole';
}

/** Whether the fields of a link or a saved run bring changes that the viewer has made in the step they name. */
export function bringsChanges(fields: Fields | undefined): boolean {
  if (fields?.run === undefined) return false;
  return fields.step === undefined || fields.manual !== undefined || fields.resumed !== undefined;
}

/** Returns the link fields for the current position. A link to a running step opens at its start. */
export function openingFields(steps: readonly OutlineStep[], play: PlaybackStatus, version: Version): Fields {
  const step = steps[shownIndex(play)]?.id ?? '';
  return { step, ...(play.phase === 'done' && { phase: 'done' }), form: play.form, version };
}
