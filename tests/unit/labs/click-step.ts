/** Plays a step by its click path, and checks each gesture against what the web interface shows at that moment. */
import { expect } from 'vitest';
import type { Step } from '#course/exercise/exercise.ts';
import { playSetup } from '#course/exercise/play.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { describeFailure, timeToPass } from '#course/script/run.ts';
import { contextOf, isAtLeast } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { type Gesture, NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import { isEditable } from '#course/web-interface/form.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import { kindOf, MENUS } from '#course/web-interface/menus.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { readDialog } from '#course/web-interface/press.ts';
import { runClicks } from '#course/web-interface/run.ts';
import { latestRequest, requestError } from '#shell/requests.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { describeMove } from '#widgets/workbench/click-path/describe.ts';
import { AREAS } from '#widgets/workbench/web-interface/panels/index.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';

const text = clusterViewTexts('en');

/** Returns the pages, rows and buttons of the active tab. */
function inView({ browser, world }: ClickTarget) {
  const host = browser.front;
  const tab = tabOf(browser, host);
  const kind = kindOf(tab.resource);
  const context = contextOf({ world, host, text }, tab);
  const pageOf = (id) => AREAS.find(({ pages }) => pages[kind]?.[id])?.pages[kind][id];
  const parts = pageOf(tab.pages[kind] ?? 'summary')?.(context) ?? [];
  const tools = [
    ...parts.flatMap((part) => ('tools' in part ? (part.tools ?? []) : [])),
    ...AREAS.flatMap((area) => [...(area.headerTools ?? []), ...(area.titleTools?.[kind]?.(context) ?? [])]),
  ];
  const isInRelease = ({ since = '0', until = undefined }) =>
    isAtLeast(context, since) && !(until && isAtLeast(context, until));
  return {
    pages: MENUS[kind].filter((entry) => isInRelease(entry) && pageOf(entry.id)).map(({ id }) => id),
    rows: parts.flatMap((part) => (part.kind === 'table' ? part.rows.map(({ id }) => id) : [])),
    buttons: tools.flatMap((tool) => ('id' in tool ? [tool.id] : [])),
  };
}

function expectControl(stage: ClickTarget, gesture: Gesture): void {
  if (gesture.kind === 'page') expect(inView(stage).pages).toContain(gesture.page);
  if (gesture.kind === 'row') expect(inView(stage).rows).toContain(gesture.row);
  if (gesture.kind !== 'button') return;
  expect(inView(stage).buttons).toContain(gesture.action);
  const { form, request } = findAction(gesture.action);
  if (!form && !request) expect(AREAS.some(({ windows }) => windows?.[gesture.action])).toBe(true);
}

/** Asserts that the click path's description, written before the step began, labels a field as the open dialog does. */
function expectDescribed({ browser, world }: ClickTarget, gesture: Gesture, labels: readonly string[]): void {
  if (gesture.kind !== 'field') return;
  const host = browser.front;
  const { fields } = readDialog({ world, host, text }, tabOf(browser, host).dialog).filled.form;
  expect(labels).toContain(fields.find((field) => field.name === gesture.name && isEditable(field)).label);
}

function labelsOf(moves: readonly ClickPathMove[], world: ShellWorld): string[] {
  const groups = moves.flatMap((move) => describeMove(move, world, 'en')?.groups ?? []);
  return groups.flatMap(({ fields }) => fields.map(({ label }) => label));
}

/**
 * Plays a lab step by clicking and asserts that it succeeds. Returns the errors of any requests that failed on the
 * way.
 */
export function clickStep(step: Step, simulation: Simulation<ShellWorld>): string[] {
  const { id, goals, guards, timeoutMs } = step;
  const stage: ClickTarget = {
    browser: NEW_BROWSER,
    text,
    apply: (input) => simulation.apply(input),
    get world() {
      return simulation.world;
    },
  };
  playSetup(step, stage);
  const moves = stepPath(step, stage.world);
  const labels = labelsOf(moves, stage.world);
  const errors = new Map<number, string | undefined>();
  const earlier = latestRequest(stage.world)?.number;
  const run = runClicks(moves, stage, { goals: [...goals, ...guards], timeoutMs, isStrict: true });
  for (;;) {
    const { done, value } = run.next();
    const request = latestRequest(stage.world);
    if (request && request.number !== earlier) errors.set(request.number, requestError(stage.world, request));
    if (done) {
      expect(value && describeFailure(value), `step ${id}`).toBeUndefined();
      return [...errors.values()].filter((error) => error !== undefined);
    }
    if (value.kind === 'wait') stage.apply({ kind: 'advance', ms: timeToPass(value, stage.world, 'polled') });
    if (value.kind !== 'gesture') continue;
    expectControl(stage, value.gesture);
    expectDescribed(stage, value.gesture, labels);
  }
}
