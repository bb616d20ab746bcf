/**
 * Mirrors the simulated Proxmox VE web interface across a talk's windows: its tabs, its dialogs and the demo's
 * pointer.
 */
import { batch } from '@preact/signals';
import type { Browser } from '#course/web-interface/browser.ts';
import { browserOf } from '#widgets/workbench/browser.ts';
import type { ClusterScene } from '#widgets/workbench/scene/page-scenes.ts';
import type { LeaderElection } from './leader.ts';
import { mirror } from './mirror.ts';

/** Password fields are recognised by name, because the dialogs' definitions load later. */
const SECRET_FIELD = /password|confirm/i;

/** Replaces each character of a password in an open dialog. */
export function maskPasswords(browser: Browser, mask: string): Browser {
  const tabs = Object.entries(browser.tabs).map(([host, tab]) => {
    const { dialog } = tab;
    if (!dialog) return [host, tab];
    const entered = Object.entries(dialog.entered).map(([name, value]) => [
      name,
      SECRET_FIELD.test(name) ? mask.repeat(value.length) : value,
    ]);
    return [host, { ...tab, dialog: { ...dialog, entered: Object.fromEntries(entered) } }];
  });
  return { ...browser, tabs: Object.fromEntries(tabs) };
}

export function mirrorBrowser(name: string, leader: LeaderElection, scene: ClusterScene): void {
  const { state, marker, isScripted } = browserOf(scene);
  /** What the leading window has sent last. */
  let received: Browser | undefined;
  mirror(name, leader, {
    read: () => ({ browser: maskPasswords(state.value, '•'), marker: marker.value }),
    write: (shown) =>
      batch(() => {
        received = leader.isLeading.peek() ? undefined : shown.browser;
        state.value = leader.isLeading.peek() ? maskPasswords(shown.browser, '') : shown.browser;
        marker.value = shown.marker;
        isScripted.value = true;
      }),
  });
  // A window that has led for a moment, as after a reload, may still finish a jump of its own. The leader sends only
  // changes, so nothing else would put that right.
  state.subscribe((browser) => {
    if (received && browser !== received && !leader.isLeading.peek()) state.value = received;
  });
  // Clear masked passwords when this window becomes the leader, so that the mask characters are never submitted.
  leader.isLeading.subscribe((isLeading) => {
    if (!isLeading) return;
    received = undefined;
    state.value = maskPasswords(state.peek(), '');
  });
}
