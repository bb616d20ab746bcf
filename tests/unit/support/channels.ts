/** Stands in for `BroadcastChannel`, so that a message arrives when the fake timers run. */
import { onTestFinished, vi } from 'vitest';

export class FakeChannel {
  static readonly open = new Set<FakeChannel>();
  readonly name: string;
  onmessage;

  constructor(name: string) {
    this.name = name;
    FakeChannel.open.add(this);
  }

  postMessage(message) {
    const data = structuredClone(message);
    for (const other of FakeChannel.open)
      if (other !== this && other.name === this.name) setTimeout(() => other.onmessage?.({ data }));
  }

  close() {
    FakeChannel.open.delete(this);
  }
}

export function stubChannels(): void {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  onTestFinished(() => FakeChannel.open.clear());
}
