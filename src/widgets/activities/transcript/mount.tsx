/** Mounts the workbench that runs a lesson's terminal transcripts. Loaded when the first Run button is pressed. */

import { render } from 'preact';
import type { Transcript } from '#course/run/transcript.ts';
import { toLang } from '#i18n/language.ts';
import { showTab } from '../../workbench/browser.ts';
import { focusTerminal, openDock } from '../../workbench/dock.ts';
import type { WorkbenchView } from '../../workbench/props.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import { TranscriptPlayer } from './player.ts';
import TranscriptDock from './TranscriptDock.tsx';

const name = 'transcript';
const lang = toLang(document.documentElement.lang);
const scene = openScene(name, { scenario: 'pair-qdevice', lang, pace: 'paused' });
const player = new TranscriptPlayer(scene, terminalControllerOf(scene, []));
const container = document.createElement('div');
container.style.display = 'contents';
let presses = 0;

/**
 * Chooses the pool view for a transcript that uses ZFS but no guest or cluster commands, and otherwise the cluster
 * picture.
 */
function viewFor({ steps }: Transcript): WorkbenchView {
  const lines = steps.flatMap(({ inputs }) =>
    inputs.map((input) => (input.kind === 'shell.line' ? input.text : '')),
  );
  const uses = (programs: RegExp) => lines.some((line) => programs.test(line));
  return uses(/\b(zpool|zfs|zdb)\s/) && !uses(/\b(qm|pct|pvesr|pvecm|ha-manager)\s/) ? 'pool' : 'cluster';
}

/** Opens the workbench and plays step `index` of the transcript. `source` is the line whose Run button was pressed. */
export async function runStep(
  transcript: Transcript,
  index: number,
  source: HTMLElement,
  takesFocus: boolean,
): Promise<void> {
  // Insert the workbench directly after the transcript, so that Tab and screen readers reach it next.
  const block = source.closest('.sl-markdown-content > *') ?? source;
  if (block.nextElementSibling !== container) block.after(container);
  openDock(name, source);
  showTab(scene, undefined);
  const playing = player.play(transcript, index, !matchMedia('(prefers-reduced-motion: reduce)').matches);
  const hosts = [...new Set(transcript.steps.map(({ host }) => host))];
  const pane = source.dataset.shows === 'cluster' ? 'cluster' : 'terminal';
  render(
    <TranscriptDock
      lang={lang}
      name={name}
      scene={scene}
      player={player}
      hosts={hosts}
      pane={pane}
      paneKey={++presses}
      view={viewFor(transcript)}
    />,
    container,
  );
  await playing;
  if (takesFocus && source.contains(document.activeElement)) focusTerminal(name);
}

/** Opens the workbench with the run encoded in the page's URL. */
export function openLinkedRun(): void {
  if (!container.isConnected) document.querySelector('.sl-markdown-content')?.prepend(container);
  openDock(name);
  render(
    <TranscriptDock lang={lang} name={name} scene={scene} player={player} hosts={['PMX1']} />,
    container,
  );
}
