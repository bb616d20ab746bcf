/**
 * Test harness for the web interface: a simulated cluster to click in, and the dialog-to-command round trip that
 * every dialog must pass.
 */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { runAsync } from '#course/base/task.ts';
import { describeFailure, type RunOptions, runAtOnce, timeToPass } from '#course/script/run.ts';
import { parseSetup, parseSolution, scriptEntries } from '#course/script/script.ts';
import { buildStart } from '#course/start/build.ts';
import type { Start } from '#course/start/start.ts';
import {
  type Action,
  type Click,
  COPIED,
  contextOf,
  fillForm,
  isEnabled,
  type Target,
} from '#course/web-interface/action.ts';
import { NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import { type Field, isEditable, type Values } from '#course/web-interface/form.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import { type ClickPathMove, clickPath } from '#course/web-interface/path.ts';
import { runClicks } from '#course/web-interface/run.ts';
import { latestRequest, requestError } from '#shell/requests.ts';
import { shellDefinition } from '#shell/simulation.ts';
import { loadSetup } from '#site/exercises/index.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';

export async function openClicker(start: Start, setup = '', lang: 'de' | 'en' = 'en') {
  const simulation = await runAsync(
    buildStart(start, { define: shellDefinition, loadSetup, keepsCheckpoints: false }),
  );
  const stage: ClickTarget = {
    browser: NEW_BROWSER,
    text: clusterViewTexts(lang),
    apply: (input) => simulation.apply(input),
    get world() {
      return simulation.world;
    },
  };
  const fail = (failure) => {
    if (failure) throw new Error(describeFailure(failure));
  };
  const type = (script: string) => fail(runAtOnce(parseSetup(scriptEntries(script)), stage));
  type(setup);

  function play(moves: readonly ClickPathMove[], options?: RunOptions): void {
    const run = runClicks(moves, stage, options);
    let next = run.next();
    for (; !next.done; next = run.next())
      if (next.value.kind === 'wait')
        stage.apply({ kind: 'advance', ms: timeToPass(next.value, stage.world, 'polled') });
    fail(next.value);
  }

  const request = () => latestRequest(stage.world);
  return {
    simulation,
    stage,
    type,
    play,
    request,
    error: () => request() && requestError(stage.world, request()),
    tab: (host = stage.browser.front) => tabOf(stage.browser, host),
    context: (target: Target, host = 'PMX1') =>
      contextOf({ world: stage.world, host, text: stage.text }, target),
    /** Runs a script by clicking. Fails if a command has no click path. */
    clickThrough(script: string): void {
      const moves = clickPath(parseSolution(script), stage.world);
      expect(moves.flatMap((move) => (move.kind === 'shell' ? [move.command.text] : []))).toEqual([]);
      play(moves, { timeoutMs: 600_000 });
    },
    click(click: Click): void {
      const command = { kind: 'command' as const, host: click.host, text: click.action ?? '' };
      play([{ kind: 'click', click, command }], { timeoutMs: 600_000 });
    },
  };
}

export type Clicker = Awaited<ReturnType<typeof openClicker>>;

const WORD = fc.stringMatching(/^[a-z][a-z0-9]{2,9}$/);
const HOSTILE = fc.constantFrom(
  "it's",
  'a b',
  '$(reboot)',
  '`id`',
  'a; poweroff',
  '"q"',
  '<b>ü</b>',
  '!!',
  'a && b',
  '--force',
  '#',
  '\\',
);

function arbitraryOf(field: Field) {
  if (field.kind === 'switch') return fc.constantFrom('0', '1');
  if (field.kind === 'number')
    return fc
      .integer({ min: Math.ceil(field.minimum), max: field.maximum ?? Math.ceil(field.minimum) + 500 })
      .map(String);
  if (!('options' in field))
    return fc.oneof(
      WORD,
      HOSTILE,
      fc.constantFrom('', ...(field.suggestions ?? []).map(({ value }) => value)),
    );
  const values = field.options.filter(({ isNotSimulated }) => !isNotSimulated).map(({ value }) => value);
  if (field.kind === 'choice' || field.kind === 'radio') return fc.constantFrom(field.initial, ...values);
  return fc.shuffledSubarray(values).map((items) => items.join(','));
}

export interface RoundTrip extends Target {
  readonly action: Action;
  readonly host?: string;
  /** Generators for fields whose valid values random input would not hit. */
  readonly values?: Readonly<Record<string, fc.Arbitrary<string>>>;
  /** The clipboard content from an earlier click. */
  readonly copied?: string;
}

/**
 * Fills the dialog at random, converts its command back into a click, and expects that click to give the same
 * command.
 */
export async function expectRoundTrip(
  clicker: Clicker,
  { action, host = 'PMX1', values = {}, copied = '', ...target }: RoundTrip,
): Promise<void> {
  const context = clicker.context(target, host);
  expect(isEnabled(action, context), `${action.id} is enabled`).toBe(true);
  const check = (entered: Values) => {
    const filled = fillForm(action, context, entered);
    fc.pre(filled?.isValid ?? true);
    const request = action.request(context, filled?.values ?? {});
    const answers = (request.answers ?? []).map((line) => ({ to: 'password', line }));
    const moves = clickPath(
      [{ kind: 'command', host: request.host, text: request.line, answers }],
      clicker.stage.world,
    );
    expect(
      moves.map(({ kind }) => kind),
      request.line,
    ).not.toContain('shell');
    const click = moves.find((move) => move.click.action === action.id)?.click;
    expect(click, request.line).toBeDefined();
    const again = clicker.context(click, click.host);
    const read = Object.entries(click.values ?? {}).map(([name, value]) => [
      name,
      value === COPIED ? copied : value,
    ]);
    const refilled = fillForm(action, again, Object.fromEntries(read));
    expect(refilled?.problems ?? {}).toEqual({});
    expect(action.request(again, refilled?.values ?? {})).toEqual(request);
  };
  const fill = async (seed: number) => {
    let draws = 0;
    const draw = async (arbitrary) =>
      (await fc.sample(fc.noBias(arbitrary), { seed: seed + draws++ * 7919, numRuns: 1 }))[0];
    const entered: Record<string, string> = {};
    const open = () =>
      fillForm(action, context, entered)?.form.fields.find(
        (field) => isEditable(field) && !(field.name in entered),
      );
    for (let field = open(); field; field = open()) {
      const value = await draw(values[field.name] ?? arbitraryOf(field));
      const problem = fillForm(action, context, { ...entered, [field.name]: value }).problems[field.name];
      entered[field.name] =
        problem === undefined ? value : field.initial || (field.isRequired ? await draw(WORD) : '');
    }
    return entered;
  };
  await fc.assert(
    fc.property(fc.nat(), async (seed) => check(await fill(seed))),
    { numRuns: action.form ? 40 : 1, endOnFailure: true, maxSkipsPerRun: 20 },
  );
}
