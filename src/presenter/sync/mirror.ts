/** Keeps one thing alike in all windows of a talk, and brings it back after a reload. */
import { effect, untracked } from '@preact/signals';
import type { Lead } from './lead.ts';

interface Mirrored<Value> {
  /** Reads the signals that make up the thing; plain data. */
  readonly read: () => Value | undefined;
  /** Makes it look as it does in the window that leads. */
  readonly write: (value: Value) => void;
  /** Should what this window showed before a reload come back? Defaults to yes. */
  readonly restores?: (value: Value) => boolean;
}

/** Another address asks for another talk. */
const placeOf = (name: string) => `${name}${location.search}`;

/** What this window showed before it was loaded anew; undefined when there is nothing that can be read. */
function remembered<Value>(name: string): Value | undefined {
  try {
    const text = sessionStorage.getItem(placeOf(name));
    return text === null ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

function remember(name: string, value: unknown): void {
  try {
    sessionStorage.setItem(placeOf(name), JSON.stringify(value));
  } catch {
    // A browser that refuses storage begins anew after a reload, if no other window is open.
  }
}

/** From now on the thing follows the window that leads, and the others follow when this one does. */
export function mirror<Value>(name: string, lead: Lead, { read, write, restores }: Mirrored<Value>): void {
  const channel = new BroadcastChannel(name);
  let before = remembered<Value>(name);
  if (before !== undefined && restores?.(before) === false) before = undefined;
  const take = (value: Value) => {
    before = undefined;
    write(value);
  };
  channel.onmessage = ({ data }: MessageEvent<Value>) => {
    if (!lead.isLeading.peek()) take(data);
  };
  effect(() => {
    void lead.requests.value;
    if (!lead.isLeading.value) return;
    untracked(() => {
      if (before !== undefined) take(before);
    });
    const value = read();
    if (value !== undefined) channel.postMessage(value);
  });
  addEventListener('pagehide', () => remember(name, read()));
  lead.ask();
}
