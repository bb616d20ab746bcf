/** What happens to a page's saved work from outside: a second tab opens it, or the storage fills up. */
import { fireEvent } from '@testing-library/preact/pure';
import { expect, onTestFinished, vi } from 'vitest';
import { encodeRun } from '#course/run/saved-run.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { reportProgressProblems } from '#site/client/progress-notice.ts';
import { refusedEntries } from '#widgets/ui/frame/unsaved.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { FakeChannel } from '../../support/channels.ts';
import { enter, fill, find, PROMPT, until, untilText, waitAndPress } from '../workbench/page.tsx';

const storedText = () => Object.values(localStorage).join();

/** Its output, such as `first-42`, differs from the line itself. */
export const echoLine = (word: string) => `echo ${word}-$((6*7))`;

export const untilOutput = (word: string) => untilText('.term-log', `${word}-42`);
export const untilPrompt = () => untilText('.term-prompt', /# *$/m);

export async function echo(word: string): Promise<void> {
  await untilPrompt();
  await enter(echoLine(word));
  await untilOutput(word);
}

/** A saved run in which the word has been echoed. */
export function runWithEcho(scenario: Start, word: string): string {
  const simulation = simulationOf(scenario);
  runAtOnce(parseSolution(`PMX1# ${echoLine(word)}`), simulation);
  const { journal, startMs, endMs } = simulation;
  return encodeRun({ scenario, seed: scenario.seed ?? 1, startMs, entries: journal.entries, endMs });
}

/** The name under which this tab and others agree on who may save the open work. */
export function channelOfWork(): string {
  const names = [...FakeChannel.open].map(({ name }) => name);
  expect(names).toHaveLength(1);
  return names[0];
}

function openInOtherTab(): void {
  const channel = new FakeChannel(channelOfWork());
  channel.postMessage({ kind: 'opened' });
  channel.close();
}

/**
 * Hands the open work over to another tab twice. That tab first only looks, and then calls `saveInOtherTab`. The
 * storage holds the commands `first` and `second` by then.
 */
export async function expectHandOver(saveInOtherTab: () => void): Promise<void> {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  await untilPrompt();
  await fill(PROMPT, echoLine('first'));
  fireEvent.keyDown(find(PROMPT), { key: 'Enter' });
  openInOtherTab();
  await untilText('.continue-here', 'another tab');
  expect(find(PROMPT)).toBeNull();
  expect(storedText()).toContain('echo first');

  await waitAndPress('Continue here');
  await untilOutput('first');
  await echo('second');
  await until(() => expect(storedText()).toContain('echo second'));
  expect(reload).not.toHaveBeenCalled();

  openInOtherTab();
  await untilText('.continue-here', 'another tab');
  saveInOtherTab();
  const stored = storedText();
  await waitAndPress('Continue here');
  expect(reload).toHaveBeenCalledOnce();
  await untilText('.continue-here', 'Your saved work was changed');
  expect(storedText()).toBe(stored);
}

/** The run as the other tab saves it, with `other` in place of the command `second`. */
export const changedRun = (run: string) => run.replace('echo second', 'echo other');

/** Makes the storage refuse every write. Returns a function that makes room again. */
export function fillStorage(): () => void {
  const storage = localStorage;
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.getItem(key),
    removeItem: (key: string) => storage.removeItem(key),
    setItem() {
      throw new DOMException('The storage is full.', 'QuotaExceededError');
    },
  });
  onTestFinished(() => refusedEntries.clear());
  return () => {
    vi.stubGlobal('localStorage', new Storage());
    refusedEntries.clear();
  };
}

/** Presses Export in the page's storage notice, and returns the text of the last file that it downloads. */
export async function exportFromNotice(): Promise<string> {
  const download = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:file');
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  const subscribe = vi.spyOn(progressStore, 'subscribe');
  document.body.insertAdjacentHTML(
    'beforeend',
    '<div class="progress-notice" data-unsaved="Not saved"><p></p><button>Export</button><button></button></div>',
  );
  reportProgressProblems();
  onTestFinished(subscribe.mock.results[0].value);
  await untilText('.progress-notice p', 'Not saved');
  fireEvent.click(find('.progress-notice button'));
  return (download.mock.lastCall[0] as Blob).text();
}
