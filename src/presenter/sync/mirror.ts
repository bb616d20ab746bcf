/** Keeps one value in sync across all windows of a talk, and restores it after a reload. */
import { effect, untracked } from '@preact/signals';
import type { LeaderElection } from './leader.ts';

interface Mirrored<Value> {
  /** Reads the value from its signals, as plain data. */
  readonly read: () => Value | undefined;
  /** Applies a value from the leading window or from before a reload. */
  readonly write: (value: Value) => void;
  /** Whether to restore this value after a reload. Defaults to true. */
  readonly restores?: (value: Value) => boolean;
}

/**
 * Returns the session storage key of a value. It includes the query string, because a different query means a
 * different talk.
 */
const storageKeyOf = (name: string) => `${name}${location.search}`;

/** Returns the value saved before the reload; undefined if there is none or it is unreadable. */
function readSaved<Value>(name: string): Value | undefined {
  try {
    const text = sessionStorage.getItem(storageKeyOf(name));
    return text === null ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

function save(name: string, value: unknown): void {
  try {
    sessionStorage.setItem(storageKeyOf(name), JSON.stringify(value));
  } catch {
    // Without storage, the state is lost on reload unless another window is open.
  }
}

/** Starts synchronising: broadcasts the value while this window leads, and receives it otherwise. */
export function mirror<Value>(
  name: string,
  leader: LeaderElection,
  { read, write, restores }: Mirrored<Value>,
): void {
  const channel = new BroadcastChannel(name);
  let before = readSaved<Value>(name);
  if (before !== undefined && restores?.(before) === false) before = undefined;
  const apply = (value: Value) => {
    before = undefined;
    write(value);
  };
  channel.onmessage = ({ data }: MessageEvent<Value>) => {
    if (!leader.isLeading.peek()) apply(data);
  };
  effect(() => {
    void leader.requests.value;
    if (!leader.isLeading.value) return;
    untracked(() => {
      if (before !== undefined) apply(before);
    });
    const value = read();
    if (value !== undefined) channel.postMessage(value);
  });
  addEventListener('pagehide', () => save(name, read()));
  leader.requestState();
}
