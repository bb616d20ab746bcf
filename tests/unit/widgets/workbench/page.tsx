/** Runs a whole workbench in a DOM test, with the real simulator, and operates it as a learner does. */
import { cleanup, fireEvent, render } from '@testing-library/preact/pure';
import type { VNode } from 'preact';
import { expect, vi } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { prepareLiveRegion } from '#widgets/ui/announce/announce.ts';
import { HOLD_MAX_MS, TYPING_MAX_MS } from '#widgets/ui/announce/queue.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import Begin from '#widgets/workbench/cluster-form/Begin.tsx';
import FreeWorkbench from '#widgets/workbench/FreeWorkbench.tsx';
import { chooseInputMode, inputMode } from '#widgets/workbench/input-mode.ts';
import { loadAllPrograms, pageScenes } from '#widgets/workbench/scene/page-scenes.ts';
import { named, press, stubProperty } from '../../support/dom.ts';
import { WAIT_MS } from '../../support/long-waits.ts';

await loadAllPrograms();

const STEP_MS = 100;

async function letTimePass(): Promise<void> {
  await vi.advanceTimersByTimeAsync(STEP_MS);
  await vi.dynamicImportSettled();
}

/** Lets time pass until `check` no longer throws, and returns its result. */
export async function until<T>(check: () => T): Promise<T> {
  const deadline = vi.getRealSystemTime() + WAIT_MS;
  for (;;) {
    try {
      return check();
    } catch (error) {
      if (vi.getRealSystemTime() > deadline) throw error;
    }
    await letTimePass();
  }
}

export const find = (selector: string) => document.querySelector<HTMLInputElement>(selector);
export const findAll = (selector: string) => [...document.querySelectorAll<HTMLInputElement>(selector)];

const plainText = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();
export const textsOf = (selector: string): string[] => findAll(selector).map(plainText);

export const untilText = (selector: string, text: string | RegExp) =>
  until(() => expect(textsOf(selector).join('\n'), selector).toMatch(text));

const untilFound = (selector: string) => until(() => named(/^/, selector));

/** Waits for a button to appear, presses it, and lets the workbench react. */
export async function waitAndPress(name: string | RegExp, selector?: string): Promise<void> {
  await until(() => named(name, selector));
  press(name, selector);
  await letTimePass();
}

export const click = (selector: string) => waitAndPress(/^/, selector);

/** Clicks a control of the web interface, such as `tree:datacenter`. */
export const useControl = (name: string) => click(`[data-control="${name}"]`);

/** Sets the value of a field or a list. */
export async function fill(field: string | HTMLElement, value: string): Promise<void> {
  const element = typeof field === 'string' ? await untilFound(field) : field;
  element.focus();
  fireEvent.input(element, { target: { value } });
  fireEvent.change(element);
  await letTimePass();
}

export const fieldOf = (label: string | RegExp) => named(label, 'label').control as HTMLInputElement;

export const PROMPT = '.term-entry input';

export async function enter(line: string): Promise<void> {
  await fill(PROMPT, line);
  fireEvent.keyDown(find(PROMPT), { key: 'Enter' });
  await letTimePass();
}

export async function chooseInMenu(name: string): Promise<void> {
  if (find('.wb-menu > button').getAttribute('aria-expanded') !== 'true') await click('.wb-menu > button');
  await waitAndPress(name, '.wb-menu :is(button, summary)');
}

export async function copyLink(): Promise<string> {
  await chooseInMenu('Copy link');
  await untilText('.wb-menu', 'Link copied.');
  return navigator.clipboard.readText();
}

export async function speedUp(): Promise<void> {
  if (find('.wb-time')) await click('.wb-time > button');
  await fill('.wb-controls select', '60');
}

/** What screen readers have been told so far. */
export const spoken = (): string[] => [...prepareLiveRegion().children].map(plainText);

/** Leaves nothing running or waiting to be spoken, as when a browser unloads the page. Call it after each test. */
export function closePage(): void {
  cleanup();
  pageScenes.each(({ scene }) => scene.setPace('paused'))();
  vi.advanceTimersByTime(HOLD_MAX_MS + TYPING_MAX_MS);
  prepareLiveRegion().replaceChildren();
  progressStore.setBackend(localBackend());
  inputMode.value = 'type';
  adoptParts('');
}

/** The DOM of these tests has no popovers and no layout, and there is no server. Every text counts as drawn. */
function standInForBrowser(): void {
  for (const name of ['showPopover', 'togglePopover']) stubProperty(HTMLElement.prototype, name, () => {});
  vi.spyOn(Range.prototype, 'getClientRects').mockReturnValue([new DOMRect()]);
  document.body.style.visibility = 'visible';
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }));
}

/** Shows a widget as a page of its own, with the plain terminal. `hash` is the fragment of the page's address. */
export function openPage(widget: VNode, { mode = 'type', hash = '' } = {}): void {
  closePage();
  standInForBrowser();
  localStorage.setItem('quorate-terminal', 'plain');
  chooseInputMode(mode);
  adoptParts(hash);
  render(widget);
}

let names = 0;

/** A page keeps its clusters by name until it unloads, so each one in these tests needs a new name. */
export const newName = (): string => `cluster-${names++}`;

/** Opens the sandbox with its form, or with `isFree: false` a plain terminal. `run` is a saved run in the link. */
export async function openWorkbench({ mode = 'type', run = '', isFree = true } = {}): Promise<void> {
  const name = newName();
  openPage(
    <FreeWorkbench
      lang="en"
      scene={name}
      title="Sandbox"
      layout="page"
      pace="1"
      hosts={['PMX1', 'PMX2', 'zeuge']}
      scenario={isFree ? DUAL_NODE : 'pair-qdevice'}
      isFree={isFree}
      canBeOlder={!isFree}
    >
      {isFree ? <Begin lang="en" scene={name} scenario="pair-qdevice" /> : null}
    </FreeWorkbench>,
    { mode, hash: run && `#?${name}=run:${run}` },
  );
  await (mode === 'click' ? untilText('.pve-tree', 'PMX1') : untilText('.term-log', 'Debian GNU/Linux'));
}

export const runIn = (link: string): string => link.split('run:')[1];
