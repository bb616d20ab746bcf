/**
 * Handles the Run buttons of commands in lessons. A transcript's step runs on that transcript's own cluster; a single
 * command runs in the page's terminal.
 */
import type { Transcript } from '#course/run/transcript.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { sendToTerminal } from '#widgets/workbench/inbox.ts';
import { loadTerminalStyles } from './terminal-styles.ts';

async function loadDock() {
  const styles = loadTerminalStyles();
  const dock = await importWithRetry(() => import('#widgets/activities/transcript/mount.tsx'));
  await styles;
  return dock;
}

const parsed = new WeakMap<HTMLElement, Transcript>();

function transcriptOf(holder: HTMLElement): Transcript {
  const transcript: Transcript = parsed.get(holder) ?? JSON.parse(holder.dataset.transcript ?? '');
  parsed.set(holder, transcript);
  return transcript;
}

class CommandLine extends HTMLElement {
  connectedCallback() {
    const button = this.querySelector('button');
    if (!button) return;
    button.hidden = false;
    button.onclick = async (event) => {
      // Focus the terminal only after a mouse click: keyboard users continue to the next button, and a phone's
      // keyboard would cover the output.
      const takesFocus = event.detail > 0 && matchMedia('(pointer: fine)').matches;
      const { host = '', line = '', step = '0', live } = this.dataset;
      if (live !== undefined && sendToTerminal({ host, line, source: this, takesFocus })) return;
      const holder = this.closest<HTMLElement>('[data-transcript]');
      if (!holder) return;
      this.ariaBusy = 'true';
      const { runStep } = await loadDock();
      await runStep(transcriptOf(holder), Number(step), this, takesFocus);
      this.ariaBusy = null;
    };
  }
}

customElements.define('quorate-command', CommandLine);

function followLink(url: string): void {
  if (/#.*[?&]transcript=/.test(url)) void loadDock().then(({ openLinkedRun }) => openLinkedRun());
}

followLink(location.href);
addEventListener('hashchange', ({ newURL }) => followLink(newURL));
